import EngineAPI
import Simulation

/// Membership changes in a running cluster.
extension LogShippingCluster {
  private static let presentCountMax = 9

  var nodeCount: Int { (present.nodes.last ?? 0) + 1 }

  /// - Throws: `usage` if there is no such node or it has left.
  func node(named name: some StringProtocol) throws(EngineError) -> Int {
    let node = try Fault.node(name, nodeCount: nodeCount)
    guard present.contains(node) else { throw .cluster("\(name) has left the cluster") }
    return node
  }

  func apply(_ fault: Fault) throws(EngineError) {
    for node in fault.nodes where !present.contains(node) {
      throw .cluster("n\(node + 1) has left the cluster")
    }
    catchUp()
    world.apply(fault)
    catchUp()
  }

  /// Adds a node as a learner and promotes it to voter once it has caught up, so that it does not
  /// delay commits.
  ///
  /// **Source:** D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, 4.2.1.
  func join() throws(EngineError) -> Int {
    guard present.count < Self.presentCountMax,
      let node = machines.indices.first(where: {
        $0 > (present.nodes.last ?? 0) && !hasEverStarted($0)
      })
    else { throw .cluster("the cluster cannot add more nodes") }
    _ = try waitForLeader()
    copyDisk(to: node)
    present.insert(node)
    world.start(node)
    do throws(EngineError) {
      try persistMembers()
      try commitMembershipChange(MembershipChange(learners: NodeSet([node])))
      drive(until: world.now + Self.clientTimeout) {
        guard let leader = world.leader else { return false }
        let leading = world.members[leader].node
        return (leading.membership[node]?.matchIndex ?? 0) >= leading.commitIndex
      }
      try commitMembershipChange(MembershipChange(voters: NodeSet([node])))
    } catch {
      catchUp()
      throw error
    }
    catchUp()
    return node
  }

  private func hasEverStarted(_ node: Int) -> Bool { world.members[node].incarnation > 0 }

  /// Removes a node from the cluster, so that it no longer counts toward a majority.
  func leave(_ node: Int) throws(EngineError) {
    guard present.contains(node) else { throw .cluster("n\(node + 1) has left the cluster") }
    guard present.count > 1 else {
      throw .cluster("the last node cannot leave", hint: "`\\topology \(family.name) standalone`")
    }
    try commitMembershipChange(MembershipChange(removed: NodeSet([node])))
    catchUp()
    dropEngine(node)
    world.apply(.stop(node))
    present.remove(node)
    // Free the removed node's disk, which is never read again.
    try? machines[node].disk.restore(DiskImage())
    // Wait for a leader that has the new membership, which may take an election.
    drive(until: world.now + Self.clientTimeout) {
      guard let leader = world.leader else { return false }
      return !world.members[leader].node.membership.members.contains(node)
    }
    catchUp()
    try persistMembers()
  }

  /// Proposes a membership change and waits until it commits.
  private func commitMembershipChange(_ change: MembershipChange) throws(EngineError) {
    let end = world.now + Self.clientTimeout
    while world.now < end {
      let leader = try waitForLeader()
      let node = world.members[leader].node
      let entryID = LogEntryID(index: node.log.lastIndex + 1, term: node.currentTerm)
      let request = submit(leader, for: .change(change))
      let isRefused = world.takeReplies().contains { reply in
        if case .refused = reply.result { reply.request == request } else { false }
      }
      guard isRefused else {
        // Watch the log rather than the reply, because a leader that removes itself steps down.
        let isDone = drive(until: end) {
          committed[entryID.index]?.term == entryID.term
        }
        catchUp()
        if isDone { return }
        throw ReplicationErrors.uncommittedMembershipChange()
      }
      // An earlier change, or the leader's first entry, has not committed yet. Retry.
      drive(until: world.now + 50 * Ticks.millisecond)
    }
    throw ReplicationErrors.uncommittedMembershipChange()
  }
}
