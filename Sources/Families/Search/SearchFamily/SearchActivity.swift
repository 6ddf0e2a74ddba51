import EngineAPI
import Topologies
import Workbench

/// Each refresh creates a segment, and the merge policy combines them.
let activitySupport = ActivitySupport(
  [
    load(
      "products", "name category price stock", query: "category:books",
      #"{"name": "Gift card :key", "category": "gifts", "price": 25, "stock": :n}"#),
    load(
      "posts", "author text likes", query: "text:garden",
      #"{"author": "Ada", "text": "Day :key at the lake", "likes": :n}"#),
    load(
      "readings", "room at temperature humidity", query: "room:attic",
      #"{"room": "garage", "at": "2025-01-01", "temperature": 12.5, "humidity": 50}"#),
    load(
      "messages", "room author at text", query: "text:lunch",
      #"{"room": "general", "author": "Ada", "at": "2025-01-01", "text": "Message :n"}"#),
  ], pane: "segments",
  gauges: [
    .replicationLag(.count) { $0.values(at: "rows").map { $0.spread(at: "copies.documentCount") } },
    Gauge("segments", panes: ["segments"], sumOf: "segmentCount"),
    Gauge("deleted", panes: ["segments"], sumOf: "deletedCount"),
  ])

private func load(_ index: String, _ fields: String, query: String, _ document: String)
  -> SampleLoad
{
  let requests = [
    "PUT /\(index)/_doc/load-:{key} \(document)", "GET /\(index)/_search?q=\(query)&size=3",
  ]
  return SampleLoad(
    LoadMix("writes and searches of \(index)", requests: requests), ifView: "documents", index,
    mentions: fields)
}
