import EngineAPI
import Simulation

/// How a statement was routed: the shards that took part, and how many rows they returned.
package struct Route: Equatable, Sendable {
  /// One request to a shard.
  struct Visit: Equatable, Sendable {
    var node: Int
    /// A description of the request.
    var words: String
    /// The number of rows sent to the router; nil if the shard replied directly to the
    /// client.
    var movedCount: Int?
  }

  package var statement = ""
  /// The reason why these shards were chosen.
  package var reason = ""
  /// How another shard key would reduce the traffic.
  package var advice: String?
  var visits: [Visit] = []
  var duration: Tick = 0
  /// The total number of shards in the cluster.
  package var shardCount = 0

  package var nodes: [Int] { NodeSet(visits.map(\.node)).nodes }
  package var movedCount: Int { visits.reduce(0) { $0 + ($1.movedCount ?? 0) } }

  package mutating func recordMovedRows(_ count: Int, from node: Int) {
    guard let index = visits.lastIndex(where: { $0.node == node }) else { return }
    visits[index].movedCount = (visits[index].movedCount ?? 0) + count
  }

  /// A notice about the cost of a cross-shard statement; nil if it used at most one shard.
  package var notice: String? {
    let nodes = nodes
    guard nodes.count > 1 else { return nil }
    let names = nodes.map { "n\($0 + 1)" }.joined(separator: " ")
    let moved = movedCount
    return visits.contains { $0.movedCount != nil }
      ? "sent to \(names); \(counted(moved, "row")) moved" : "sent to \(names)"
  }
}
