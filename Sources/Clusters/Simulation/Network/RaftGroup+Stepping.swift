import EngineAPI

/// Stores the members' records, and applies their committed entries.
extension RaftGroup {
  func didStep(_ node: Int, replies: [RaftNode.Changes.Reply]) {
    guard let member = members[node] else { return }
    applyCommitted(node, member)
    for reply in replies where members[node] === member {
      guard case .refused = reply.result else { continue }
      member.requests.removeValue(forKey: reply.request)?.done(.refused)
    }
  }

  func store(_ effects: RaftNode.Changes, of node: Int) -> Bool {
    guard let member = members[node] else { return false }
    // A member that forgot a committed removal would ask the removed node for its vote forever.
    let current = nodes[node].membership.members
    guard !effects.records.isEmpty || current != member.storedMembers else { return true }
    member.storedMembers = current
    let record = StoredRaftState.encode(effects.records, commitIndex: nodes[node].commitIndex)
    do throws(EngineError) {
      if effects.replacesLog {
        // A WAL skips a checkpoint if nothing was appended since the last one.
        if member.loggedSizeBytes == 0 {
          try member.storage.append(StoredRaftState.encode([], commitIndex: 0))
        }
        try member.storage.replace(with: [record])
        member.loggedSizeBytes = 0
      } else {
        try member.storage.append(record)
        member.loggedSizeBytes += record.count
      }
      return true
    } catch {
      member.machine.fail(error)
      return false
    }
  }

  /// The state machine and the completions can propose entries, so this is not reentrant.
  private func applyCommitted(_ node: Int, _ member: Member) {
    guard !member.isApplying else { return }
    member.isApplying = true
    while members[node] === member, member.appliedIndex < nodes[node].lastApplied {
      if let snapshot = nodes[node].snapshot, snapshot.index > member.appliedIndex {
        member.appliedIndex = snapshot.index
        member.machine.restore(snapshot.state, at: snapshot.index)
        continue
      }
      member.appliedIndex += 1
      guard let entry = nodes[node].log[member.appliedIndex] else { continue }
      if case .payload(let payload) = entry.command {
        member.machine.apply(payload, at: member.appliedIndex)
      }
      if members[node] === member { complete(member.appliedIndex, term: entry.term, member) }
    }
    member.isApplying = false
    guard members[node] === member else { return }
    compactIfDue(node, member)
    let raft = nodes[node]
    let state = [raft.leader, raft.currentTerm, isReadyLeader(node) ? 1 : 0]
    guard state != member.announced else { return }
    member.announced = state
    member.machine.leadershipChanged()
  }

  private func complete(_ index: Int, term: Int, _ member: Member) {
    for number in member.requests.filter({ $0.value.entry.index == index }).keys.sorted() {
      guard let request = member.requests.removeValue(forKey: number) else { continue }
      request.done(request.entry.term == term ? .applied(index: index) : .refused)
    }
  }

  private func compactIfDue(_ node: Int, _ member: Member) {
    let sizeBytes = max(logSizeBytesMin, nodes[node].snapshot?.state.count ?? 0)
    if member.loggedSizeBytes > sizeBytes { compact(node) }
  }

  /// Replaces a member's applied entries with a snapshot.
  package func compact(_ node: Int) {
    guard let member = members[node], member.appliedIndex > nodes[node].log.snapshotIndex
    else { return }
    let state = member.machine.snapshot()
    nodes.step(node) { raft, effects in raft.takeSnapshot(of: state, &effects) }
  }
}
