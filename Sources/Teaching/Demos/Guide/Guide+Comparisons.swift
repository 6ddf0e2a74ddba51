/// Tables that compare systems, and that show how applications combine them.
extension Guide {
  package struct Comparison {
    /// The argument of `\guide` that selects this table.
    package var name: String
    package var summary: String
    /// The titles of all columns except the last, which refers to a lesson, view or demo.
    package var titles: [String]
    package var rows: [Row]

    package struct Row {
      package var cells: [String]
      package var link: GuideLink

      init(_ cells: String..., see link: GuideLink) { (self.cells, self.link) = (cells, link) }
    }
  }

  package static let comparisons = [messages, shop, social]

  private static let messages = Comparison(
    name: "messages", summary: "a queue compared with a stream",
    titles: ["", "queue", "stream"],
    rows: [
      .init("holds", "tasks", "events", see: .lesson("queue-or-stream")),
      .init("read by", "one worker", "every group", see: .lesson("events-and-groups")),
      .init("order", "per queue", "per partition", see: .lesson("queue-or-stream")),
      .init("kept", "until acked", "retention period", see: .lesson("queue-or-stream")),
      .init("replay", "no", "from any offset", see: .lesson("events-and-groups")),
      .init(
        "consumer crash", "redelivery", "its offset is kept", see: .lesson("task-queue")),
      .init("good for", "jobs", "event fan-out", see: .lesson("queue-or-stream")),
    ])

  private static let shop = Comparison(
    name: "shop", summary: "each database's role in an online shop",
    titles: ["part", "family", "why"],
    rows: [
      .init("orders, stock", "sql", "ACID transactions", see: .lesson("orders-and-transfers")),
      .init("products", "sql, doc", "indexed JSON", see: .lesson("interview-questions")),
      .init("baskets", "kv", "keys expire", see: .lesson("strings-and-ttl")),
      .init("the search box", "search", "full-text search", see: .lesson("product-search")),
      .init(
        "order events", "stream", "independent consumers", see: .lesson("changes-that-travel")),
      .init("old orders", "cql", "large and time-ordered", see: .lesson("sensor-readings")),
      .init("everything", "all", "one order", see: .lesson("a-shop-in-five")),
    ])

  private static let social = Comparison(
    name: "social", summary: "each database's role in a social network",
    titles: ["part", "family", "why"],
    rows: [
      .init("followers", "sql", "one indexed hop", see: .lesson("a-social-network")),
      .init("suggestions", "cypher", "several hops", see: .lesson("friends-of-friends")),
      .init("accounts", "sql", "unique constraints", see: .lesson("tables-and-constraints")),
      .init("posts, comments", "sql", "indexed by author", see: .lesson("composite-indexes")),
      .init("feeds", "kv", "a list per reader", see: .lesson("a-social-network")),
      .init("activity log", "cql", "append-only", see: .lesson("sensor-readings")),
      .init("events", "stream", "many readers", see: .lesson("events-and-groups")),
    ])
}
