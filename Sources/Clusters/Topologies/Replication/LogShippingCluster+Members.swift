import EngineAPI
import Simulation

/// Membership changes in a running cluster.
extension LogShippingCluster {
  private static let presentCountMax = 9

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
    try awaitMembership(proposing: admitNodes) { raft[$0].membership.voters.contains(node) }
  }

  /// Lets a leader add a missing node as a learner, and promote it once it has caught up, so that
  /// it does not delay commits. This also completes a join that timed out, or reverts a leave.
  ///
  /// **Source:** D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, 4.2.1.
  func admitNodes(at leader: Int) {
    let membership = raft[leader].membership
    guard raft[leader].isLeader,
      let node = memberNodes.first(where: { $0 != leaving && !membership.voters.contains($0) })
    else { return }
    if !membership.members.contains(node) {
      submit(.change(MembershipChange(learners: NodeSet([node]))), at: leader)
    } else if membership[node]?.matchIndex ?? 0 >= raft[leader].commitIndex {
      submit(.change(MembershipChange(voters: NodeSet([node]))), at: leader)
    }
  }

  /// Removes a node from the cluster, so that it no longer counts toward a majority. It stops only
  /// once another leader has the new membership, because that election may need its vote.
  func leave(_ node: Int) throws(EngineError) {
    _ = try waitForLeader()
    leaving = node
    defer { leaving = nil }
    try awaitMembership { leader in
      guard raft[leader].membership.members.contains(node) else { return }
      submit(.change(MembershipChange(removed: NodeSet([node]))), at: leader)
    } until: { leader in
      let voters = raft[leader].membership.voters.nodes
      let informed = voters.filter {
        !raft[$0].membership.members.contains(node)
          && raft[$0].lastApplied == raft[leader].log.lastIndex
      }
      return leader != node && informed.contains(leader)
        && informed.count >= Quorum.size(of: voters.count)
    }
    try cluster.remove(node)
    // Free the removed node's disk, which is never read again.
    try? machines[node].disk.restore(DiskImage())
    try persistMembers()
  }

  /// A leader refuses a change while an earlier one is uncommitted, so the proposal is repeated.
  private func awaitMembership(proposing propose: (Int) -> Void, until isDone: (Int) -> Bool)
    throws(EngineError)
  {
    let end = network.now + clientTimeout
    while network.now < end {
      if let leader = raft.leader { propose(leader) }
      if cluster.wait(atMost: 10 * Ticks.millisecond, until: { raft.leader.map(isDone) == true }) {
        return
      }
    }
    throw ReplicationErrors.uncommittedMembershipChange()
  }
}
