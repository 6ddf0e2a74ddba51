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
  var workload = Workload(
    .registers, "updates and traversals of \(subject)",
    operations: [
      .write(["MATCH (a:\(node)) SET a.visits = :n;"]),
      .read(["MATCH (a:\(node)) OPTIONAL MATCH (a)--(b) RETURN a.visits, count(b);"]),
    ], format: .column(0))
  workload.useExistingRows(count: keys)
  return SampleLoad(workload, ifView: "schema", mentions: schema)
}
