/// A query for `\vs`, written in the language of each family that supports it.
package struct Intention: Sendable {
  /// One family's version of the query.
  package struct Way: Sendable {
    package var family: String
    /// Statements that must run first, such as creating an index.
    package var preparation: [String] = []
    package var statement: String
    /// A guarantee or a caveat.
    package var promise: String
  }

  /// The argument of `\vs` that selects the query, such as `orders`.
  package var name: String
  package var wish: String
  /// The sample data set that the query runs on.
  package var sample: String
  package var ways: [Way]

  /// The query with this name, or else the one whose summary shares the most words with `text`.
  package static func named(_ text: String) -> Intention? {
    if let found = all.first(where: { $0.name == text.lowercased() }) { return found }
    let words = Set(text.lowercased().split { !$0.isLetter }.filter { $0.count > 3 })
    let ranked = all.map { intention in
      (intention, Set(intention.wish.lowercased().split { !$0.isLetter }).intersection(words).count)
    }
    guard let best = ranked.max(by: { $0.1 < $1.1 }), best.1 > 0 else { return nil }
    return best.0
  }

  package static let all = [orders, top, friends, words, latest, job]

  private static let orders = Intention(
    name: "orders", wish: "the last three orders of a customer", sample: "shop",
    ways: [
      Way(
        family: "sql",
        statement: "SELECT id, day FROM orders WHERE customer_id = 1 ORDER BY day DESC LIMIT 3;",
        promise: "transactions are atomic, even across tables"),
      Way(
        family: "doc",
        statement: "db.orders.find({customer: \"Ada\"}, {day: 1}).sort({day: -1}).limit(3)",
        promise: "a write to one document is atomic; several documents need a transaction"),
      Way(
        family: "kv", statement: "LRANGE shop:customer:1:orders 0 2",
        promise: "commands run one at a time; with `appendfsync everysec`, a power failure can "
          + "lose about a second of writes"),
      Way(
        family: "cql",
        statement: "SELECT id, day FROM shop.orders_by_customer WHERE customer = 1 LIMIT 3;",
        promise: "consistency is tunable; the table is designed for this one query"),
    ])

  private static let top = Intention(
    name: "top", wish: "the top three products by sales (a leaderboard)",
    sample: "shop",
    ways: [
      Way(
        family: "kv", statement: "ZRANGE shop:sold 0 2 REV WITHSCORES",
        promise: "the sorted set is updated on every sale, so the read is cheap"),
      Way(
        family: "sql",
        statement: "SELECT name, sum(quantity) FROM order_items JOIN products ON product_id = "
          + "products.id GROUP BY name ORDER BY 2 DESC LIMIT 3;",
        promise: "aggregated at query time, from a consistent snapshot"),
      Way(
        family: "doc",
        statement: "db.orders.aggregate([{$unwind: \"$items\"}, {$group: {_id: \"$items.product\", "
          + "sold: {$sum: \"$items.quantity\"}}}, {$sort: {sold: -1}}, {$limit: 3}])",
        promise: "aggregated at query time"),
      Way(
        family: "cypher",
        statement: "MATCH ()-[b:BOUGHT]->(p) RETURN p.name, sum(b.quantity) AS sold ORDER BY sold "
          + "DESC LIMIT 3;", promise: "aggregated at query time"),
    ])

  private static let friends = Intention(
    name: "friends", wish: "friends of friends: the people two hops from Ada",
    sample: "social",
    ways: [
      Way(
        family: "cypher",
        statement: "MATCH (:Person {name: 'Ada'})-[:FOLLOWS*2]->(p) RETURN DISTINCT p.name "
          + "ORDER BY p.name;", promise: "to go one hop further, change `*2` to `*3`"),
      Way(
        family: "sql",
        statement: "SELECT DISTINCT b.followed FROM follows a JOIN follows b ON b.follower = "
          + "a.followed WHERE a.follower = 'Ada' ORDER BY 1;",
        promise: "each additional hop needs another join"),
      Way(
        family: "doc",
        statement: "db.people.aggregate([{$match: {_id: \"Ada\"}}, {$lookup: {from: \"people\", "
          + "localField: \"follows\", foreignField: \"_id\", as: \"known\"}}, "
          + "{$unwind: \"$known\"}, {$unwind: \"$known.follows\"}, "
          + "{$group: {_id: \"$known.follows\"}}, {$sort: {_id: 1}}])",
        promise: "each additional hop needs another $lookup"),
      Way(
        family: "kv", preparation: ["SMEMBERS social:follows:Ada"],
        statement: "SUNION social:follows:Cleo social:follows:Dan",
        promise: "needs an SMEMBERS first, and the data can change between the two commands"),
    ])

  private static let words = Intention(
    name: "words", wish: "full-text search for posts about bikes, in any word form",
    sample: "social",
    ways: [
      Way(
        family: "search",
        statement: "GET /posts/_search?q=text:bikes&size=2&filter_path=hits.hits._source.text",
        promise: "hits are ranked by relevance; new documents appear after about a second"),
      Way(
        family: "sql",
        statement: "SELECT text FROM posts WHERE to_tsvector('english', text) @@ "
          + "to_tsquery('english', 'bikes') LIMIT 2;",
        promise: "a row is searchable as soon as it is committed"),
      Way(
        family: "doc", preparation: ["db.posts.createIndex({text: \"text\"})"],
        statement: "db.posts.find({$text: {$search: \"bikes\"}}, {_id: 0, text: 1}).limit(2)",
        promise: "a collection can have only one text index"),
    ])

  private static let latest = Intention(
    name: "latest", wish: "the latest two readings of a sensor", sample: "sensors",
    ways: [
      Way(
        family: "cql",
        statement: "SELECT at, temperature FROM sensors.readings WHERE room = 'attic' AND day = "
          + "'2024-03-01' LIMIT 2;",
        promise: "rows are stored in this order, and old ones can expire (TTL)"),
      Way(
        family: "kv", statement: "XREVRANGE sensors:attic + - COUNT 2",
        promise: "the whole stream must fit in memory"),
      Way(
        family: "sql",
        statement: "SELECT at, temperature FROM readings WHERE sensor_id = 1 ORDER BY at DESC "
          + "LIMIT 2;", promise: "the primary key index is already in this order"),
      Way(
        family: "doc",
        statement: "db.readings.find({room: \"attic\"}, {_id: 0, at: 1, temperature: 1})"
          + ".sort({at: -1}).limit(2)", promise: "without an index, it reads every document"),
    ])

  private static let job = Intention(
    name: "job", wish: "a work queue: claim the next job for one worker", sample: "shop",
    ways: [
      Way(
        family: "queue", statement: "get parcels",
        promise: "the job is redelivered if the worker dies before `ack`"),
      Way(
        family: "stream", statement: "poll orders group=workers reset=earliest max=1",
        promise: "a consumer group reads each partition in order, and can replay it"),
      Way(
        family: "sql",
        statement: "SELECT id FROM orders WHERE status = 'open' ORDER BY id LIMIT 1 "
          + "FOR UPDATE SKIP LOCKED;", promise: "the row stays locked until the transaction ends"),
      Way(
        family: "kv", statement: "LMOVE shop:customer:1:orders shop:taken RIGHT LEFT",
        promise: "the job moves to another list; you must requeue the jobs of dead workers"),
      Way(
        family: "doc",
        statement: "db.orders.findOneAndUpdate({status: \"open\"}, {$set: {status: \"taken\"}}, "
          + "{projection: {status: 1}})",
        promise: "the job is marked as taken; you must requeue the jobs of dead workers"),
    ])
}
