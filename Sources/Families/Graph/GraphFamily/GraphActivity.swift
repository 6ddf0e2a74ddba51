import EngineAPI
import Topologies
import Workbench

/// Each load updates a node and follows its relationships.
let activitySupport = ActivitySupport(
  [
    load("customers", "Customer Product BOUGHT", keys: 12, "Customer {id: :key}"),
    load("posts", "Person Post POSTED FOLLOWS", keys: 20, "Post {id: :key}"),
    load(
      "rooms", "Room Reading READ", keys: 5,
      "Room {name: ['attic', 'cellar', 'hall', 'kitchen', 'office'][:{key} % 5]}"),
    load("messages", "Channel Message WROTE", keys: 60, "Message {id: :key}"),
  ], gauges: [.replicationLag(.entries) { [$0.spread(at: "servers.transactionID")] }])

private func load(_ subject: String, _ schema: String, keys: Int, _ node: String) -> SampleLoad {
  var mix = LoadMix(
    "updates and traversals of \(subject)",
    requests: [
      "MATCH (a:\(node)) SET a.visits = coalesce(a.visits, 0) + 1;",
      "MATCH (a:\(node))--(b) RETURN count(b);",
    ])
  mix.keyCount = keys
  return SampleLoad(mix, ifView: "schema", mentions: schema)
}
