import Simulation

/// The replicas that must respond to a request.
///
/// **Source:** Cassandra 4.0, `ConsistencyLevel`.
package enum ConsistencyLevel: Equatable, Sendable {
  /// For writes: one replica, or a hint on the coordinator.
  case any
  case count(Int)
  case quorum, all
  /// In the coordinator's data center.
  case localOne, localQuorum
  /// A quorum in every data center.
  case eachQuorum
  /// Dynamo's sloppy quorum: a count of nodes, where the next nodes on the ring substitute for
  /// replicas that do not respond.
  case sloppy(Int)

  package var name: String {
    switch self {
    case .any: "ANY"
    case .count(let count), .sloppy(let count):
      (1...3).contains(count) ? ["ONE", "TWO", "THREE"][count - 1] : "\(count) replicas"
    case .quorum: "QUORUM"
    case .all: "ALL"
    case .localOne: "LOCAL_ONE"
    case .localQuorum: "LOCAL_QUORUM"
    case .eachQuorum: "EACH_QUORUM"
    }
  }

  var isSloppy: Bool { if case .sloppy = self { true } else { false } }
}

/// The responses that satisfy a consistency level for one token: a count from each of some groups.
package struct Requirement: Sendable {
  package private(set) var groups: [(nodes: NodeSet, count: Int)]

  /// A level counts from the replication factor, even if the ring has fewer nodes than that.
  /// - Parameters:
  ///   - pending: nodes that are about to become replicas. A write needs each of them in addition.
  ///   - dataCenter: the coordinator's data center.
  init(
    _ level: ConsistencyLevel, replicas: [Int], pending: [Int], _ strategy: ReplicationStrategy,
    dataCenter: Int, locations: [NodeLocation]
  ) {
    func group(_ count: Int, in dataCenter: Int? = nil) -> (nodes: NodeSet, count: Int) {
      func counts(_ node: Int) -> Bool {
        dataCenter.map { locations[node].dataCenter == $0 } ?? true
      }
      var nodes = NodeSet()
      for node in replicas where counts(node) { nodes.insert(node) }
      for node in pending where counts(node) { nodes.insert(node) }
      return (nodes, count + pending.count(where: counts))
    }
    let majority = Quorum.size(of: strategy.factor)
    switch (level, strategy) {
    case (.any, _): groups = [(group(1).nodes, 1)]
    case (.count(let count), _), (.sloppy(let count), _): groups = [group(count)]
    case (.quorum, _), (.eachQuorum, .simple): groups = [group(majority)]
    case (.all, _): groups = [group(max(1, strategy.factor))]
    case (.localOne, _): groups = [group(1, in: dataCenter)]
    case (.localQuorum, .simple): groups = [group(majority, in: dataCenter)]
    case (.localQuorum, .perDataCenter(let factors)):
      groups = [group(Quorum.size(of: factors[dataCenter]), in: dataCenter)]
    case (.eachQuorum, .perDataCenter(let factors)):
      let used = factors.indices.filter { factors[$0] > 0 }
      groups = used.isEmpty ? [group(1)] : used.map { group(Quorum.size(of: factors[$0]), in: $0) }
    }
  }

  package var count: Int { groups.reduce(0) { $0 + $1.count } }

  package func isMet(by nodes: NodeSet) -> Bool {
    groups.allSatisfy { $0.nodes.intersection(nodes).count >= $0.count }
  }

  /// How many of some nodes count toward the requirement.
  package func count(among nodes: NodeSet) -> Int {
    groups.reduce(0) { $0 + min($1.count, $1.nodes.intersection(nodes).count) }
  }

  /// Whether another response from a node would help.
  func needs(_ node: Int, besides nodes: NodeSet) -> Bool {
    groups.contains { $0.nodes.contains(node) && $0.nodes.intersection(nodes).count < $0.count }
  }

  mutating func allow(_ fallbacks: [Int]) {
    groups[0].nodes = groups[0].nodes.union(NodeSet(fallbacks))
  }
}
