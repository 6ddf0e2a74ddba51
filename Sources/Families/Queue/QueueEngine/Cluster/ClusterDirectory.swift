/// A ``NodeBroker``'s view of the other nodes.
///
/// Listings, views and `peek` read other nodes' state directly through it. AMQP methods use only
/// the node lists, and reach other nodes by messages.
package protocol ClusterDirectory: AnyObject {
  /// All members of the cluster, including stopped ones.
  var allNodes: [Int] { get }
  /// The nodes that this one shares its definitions with now, including itself.
  var runningNodes: [Int] { get }
  /// Connected nodes whose definitions have been separate since a network partition.
  var partitionedNodes: [Int] { get }
  /// A node's broker, or nil if the node is stopped or unreachable.
  func broker(of node: Int) -> NodeBroker?
  /// The members of a quorum queue that can be reached.
  func members(of queue: QueuePlacement) -> [QuorumMemberState]
}

/// One member of a quorum queue's Raft group.
package struct QuorumMemberState {
  package let node: Int
  /// `leader`, `follower`, `pre_vote` or `candidate`.
  package let role: String
  package let term: Int
  package let index: (last: Int, committed: Int, snapshot: Int)
  package let replica: QuorumReplica

  package init(
    node: Int, role: String, term: Int, index: (last: Int, committed: Int, snapshot: Int),
    replica: QuorumReplica
  ) {
    (self.node, self.role, self.term, self.index, self.replica) = (node, role, term, index, replica)
  }
}

extension [QuorumMemberState] {
  /// The leader with the highest term.
  package var leader: QuorumMemberState? {
    filter { $0.role == "leader" }.max { $0.term < $1.term }
  }

  /// The member with the most recent committed state.
  package var newest: QuorumMemberState? {
    leader ?? self.max { $0.index.committed < $1.index.committed }
  }
}
