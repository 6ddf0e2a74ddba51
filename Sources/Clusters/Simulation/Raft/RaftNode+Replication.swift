extension RaftNode {
  // Leader role.

  /// Appends a command to the leader's log (§5.3).
  /// - Parameter request: the request number if another node forwarded the command.
  /// - Returns: the index of the new entry.
  @discardableResult
  mutating func append(
    _ command: Command, forwardedAs request: Int = 0, _ effects: inout Changes
  ) -> Int {
    assert(isLeader, "only a leader creates entries (§5.3)")
    let entry = Entry(term: currentTerm, command: command, request: request)
    log.append(entry)
    switch command {
    case .change, .endChange: pendingChangeIndex = log.lastIndex
    default: break
    }
    effects.write(.entries(from: log.lastIndex, [entry]))
    // The leader's own copy counts toward the majority.
    _ = membership.progress[id]?.accept(log.lastIndex)
    commitReplicatedEntries(&effects)
    return log.lastIndex
  }

  mutating func broadcastAppendEntries(_ effects: inout Changes) {
    for node in membership.progress.indices where node != id {
      sendAppendEntries(to: node, evenIfEmpty: true, &effects)
    }
  }

  /// Sends a follower the entries from its `nextIndex` on (§5.3), or a snapshot if they have been
  /// compacted (§7).
  /// - Returns: whether a message was sent.
  @discardableResult
  mutating func sendAppendEntries(to node: Int, evenIfEmpty: Bool, _ effects: inout Changes) -> Bool
  {
    guard let progress = membership[node], !progress.isPaused else { return false }
    let previous = progress.nextIndex - 1
    guard let previousTerm = log.term(at: previous) else {
      return sendSnapshot(to: node, &effects)
    }
    let entries = log.entries(from: progress.nextIndex, countMax: options.entryCountPerMessageMax)
    guard !entries.isEmpty || evenIfEmpty else { return false }
    let content = RaftMessage.Content.appendEntries(
      prevLogIndex: previous, prevLogTerm: previousTerm, entries: entries, commit: commitIndex)
    effects.send(
      RaftMessage(term: currentTerm, content: content), to: node, after: options.shippingDelay)
    membership.progress[node]?.sentCommit = commitIndex
    // Pipeline the next entries, or wait for the response to a probe.
    if progress.state == .replicate {
      membership.progress[node]?.nextIndex += entries.count
    } else if !entries.isEmpty {
      membership.progress[node]?.isPaused = true
    }
    return true
  }

  private mutating func sendSnapshot(to node: Int, _ effects: inout Changes) -> Bool {
    guard let snapshot, membership[node]?.isRecentlyActive == true else { return false }
    send(.installSnapshot(snapshot), to: node, &effects)
    membership.progress[node]?.nextIndex = snapshot.index + 1
    membership.progress[node]?.isPaused = true
    return true
  }

  /// Starts a heartbeat round, which prevents elections (§5.2) and confirms reads (§8).
  mutating func broadcastHeartbeat(_ effects: inout Changes) {
    assert(isLeader, "only a leader sends heartbeats (§5.2)")
    round += 1
    roundStarts.append((round, effects.now))
    for node in membership.progress.indices where node != id {
      guard let progress = membership.progress[node] else { continue }
      // A follower may commit only the entries that are known to match the leader's.
      send(
        .heartbeat(commit: min(progress.matchIndex, commitIndex), round: round), to: node, &effects)
    }
    membership.progress[id]?.round = round
    serveConfirmedReads(&effects)
  }

  /// Updates a follower's progress. After a rejection the leader lowers `nextIndex` and retries
  /// (§5.3).
  mutating func handleResponse(
    _ response: RaftMessage.Content, from sender: Int, _ effects: inout Changes
  ) {
    guard membership[sender] != nil else { return }
    membership.progress[sender]?.isRecentlyActive = true
    switch response {
    case .appendAccepted(let index): handleAppendAccepted(index, from: sender, &effects)
    case .appendRejected(let index, let hintIndex, let hintTerm):
      let hint =
        options.sendsConflictHints
        ? log.lastIndex(upTo: hintIndex, withTermAtMost: hintTerm) : index - 1
      if membership.progress[sender]?.reject(index, hint: hint) == true {
        sendAppendEntries(to: sender, evenIfEmpty: true, &effects)
      }
    case .heartbeatResponse(let confirmedRound):
      // The follower is reachable, so retry any AppendEntries that was lost.
      membership.progress[sender]?.isPaused = false
      if let follower = membership[sender],
        follower.matchIndex < log.lastIndex || follower.state == .probe
      {
        sendAppendEntries(to: sender, evenIfEmpty: true, &effects)
      }
      if let follower = membership[sender], confirmedRound > follower.round {
        membership.progress[sender]?.round = confirmedRound
        serveConfirmedReads(&effects)
      }
    default: break
    }
  }

  /// Records that a follower's log matches up to `index`, commits if that completes a majority, and
  /// sends the follower its remaining entries.
  private mutating func handleAppendAccepted(
    _ index: Int, from sender: Int, _ effects: inout Changes
  ) {
    guard var progress = membership[sender] else { return }
    let hasAdvanced = progress.accept(index)
    guard hasAdvanced || (progress.matchIndex == index && progress.state == .probe) else { return }
    // The probe has found where the logs match, so the leader can start pipelining.
    if progress.state == .probe, progress.matchIndex + 1 >= log.firstIndex {
      (progress.state, progress.isPaused) = (.replicate, false)
      progress.nextIndex = max(progress.matchIndex + 1, progress.nextIndex)
    }
    membership.progress[sender] = progress
    let hasCommitted = commitReplicatedEntries(&effects)
    guard isLeader else { return }
    if options.announcesCommits {
      if hasCommitted {
        broadcastAppendEntries(&effects)
      } else if let follower = membership[sender], commitIndex > follower.sentCommit,
        follower.sentCommit < follower.nextIndex - 1
      {
        sendAppendEntries(to: sender, evenIfEmpty: true, &effects)
      }
    }
    while sendAppendEntries(to: sender, evenIfEmpty: false, &effects) {}
  }

  /// Commits the highest entry that a majority stores (§5.3), provided that it is from the current
  /// term. An entry from an earlier term can still be overwritten (§5.4.2, Figure 8).
  @discardableResult
  mutating func commitReplicatedEntries(_ effects: inout Changes) -> Bool {
    assert(isLeader, "only a leader commits by counting replicas (§5.3)")
    let index = membership.committed(\.matchIndex)
    defer { acknowledge(&effects) }
    guard index > commitIndex,
      log.term(at: index) == currentTerm || options.defect == .countsOldTerms
    else { return false }
    advanceCommitIndex(to: index, &effects)
    return true
  }

  // Follower role.

  /// The receiver's rules for AppendEntries (Figure 2).
  mutating func handleAppendEntries(
    _ entries: [Entry], after previous: Int, _ previousTerm: Int, commit: Int,
    _ effects: inout Changes
  ) {
    assert(role == .follower, "only a follower accepts entries (§5.2)")
    guard let leader else { return }
    guard previous >= commitIndex else {
      // Committed entries are identical on all nodes, so only the entries after them can be new.
      let committedCount = commitIndex - previous
      guard entries.count > committedCount, let term = log.term(at: commitIndex) else {
        return send(.appendAccepted(index: commitIndex), to: leader, &effects)
      }
      return handleAppendEntries(
        Array(entries[committedCount...]), after: commitIndex, term, commit: commit, &effects)
    }
    // The consistency check, which maintains Log Matching (§5.3).
    guard log.term(at: previous) == previousTerm else {
      let hint = log.lastIndex(upTo: previous, withTermAtMost: previousTerm)
      return send(
        .appendRejected(index: previous, hintIndex: hint, hintTerm: log.term(at: hint) ?? 0),
        to: leader, &effects)
    }
    // Truncate only at a conflict (§5.3), because the message may be delayed or duplicated.
    var index = previous + 1
    var matchingCount = 0
    while matchingCount < entries.count, log.term(at: index) == entries[matchingCount].term {
      index += 1
      matchingCount += 1
    }
    if matchingCount < entries.count {
      assert(index > commitIndex, "a committed entry is never overwritten (§5.4)")
      let new = entries[matchingCount...]
      log.replace(from: index, with: new)
      effects.write(.entries(from: index, Array(new)))
    }
    // Entries after `last` may be left over from an old leader, so they must not be committed.
    let last = previous + entries.count
    advanceCommitIndex(to: min(commit, last), &effects)
    send(.appendAccepted(index: last), to: leader, &effects)
  }

  // Rules for all servers.

  /// Raises `commitIndex` and applies the newly committed entries in log order (§5.3).
  package mutating func advanceCommitIndex(to index: Int, _ effects: inout Changes) {
    guard index > commitIndex else { return }
    if lastApplied - log.snapshotIndex >= options.entryCountPerSnapshot { takeSnapshot(&effects) }
    commitIndex = index
    while lastApplied < commitIndex, let entry = log[lastApplied + 1] {
      lastApplied += 1
      let response =
        entry.request == 0
        ? registers.apply(entry.command)
        : registers.apply(entry.command, forwardedAs: entry.request)
      if isLeader { respondToApplied(response, &effects) }
      switch entry.command {
      // A change that was forwarded twice is applied once.
      case .change(let change) where response != nil: apply(change, &effects)
      case .endChange: endChange(&effects)
      default: break
      }
    }
    serveConfirmedReads(&effects)
  }

  /// The reason to reject a membership command, or nil. Only one change may be in progress (thesis
  /// §4.1).
  func rejectionReason(of command: Command) -> String? {
    let isBusy = pendingChangeIndex > lastApplied
    switch command {
    case .endChange where !membership.isJoint: return "no joint configuration is in effect"
    case .endChange where !isBusy: return nil
    case .change(let change) where !isBusy && !membership.isJoint:
      do throws(Membership.ChangeError) {
        _ = try membership(after: change)
        return nil
      } catch { return error.reason }
    case .change, .endChange: return "another membership change is in progress"
    default: return nil
    }
  }

  private func membership(after change: MembershipChange) throws(Membership.ChangeError)
    -> Membership
  {
    let (steps, next) = (change.steps, log.lastIndex + 1)
    guard !steps.isEmpty else { throw Membership.ChangeError("the change is empty") }
    return steps.count > 1 || change.waitsForEnd
      ? try membership.enteringJoint(with: steps, next: next, autoLeave: !change.waitsForEnd)
      : try membership.simpleChange(by: steps, next: next)
  }

  private mutating func apply(_ change: MembershipChange, _ effects: inout Changes) {
    do throws(Membership.ChangeError) {
      switchMembership(to: try membership(after: change), &effects)
      if isLeader, membership.autoLeave { append(.endChange, &effects) }
    } catch { effects.trace("rejects the membership change: \(error.reason)") }
  }

  private mutating func endChange(_ effects: inout Changes) {
    // An earlier leader may already have left the joint configuration.
    if let ended = try? membership.leavingJoint() { switchMembership(to: ended, &effects) }
  }

  /// Switches to a new configuration (§6).
  private mutating func switchMembership(to new: Membership, _ effects: inout Changes) {
    let old = membership
    membership = new
    effects.trace("applies the configuration \(membership)")
    guard isLeader else { return }
    // The lease was confirmed by a majority of the old configuration.
    (leaseEnd, roundStarts) = (.min, [])
    broadcastAppendEntries(&effects)
    // Removed nodes also receive the change. Otherwise they would time out and start elections.
    for node in old.members.nodes where node != id && !new.members.contains(node) {
      let previous = old[node]?.matchIndex ?? 0
      guard let previousTerm = log.term(at: previous) else { continue }
      let entries = log.entries(
        from: previous + 1,
        countMax: min(max(0, commitIndex - previous), options.entryCountPerMessageMax))
      send(
        .appendEntries(
          prevLogIndex: previous, prevLogTerm: previousTerm, entries: entries,
          commit: commitIndex), to: node, &effects)
    }
  }

  // Snapshots.

  /// Replaces the applied entries with a snapshot (§7).
  mutating func takeSnapshot(of state: [UInt8] = [], _ effects: inout Changes) {
    guard let term = log.term(at: lastApplied) else { return }
    // Replication progress is the leader's volatile state and does not belong in a snapshot.
    var membership = membership
    for node in membership.progress.indices {
      guard let progress = membership.progress[node] else { continue }
      membership.progress[node] = Progress(nextIndex: 1, isLearner: progress.isLearner)
    }
    snapshot = RaftSnapshot(
      index: lastApplied, term: term, membership: membership, registers: registers, state: state)
    log.compact(to: lastApplied)
    rewriteLog(&effects)
  }

  private func rewriteLog(_ effects: inout Changes) {
    var records: [RaftRecord] = [.hardState(term: currentTerm, vote: votedFor)]
    if let snapshot { records.append(.snapshot(snapshot)) }
    if !log.entries.isEmpty { records.append(.entries(from: log.firstIndex, log.entries)) }
    effects.rewriteLog(records)
  }

  /// The receiver's rules for InstallSnapshot (§7, Figure 13). If the log already contains the
  /// snapshot's last entry, the log is kept.
  mutating func handleInstallSnapshot(
    _ new: RaftSnapshot, from sender: Int, _ effects: inout Changes
  ) {
    guard new.index > commitIndex else {
      return send(.appendAccepted(index: commitIndex), to: sender, &effects)
    }
    guard log.term(at: new.index) != new.term else {
      advanceCommitIndex(to: new.index, &effects)
      return send(.appendAccepted(index: commitIndex), to: sender, &effects)
    }
    restore(new)
    rewriteLog(&effects)
    effects.trace("installs a snapshot up to index \(new.index)")
    send(.appendAccepted(index: log.lastIndex), to: sender, &effects)
  }
}
