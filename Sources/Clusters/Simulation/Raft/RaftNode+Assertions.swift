extension RaftNode {
  /// The state that may only advance while a node runs.
  struct MonotonicState {
    var term: Int
    var votedFor: Int?
    var commitIndex: Int
    var lastApplied: Int
    /// The end of the log, if the node is the leader.
    var leaderLastIndex: Int?
  }

  var monotonicState: MonotonicState {
    MonotonicState(
      term: currentTerm, votedFor: votedFor, commitIndex: commitIndex, lastApplied: lastApplied,
      leaderLastIndex: isLeader ? log.lastIndex : nil)
  }

  /// Asserts the local invariants after a step, in debug builds.
  ///
  /// An assertion must hold whatever the peers send and whatever the disk loses: simulations inject
  /// defects on purpose, and `loupe maelstrom` reads messages from standard input. A property that
  /// depends on correct peers belongs in ``RaftInvariants``, which reports a violation as a result.
  func assertInvariants(since before: MonotonicState) {
    assert(currentTerm >= before.term, "currentTerm never decreases (Figure 2)")
    assert(commitIndex >= before.commitIndex, "commitIndex never decreases (Figure 2)")
    assert(lastApplied >= before.lastApplied, "lastApplied never decreases (Figure 2)")
    assert(
      currentTerm > before.term || before.votedFor == nil || votedFor == before.votedFor,
      "a node votes at most once per term (§5.2)")
    assert(log.snapshotIndex <= lastApplied, "a snapshot covers only applied entries (§7)")
    assert(
      log.snapshotIndex == (snapshot?.index ?? 0), "the log starts where the snapshot ends (§7)")
    assert(lastApplied <= commitIndex, "only committed entries are applied (§5.3)")
    assert(lastApplied <= log.lastIndex, "applied entries stay in the log or its snapshot")
    // This defect skips the term check that also keeps the commit index inside the log.
    assert(
      commitIndex <= log.lastIndex || options.defect == .countsOldTerms,
      "the commit index is inside the log")
    assert(
      isLeader || (pendingWrites.isEmpty && pendingReads.isEmpty),
      "only a leader has pending client requests")
    switch role {
    case .follower: break
    case .preCandidate: assert(leader == nil, "a pre-candidate has no leader")
    case .candidate: assert(leader == nil && votedFor == id, "a candidate votes for itself (§5.2)")
    case .leader:
      assert(leader == id && votedFor == id, "a leader voted for itself (§5.2)")
      assert(
        currentTerm > before.term || log.lastIndex >= before.leaderLastIndex ?? 0,
        "Leader Append-Only (Figure 3)")
    }
  }
}
