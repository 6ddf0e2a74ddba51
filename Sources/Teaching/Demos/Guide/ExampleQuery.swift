/// A query for `\vs`, written in the language of each family that supports it.
package struct ExampleQuery: Sendable {
  /// One family's version of the query.
  package struct Variant: Sendable {
    package var family: String
    /// Statements that must run first, such as creating an index.
    package var preparation: [String] = []
    package var statement: String
    /// A guarantee or a caveat.
    package var remark: String
    package var work = Work.counted
  }

  /// The source of a variant's report on its work.
  package enum Work: Sendable {
    /// The counters of `\why`.
    case counted
    /// The database hits of the statement under `PROFILE`.
    case profiled
    /// A description of the algorithm, where `\why` does not count all of the work.
    case described(String)
  }

  /// A sample table fits in one page, so the planner would otherwise ignore its indexes.
  private static let preferIndexes = "SET enable_seqscan = off; -- the sample is only one page"

  /// The argument of `\vs` that selects the query, such as `orders`.
  package var name: String
  package var summary: String
  /// The sample data set that the query runs on.
  package var sample: String
  package var variants: [Variant]

  /// The query with this name, or else the only one whose description has every word of `text`.
  package static func named(_ text: String) -> ExampleQuery? {
    if let found = all.first(where: { $0.name == text.lowercased() }) { return found }
    func words(_ text: String) -> Set<Substring> { Set(text.lowercased().split { !$0.isLetter }) }
    let wanted: Set<Substring> = words(text).filter { $0.count > 3 }
    let found = all.filter { words("\($0.name) \($0.summary)").isSuperset(of: wanted) }
    return found.count == 1 ? found[0] : nil
  }

  package static let all = [orders, top, friends, words, latest, job]

  private static let orders = ExampleQuery(
    name: "orders", summary: "the last three orders of a customer", sample: "shop",
    variants: [
      Variant(
        family: "sql",
        preparation: ["CREATE INDEX ON orders (customer_id, day);", preferIndexes],
        statement: "SELECT id, day FROM orders WHERE customer_id = 1 ORDER BY day DESC LIMIT 3;",
        remark: "transactions are atomic, even across tables"),
      Variant(
        family: "doc",
        preparation: ["db.orders.createIndex({customer: 1, day: -1})"],
        statement: "db.orders.find({customer: \"Ada\"}, {day: 1}).sort({day: -1}).limit(3)",
        remark: "a write to one document is atomic; several documents need a transaction"),
      Variant(
        family: "kv", statement: "LRANGE shop:customer:1:orders 0 2",
        remark: "commands run one at a time; with `appendfsync everysec`, a power failure can "
          + "lose about a second of writes",
        work: .described("one key lookup, then 3 entries of a list that is kept for this query")),
      Variant(
        family: "cql",
        statement: "SELECT id, day FROM shop.orders_by_customer WHERE customer = 1 LIMIT 3;",
        remark: "consistency is tunable; the table is designed for this one query"),
    ])

  private static let top = ExampleQuery(
    name: "top", summary: "the top two products by sales (a leaderboard)",
    sample: "shop",
    variants: [
      Variant(
        family: "kv", statement: "ZRANGE shop:sold 0 1 REV WITHSCORES",
        remark: "the sorted set is updated on every sale, so the read is cheap",
        work: .described("one key lookup, then the 2 highest members of a sorted set")),
      Variant(
        family: "sql",
        preparation: [
          "CREATE TABLE sales AS SELECT name, sum(quantity) AS sold FROM order_items "
            + "JOIN products ON product_id = products.id GROUP BY name;",
          "CREATE INDEX ON sales (sold);", preferIndexes,
        ],
        statement: "SELECT name, sold FROM sales ORDER BY sold DESC LIMIT 2;",
        remark: "each sale must update its total, and can do so in the same transaction"),
      Variant(
        family: "doc",
        preparation: [
          "db.orders.aggregate([{$unwind: \"$items\"}, {$group: {_id: \"$items.product\", "
            + "sold: {$sum: \"$items.quantity\"}}}, {$out: \"sales\"}])",
          "db.sales.createIndex({sold: -1})",
        ],
        statement: "db.sales.find().sort({sold: -1}).limit(2)",
        remark: "each sale must update its total with $inc"),
      Variant(
        family: "cypher",
        preparation: [
          "MATCH ()-[b:BOUGHT]->(p) WITH p, sum(b.quantity) AS sold SET p.sold = sold;",
          "CREATE INDEX FOR (p:Product) ON (p.sold);",
        ],
        statement: "MATCH (p:Product) WHERE p.sold > 0 RETURN p.name, p.sold ORDER BY p.sold "
          + "DESC LIMIT 2;", remark: "each sale must update its total", work: .profiled),
    ])

  private static let friends = ExampleQuery(
    name: "friends", summary: "friends of friends: the people two hops from Ada",
    sample: "social",
    variants: [
      Variant(
        family: "cypher",
        statement: "MATCH (:Person {name: 'Ada'})-[:FOLLOWS*2]->(p) RETURN DISTINCT p.name "
          + "ORDER BY p.name;", remark: "to go one hop further, change `*2` to `*3`",
        work: .profiled),
      Variant(
        family: "sql",
        statement: "SELECT DISTINCT b.followed FROM follows a JOIN follows b ON b.follower = "
          + "a.followed WHERE a.follower = 'Ada' ORDER BY 1;",
        remark: "each additional hop needs another join"),
      Variant(
        family: "doc",
        statement: "db.people.aggregate([{$match: {_id: \"Ada\"}}, {$lookup: {from: \"people\", "
          + "localField: \"follows\", foreignField: \"_id\", as: \"known\"}}, "
          + "{$unwind: \"$known\"}, {$unwind: \"$known.follows\"}, "
          + "{$group: {_id: \"$known.follows\"}}, {$sort: {_id: 1}}])",
        remark: "each additional hop needs another $lookup",
        work: .described("one _id lookup for Ada, and one for each person that she follows")),
      Variant(
        family: "kv", preparation: ["SMEMBERS social:follows:Ada"],
        statement: "SUNION social:follows:Cleo social:follows:Dan",
        remark: "needs an SMEMBERS first, and the data can change between the two commands",
        work: .described("one key lookup per person, and a pass over each of their sets")),
    ])

  private static let words = ExampleQuery(
    name: "words", summary: "full-text search for posts about bikes, in any word form",
    sample: "social",
    variants: [
      Variant(
        family: "search",
        statement: "GET /posts/_search?q=text:bikes&size=2&filter_path=hits.hits._source.text",
        remark: "hits are ranked by relevance; new documents appear after about a second",
        work: .described("one term lookup in the inverted index, then a score for each match")),
      Variant(
        family: "sql",
        preparation: [
          "CREATE INDEX ON posts USING gin (to_tsvector('english', text));", preferIndexes,
        ],
        statement: "SELECT text FROM posts WHERE to_tsvector('english', text) @@ "
          + "to_tsquery('english', 'bikes') LIMIT 2;",
        remark: "a row is searchable as soon as it is committed"),
      Variant(
        family: "doc", preparation: ["db.posts.createIndex({text: \"text\"})"],
        statement: "db.posts.find({$text: {$search: \"bikes\"}}, {_id: 0, text: 1}).limit(2)",
        remark: "a collection can have only one text index"),
    ])

  private static let latest = ExampleQuery(
    name: "latest", summary: "the latest two readings of a sensor", sample: "sensors",
    variants: [
      Variant(
        family: "cql",
        statement: "SELECT at, temperature FROM sensors.readings WHERE room = 'attic' AND day = "
          + "'2024-03-01' LIMIT 2;",
        remark: "rows are stored in this order, and old ones can expire (TTL)"),
      Variant(
        family: "kv", statement: "XREVRANGE sensors:attic + - COUNT 2",
        remark: "the whole stream must fit in memory",
        work: .described("one key lookup, then the last 2 entries of the stream")),
      Variant(
        family: "sql",
        statement: "SELECT at, temperature FROM readings WHERE sensor_id = 1 ORDER BY at DESC "
          + "LIMIT 2;", remark: "the primary key index is already in this order"),
      Variant(
        family: "doc",
        preparation: ["db.readings.createIndex({room: 1, at: -1})"],
        statement: "db.readings.find({room: \"attic\"}, {_id: 0, at: 1, temperature: 1})"
          + ".sort({at: -1}).limit(2)", remark: "the compound index is already in this order"),
    ])

  private static let job = ExampleQuery(
    name: "job", summary: "a work queue: claim the next job for one worker", sample: "shop",
    variants: [
      Variant(
        family: "queue", statement: "get parcels",
        remark: "the job is redelivered if the worker dies before `ack`",
        work: .described("takes the message at the head of the queue, without a search")),
      Variant(
        family: "stream", statement: "poll orders group=workers reset=earliest max=1",
        remark: "a consumer group reads each partition in order, and can replay it",
        work: .described("joins the group, then reads from an offset in one partition")),
      Variant(
        family: "sql",
        preparation: ["CREATE INDEX ON orders (status, id);", preferIndexes],
        statement: "SELECT id FROM orders WHERE status = 'open' ORDER BY id LIMIT 1 "
          + "FOR UPDATE SKIP LOCKED;", remark: "the row stays locked until the transaction ends"),
      Variant(
        family: "kv", statement: "LMOVE shop:customer:1:orders shop:taken RIGHT LEFT",
        remark: "the job moves to another list; you must requeue the jobs of dead workers",
        work: .described("two key lookups, one pop and one push")),
      Variant(
        family: "doc",
        preparation: ["db.orders.createIndex({status: 1, _id: 1})"],
        statement: "db.orders.findOneAndUpdate({status: \"open\"}, {$set: {status: \"taken\"}}, "
          + "{projection: {status: 1}})",
        remark: "the job is marked as taken; you must requeue the jobs of dead workers"),
    ])
}
