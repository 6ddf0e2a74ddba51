import EngineAPI

/// Carries out the effects of the members' steps.
extension RaftGroup {
  func step(_ node: Int, _ work: (inout RaftNode, inout RaftNode.Changes) -> Void) {
    guard let member = members[node] else { return }
    member.effects.clear()
    (member.effects.now, member.effects.isTracing) = (network.now, true)
    let before = member.node.membership.members
    work(&member.node, &member.effects)
    let effects = member.effects
    // A member that forgot a committed removal would ask the removed node for its vote forever.
    if !effects.records.isEmpty || member.node.membership.members != before {
      guard store(effects, of: member) else { return }
    }
    for remark in effects.remarks { network.note("\(name): \(remark)", at: node) }
    for change in effects.timers { setTimer(change.timer, after: change.delay, node, member) }
    for outgoing in effects.messages {
      let (message, receiver) = (outgoing.message, outgoing.receiver)
      network.send(message.name, from: node, to: receiver) { [weak self] in
        self?.step(receiver) { raft, effects in raft.receive(message, from: node, &effects) }
      }
    }
    applyCommitted(node, member)
    for reply in effects.replies where members[node] === member {
      guard let request = member.requests[reply.request] else { continue }
      let isRefused = if case .refused = reply.result { true } else { false }
      guard isRefused || request.entry == nil else { continue }
      member.requests[reply.request] = nil
      request.done(isRefused ? .refused : .applied(index: member.appliedIndex))
    }
  }

  private func store(_ effects: RaftNode.Changes, of member: Member) -> Bool {
    let record = StoredRaftState.encode(effects.records, commitIndex: member.node.commitIndex)
    do throws(EngineError) {
      if effects.replacesLog {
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

  /// A follower resets its election timer with every message, so a later deadline reuses the
  /// pending event.
  private func setTimer(_ timer: Int, after delay: Tick?, _ node: Int, _ member: Member) {
    let (due, pending) = (delay.map { network.now + $0 }, member.timers[timer]?.wake)
    member.timers[timer] = (due, pending)
    guard let due, due < pending ?? .max else { return }
    member.timers[timer] = (due, due)
    let outer = network.activity
    network.activity = nil
    network.after(due - network.now, on: node) { [weak self, weak member] in
      guard let self, let member, members[node] === member, let state = member.timers[timer],
        state.wake == due
      else { return }
      member.timers[timer] = nil
      guard let current = state.due else { return }
      guard current == due else {
        return setTimer(timer, after: max(0, current - network.now), node, member)
      }
      step(node) { raft, effects in raft.wake(timer, &effects) }
    }
    network.activity = outer
  }

  /// The state machine and the completions can propose entries, so this is not reentrant.
  private func applyCommitted(_ node: Int, _ member: Member) {
    guard !member.isApplying else { return }
    member.isApplying = true
    while members[node] === member, member.appliedIndex < member.node.lastApplied {
      if let snapshot = member.node.snapshot, snapshot.index > member.appliedIndex {
        member.appliedIndex = snapshot.index
        member.machine.restore(snapshot.state, at: snapshot.index)
        continue
      }
      member.appliedIndex += 1
      guard let entry = member.node.log[member.appliedIndex] else { continue }
      if case .payload(let payload) = entry.command {
        member.machine.apply(payload, at: member.appliedIndex)
      }
      if members[node] === member { complete(member.appliedIndex, term: entry.term, member) }
    }
    member.isApplying = false
    guard members[node] === member else { return }
    compactIfDue(node, member)
    let raft = member.node
    let state = [raft.leader, raft.currentTerm, isReadyLeader(node) ? 1 : 0]
    guard state != member.announced else { return }
    member.announced = state
    member.machine.leadershipChanged()
  }

  private func complete(_ index: Int, term: Int, _ member: Member) {
    for number in member.requests.filter({ $0.value.entry?.index == index }).keys.sorted() {
      guard let request = member.requests.removeValue(forKey: number) else { continue }
      request.done(request.entry?.term == term ? .applied(index: index) : .refused)
    }
  }

  private func compactIfDue(_ node: Int, _ member: Member) {
    let sizeBytes = max(logSizeBytesMin, member.node.snapshot?.state.count ?? 0)
    guard member.loggedSizeBytes > sizeBytes, member.appliedIndex > member.node.log.snapshotIndex
    else { return }
    let state = member.machine.snapshot()
    step(node) { raft, effects in raft.takeSnapshot(of: state, &effects) }
  }
}
