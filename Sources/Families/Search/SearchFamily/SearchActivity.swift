import EngineAPI
import Topologies
import Workbench

/// Each refresh creates a segment, and the merge policy combines them.
let activitySupport = ActivitySupport(
  [
    load(
      "products", "name category price stock", query: "category:books", field: "stock",
      #"{"name": "Gift card :key", "category": "gifts", "price": 25, "stock": :n}"#),
    load(
      "posts", "author text likes", query: "text:garden", field: "likes",
      #"{"author": "Ada", "text": "Day :key at the lake", "likes": :n}"#),
    load(
      "readings", "room at temperature humidity", query: "room:attic", field: "humidity",
      #"{"room": "garage", "at": "2025-01-01", "temperature": 12.5, "humidity": :n}"#),
    load(
      "messages", "room author at text", query: "text:lunch", field: "text",
      #"{"room": "general", "author": "Ada", "at": "2025-01-01", "text": "Message :n"}"#),
  ], pane: "segments",
  gauges: [
    .replicationLag(.count) { $0.values(at: "rows").map { $0.spread(at: "copies.documentCount") } },
    Gauge("segments", panes: ["segments"], sumOf: "segmentCount"),
    Gauge("deleted", panes: ["segments"], sumOf: "deletedCount"),
  ])

/// - Parameter field: the one that holds `:n`.
private func load(
  _ index: String, _ fields: String, query: String, field: String, _ document: String
) -> SampleLoad {
  let path = "/\(index)/_doc/load-:{key}"
  let workload = Workload(
    .registers, "writes and searches of \(index)",
    operations: [
      .write(["PUT \(path) \(document)"]), .other(["GET /\(index)/_search?q=\(query)&size=3"]),
      .write(["PUT \(path) \(document)"]), .read(["GET \(path)"]),
    ], format: .field(field))
  return SampleLoad(workload, ifView: "documents", index, mentions: fields)
}
