import EngineAPI
import Simulation

/// Membership changes in a running cluster.
extension LogShippingCluster {
  private static let presentCountMax = 9

  /// Adds a node as a learner and promotes it to voter once it has caught up, so that it does not
  /// delay commits.
  ///
  /// **Source:** D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, 4.2.1.
  func join() throws(EngineError) {
    guard memberNodes.count < Self.presentCountMax else {
      throw .cluster("the cluster cannot add more nodes")
    }
    _ = try waitForLeader()
    let node = try cluster.addNode().id
    machines.append(ReplicaMachine(DiskImage()))
    copyDisk(to: node)
    try cluster.start(node)
    try persistMembers()
    try commitMembershipChange(MembershipChange(learners: NodeSet([node])))
    cluster.wait(atMost: clientTimeout) {
      raft.leader.map { raft[$0].membership[node]?.matchIndex ?? 0 >= raft[$0].commitIndex }
        ?? false
    }
    try commitMembershipChange(MembershipChange(voters: NodeSet([node])))
  }

  /// Removes a node from the cluster, so that it no longer counts toward a majority.
  func leave(_ node: Int) throws(EngineError) {
    try commitMembershipChange(MembershipChange(removed: NodeSet([node])))
    try cluster.remove(node)
    // Wait for a leader that has the new membership, which may take an election.
    cluster.wait(atMost: clientTimeout) {
      raft.leader.map { !raft[$0].membership.members.contains(node) } ?? false
    }
    // Free the removed node's disk, which is never read again.
    try? machines[node].disk.restore(DiskImage())
    try persistMembers()
  }

  /// Proposes a membership change and waits until it commits.
  private func commitMembershipChange(_ change: MembershipChange) throws(EngineError) {
    let end = network.now + clientTimeout
    while network.now < end {
      let leader = try waitForLeader()
      let node = raft[leader]
      let entryID = LogEntryID(index: node.log.lastIndex + 1, term: node.currentTerm)
      var isRefused = false
      let request = submit(.change(change), at: leader) {
        if case .refused = $0 { isRefused = true }
      }
      requests[request] = nil
      guard isRefused else {
        // Watch the log rather than the reply, because a leader that removes itself steps down.
        let isDone = cluster.wait(atMost: end - network.now) {
          committed[entryID.index]?.term == entryID.term
        }
        if isDone { return }
        throw ReplicationErrors.uncommittedMembershipChange()
      }
      // An earlier change, or the leader's first entry, has not committed yet. Retry.
      cluster.wait(atMost: 50 * Ticks.millisecond) { false }
    }
    throw ReplicationErrors.uncommittedMembershipChange()
  }
}
