/// A query for `\vs`, written in the language of each family that supports it.
package struct Intention: Sendable {
  /// How a family does it.
  package struct Way: Sendable {
    package var family: String
    /// Typed first, such as an index that it needs.
    package var preparation: [String] = []
    package var statement: String
    /// What can be relied on.
    package var promise: String
  }

  /// `\vs` takes it: `orders`.
  package var name: String
  package var wish: String
  /// The sample that it is tried on.
  package var sample: String
  package var ways: [Way]

  /// The one of a name, or the one whose wish has most of the words.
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
        promise: "all or nothing, also over several tables"),
      Way(
        family: "doc",
        statement: "db.orders.find({customer: \"Ada\"}, {day: 1}).sort({day: -1}).limit(3)",
        promise: "a document changes whole; several do in a transaction"),
      Way(
        family: "kv", statement: "LRANGE shop:customer:1:orders 0 2",
        promise: "one command after the other; a second may be lost with the power"),
      Way(
        family: "cql",
        statement: "SELECT id, day FROM shop.orders_by_customer WHERE customer = 1 LIMIT 3;",
        promise: "as many nodes answer as is said; the table is made for this question"),
    ])

  private static let top = Intention(
    name: "top", wish: "the three products that sell best, or the top players of a game",
    sample: "shop",
    ways: [
      Way(
        family: "kv", statement: "ZRANGE shop:sold 0 2 REV WITHSCORES",
        promise: "counted while things are sold, so there is nothing left to do"),
      Way(
        family: "sql",
        statement: "SELECT name, sum(quantity) FROM order_items JOIN products ON product_id = "
          + "products.id GROUP BY name ORDER BY 2 DESC LIMIT 3;",
        promise: "counted when asked, over what is true at that moment"),
      Way(
        family: "doc",
        statement: "db.orders.aggregate([{$unwind: \"$items\"}, {$group: {_id: \"$items.product\", "
          + "sold: {$sum: \"$items.quantity\"}}}, {$sort: {sold: -1}}, {$limit: 3}])",
        promise: "counted when asked"),
      Way(
        family: "cypher",
        statement: "MATCH ()-[b:BOUGHT]->(p) RETURN p.name, sum(b.quantity) AS sold ORDER BY sold "
          + "DESC LIMIT 3;", promise: "counted when asked"),
    ])

  private static let friends = Intention(
    name: "friends", wish: "friends of friends: whom those follow that Ada follows",
    sample: "social",
    ways: [
      Way(
        family: "cypher",
        statement: "MATCH (:Person {name: 'Ada'})-[:FOLLOWS*2]->(p) RETURN DISTINCT p.name "
          + "ORDER BY p.name;", promise: "one more step is one more number"),
      Way(
        family: "sql",
        statement: "SELECT DISTINCT b.followed FROM follows a JOIN follows b ON b.follower = "
          + "a.followed WHERE a.follower = 'Ada' ORDER BY 1;",
        promise: "one more step is one more join"),
      Way(
        family: "doc",
        statement: "db.people.aggregate([{$match: {_id: \"Ada\"}}, {$lookup: {from: \"people\", "
          + "localField: \"follows\", foreignField: \"_id\", as: \"known\"}}, "
          + "{$unwind: \"$known\"}, {$unwind: \"$known.follows\"}, "
          + "{$group: {_id: \"$known.follows\"}}, {$sort: {_id: 1}}])",
        promise: "one more step is one more $lookup"),
      Way(
        family: "kv", preparation: ["SMEMBERS social:follows:Ada"],
        statement: "SUNION social:follows:Cleo social:follows:Dan",
        promise: "two questions; what changes in between is not seen"),
    ])

  private static let words = Intention(
    name: "words", wish: "posts about bikes, found by full text whatever the form of the word",
    sample: "social",
    ways: [
      Way(
        family: "search",
        statement: "GET /posts/_search?q=text:bikes&size=2&filter_path=hits.hits._source.text",
        promise: "the best first; what is new is found a second later"),
      Way(
        family: "sql",
        statement: "SELECT text FROM posts WHERE to_tsvector('english', text) @@ "
          + "to_tsquery('english', 'bikes') LIMIT 2;", promise: "found as soon as it is committed"),
      Way(
        family: "doc", preparation: ["db.posts.createIndex({text: \"text\"})"],
        statement: "db.posts.find({$text: {$search: \"bikes\"}}, {_id: 0, text: 1}).limit(2)",
        promise: "one such index for each collection"),
    ])

  private static let latest = Intention(
    name: "latest", wish: "the latest two readings of a sensor", sample: "sensors",
    ways: [
      Way(
        family: "cql",
        statement: "SELECT at, temperature FROM sensors.readings WHERE room = 'attic' AND day = "
          + "'2024-03-01' LIMIT 2;", promise: "rows lie in this order, and old ones can expire"),
      Way(
        family: "kv", statement: "XREVRANGE sensors:attic + - COUNT 2",
        promise: "all of it is in memory"),
      Way(
        family: "sql",
        statement: "SELECT at, temperature FROM readings WHERE sensor_id = 1 ORDER BY at DESC "
          + "LIMIT 2;", promise: "the primary key has this order"),
      Way(
        family: "doc",
        statement: "db.readings.find({room: \"attic\"}, {_id: 0, at: 1, temperature: 1})"
          + ".sort({at: -1}).limit(2)", promise: "without an index it reads all of them"),
    ])

  private static let job = Intention(
    name: "job", wish: "a work queue: the next job, which nobody else gets", sample: "shop",
    ways: [
      Way(
        family: "queue", statement: "get parcels",
        promise: "comes back if the worker dies before `ack`"),
      Way(
        family: "stream", statement: "poll orders group=workers reset=earliest max=1",
        promise: "a group reads each partition in order, and can read it again"),
      Way(
        family: "sql",
        statement: "SELECT id FROM orders WHERE status = 'open' ORDER BY id LIMIT 1 "
          + "FOR UPDATE SKIP LOCKED;", promise: "locked until the transaction ends"),
      Way(
        family: "kv", statement: "LMOVE shop:customer:1:orders shop:taken RIGHT LEFT",
        promise: "moved to another list; somebody has to look there for dead workers"),
      Way(
        family: "doc",
        statement: "db.orders.findOneAndUpdate({status: \"open\"}, {$set: {status: \"taken\"}}, "
          + "{projection: {status: 1}})", promise: "marked; somebody has to look for dead workers"),
    ])
}
