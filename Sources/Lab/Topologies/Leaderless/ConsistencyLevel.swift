import Simulation

/// The replicas that must answer a request in a leaderless cluster.
///
/// Every node is a replica of everything. With several data centres the first nodes are in the
/// first of them, and so on.
package enum ConsistencyLevel: Equatable, Sendable {
  case count(Int)
  /// More than half of the replicas in the data centre of the node that was asked.
  case localQuorum
  /// The same in each data centre.
  case eachQuorum

  /// Whether enough have answered.
  /// - Parameter node: the one that was asked.
  func isMet(by answered: NodeSet, at node: Int, in topology: Topology) -> Bool {
    switch self {
    case .count(let needed): answered.count >= needed
    case .localQuorum: Self.hasQuorum(answered, topology.dataCentre(of: node), topology)
    case .eachQuorum:
      (0..<topology.dataCentreCount).allSatisfy { Self.hasQuorum(answered, $0, topology) }
    }
  }

  private static func hasQuorum(_ answered: NodeSet, _ centre: Int, _ topology: Topology) -> Bool {
    let nodes = (0..<topology.nodeCount).filter { topology.dataCentre(of: $0) == centre }
    return nodes.count(where: answered.contains) >= Quorum.size(of: nodes.count)
  }

  /// How many have to answer, at least.
  func neededCount(at node: Int, in topology: Topology) -> Int {
    switch self {
    case .count(let needed): return needed
    case .localQuorum:
      return Quorum.size(of: topology.nodeCount(ofCentre: topology.dataCentre(of: node)))
    case .eachQuorum:
      return (0..<topology.dataCentreCount)
        .reduce(0) { $0 + Quorum.size(of: topology.nodeCount(ofCentre: $1)) }
    }
  }
}
