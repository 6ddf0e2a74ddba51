import EngineAPI

/// Leader leases (thesis §6.4.1), for a group that was created with `usesLeases`. A member that
/// has heard from a leader votes for no other node during the minimum election timeout.
extension RaftGroup {
  /// When a member's lease expires; nil if it has none.
  package func leaseEnd(of node: Int) -> Tick? {
    guard let raft = self[node], raft.isLeader, raft.hasLease, !raft.isLeaving,
      raft.leaseEnd > network.now
    else { return nil }
    return raft.leaseEnd
  }

  /// Sends heartbeats, whose responses also make the leader resend lost entries.
  /// - Parameter delay: the time until the next regular heartbeat; nil leaves it unchanged.
  package func renewLease(at node: Int, nextAfter delay: Tick? = nil) {
    nodes.step(node) { raft, effects in
      guard raft.isLeader else { return }
      // After a member is removed, the others can already be a majority for later entries.
      raft.commitReplicatedEntries(&effects)
      raft.broadcastHeartbeat(&effects)
      if let delay { effects.setTimer(RaftNode.heartbeatTimer, after: delay) }
    }
  }

  /// Starts a new term at a leader that gave up its lease for a transfer that then failed.
  package func reelect(_ node: Int) {
    nodes.step(node) { raft, effects in
      guard raft.isLeader, !raft.isLeaving else { return }
      raft.becomeFollower(nil, in: raft.currentTerm, &effects)
      raft.startElection(isTransfer: true, &effects)
    }
  }

  /// Shortens the election timer of a member that supports no lease, so that a failed election
  /// does not cost another lease.
  package func hastenElection(at node: Int, to delay: Tick) {
    guard let raft = self[node], raft.membership.isVoter(node),
      raft.lastLeaderContact + raft.options.electionTimeout.lowerBound <= network.now,
      let timer = nodes.electionTimer(of: node), timer.remaining > 2 * delay
    else { return }
    let due = network.now + delay + network.random.below(delay)
    nodes.set(RaftNode.electionTimer, to: due, on: node)
  }
}

/// Groups that start from a state instead of an empty log. All members must get the same one. A
/// member that gets none receives a snapshot from the leader.
extension RaftGroup {
  private static func firstSnapshot(_ state: [UInt8], _ voters: NodeSet) -> RaftSnapshot {
    RaftSnapshot(
      index: 1, term: 0, membership: Membership(voters: voters), registers: Registers(),
      state: state)
  }

  /// Writes the initial state to the empty storage of a member that has never run.
  package static func initialize(_ storage: any RaftStorage, state: [UInt8], voters: NodeSet)
    throws(EngineError)
  {
    let record = StoredRaftState.encode([.snapshot(firstSnapshot(state, voters))], commitIndex: 1)
    try storage.append(record)
  }

  /// Gives a running member the initial state, unless it already has a state.
  package func initialize(_ node: Int, voters: NodeSet, state: () -> [UInt8]) {
    guard self[node]?.log.lastIndex == 0 else { return }
    let snapshot = Self.firstSnapshot(state(), voters)
    nodes.step(node) { raft, effects in
      raft.restore(snapshot)
      effects.write(.snapshot(snapshot))
    }
  }
}
