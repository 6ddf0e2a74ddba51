extension RaftNode {
  // The leader's part.

  /// Appends a command to the leader's own log.
  /// - Returns: its index.
  @discardableResult
  mutating func append(
    _ command: Command, handedOnAs request: Int = 0, _ effects: inout Changes
  ) -> Int {
    let entry = Entry(term: term, command: command, request: request)
    log.append(entry)
    switch command {
    case .change, .endChange: changeIndex = log.lastIndex
    default: break
    }
    effects.write(.entries(from: log.lastIndex, [entry]))
    _ = membership.progress[id]?.accept(log.lastIndex)
    commitWhatIsCommitted(&effects)
    return log.lastIndex
  }

  mutating func sendToAll(_ effects: inout Changes) {
    for node in membership.progress.indices where node != id {
      sendEntries(to: node, evenIfNone: true, &effects)
    }
  }

  /// Sends a follower what it may lack.
  /// - Returns: whether something was sent.
  @discardableResult
  mutating func sendEntries(to node: Int, evenIfNone: Bool, _ effects: inout Changes) -> Bool {
    guard let progress = membership[node], !progress.isWaiting else { return false }
    let previous = progress.next - 1
    guard let previousTerm = log.term(at: previous) else {
      return sendSnapshot(to: node, &effects)
    }
    let entries = log.entries(from: progress.next, countMax: options.entryCountPerMessageMax)
    guard !entries.isEmpty || evenIfNone else { return false }
    let content = RaftMessage.Content.append(
      previousIndex: previous, previousTerm: previousTerm, entries: entries, commit: commitIndex)
    effects.send(
      RaftMessage(term: term, content: content), to: node, after: options.shippingDelay)
    membership.progress[node]?.sentCommit = commitIndex
    if progress.state == .replicate {
      membership.progress[node]?.next += entries.count
    } else if !entries.isEmpty {
      membership.progress[node]?.isWaiting = true
    }
    return true
  }

  private mutating func sendSnapshot(to node: Int, _ effects: inout Changes) -> Bool {
    guard let snapshot, membership[node]?.isActive == true else { return false }
    send(.snapshot(snapshot), to: node, &effects)
    membership.progress[node]?.next = snapshot.index + 1
    membership.progress[node]?.isWaiting = true
    return true
  }

  /// Starts a round of heartbeats.
  mutating func beat(_ effects: inout Changes) {
    round += 1
    roundStarts.append((round, effects.now))
    for node in membership.progress.indices where node != id {
      guard let progress = membership.progress[node] else { continue }
      send(.heartbeat(commit: min(progress.match, commitIndex), round: round), to: node, &effects)
    }
    membership.progress[id]?.round = round
    finishReads(&effects)
  }

  /// A follower has answered.
  mutating func note(
    _ answer: RaftMessage.Content, of sender: Int, _ effects: inout Changes
  ) {
    guard membership[sender] != nil else { return }
    membership.progress[sender]?.isActive = true
    switch answer {
    case .accepted(let index): noteAccepted(index, of: sender, &effects)
    case .rejected(let index, let hintIndex, let hintTerm):
      let hint =
        options.givesHints ? log.lastIndex(upTo: hintIndex, withTermAtMost: hintTerm) : index - 1
      if membership.progress[sender]?.reject(index, hint: hint) == true {
        sendEntries(to: sender, evenIfNone: true, &effects)
      }
    case .heartbeatAnswer(let answered):
      membership.progress[sender]?.isWaiting = false
      if let known = membership[sender], known.match < log.lastIndex || known.state == .probe {
        sendEntries(to: sender, evenIfNone: true, &effects)
      }
      if let known = membership[sender], answered > known.round {
        membership.progress[sender]?.round = answered
        finishReads(&effects)
      }
    default: break
    }
  }

  private mutating func noteAccepted(_ index: Int, of sender: Int, _ effects: inout Changes) {
    guard var progress = membership[sender] else { return }
    let isNews = progress.accept(index)
    guard isNews || (progress.match == index && progress.state == .probe) else { return }
    if progress.state == .probe, progress.match + 1 >= log.firstIndex {
      (progress.state, progress.isWaiting) = (.replicate, false)
      progress.next = max(progress.match + 1, progress.next)
    }
    membership.progress[sender] = progress
    let hasCommitted = commitWhatIsCommitted(&effects)
    guard isLeader else { return }
    if options.announcesCommits {
      if hasCommitted {
        sendToAll(&effects)
      } else if let known = membership[sender], commitIndex > known.sentCommit,
        known.sentCommit < known.next - 1
      {
        sendEntries(to: sender, evenIfNone: true, &effects)
      }
    }
    while sendEntries(to: sender, evenIfNone: false, &effects) {}
  }

  /// Takes for committed what a majority has, if the last of it is of this term: an entry of an
  /// earlier one may still be replaced, though a majority has it.
  @discardableResult
  private mutating func commitWhatIsCommitted(_ effects: inout Changes) -> Bool {
    let index = membership.committed(\.match)
    defer { acknowledge(&effects) }
    guard index > commitIndex,
      log.term(at: index) == term || options.defect == .countsOldTerms
    else { return false }
    commitUpTo(index, &effects)
    return true
  }

  // The follower's part.

  mutating func append(
    _ entries: [Entry], behind previous: Int, _ previousTerm: Int, commit: Int,
    _ effects: inout Changes
  ) {
    guard let leader else { return }
    guard previous >= commitIndex else {
      // What is committed is the same everywhere; what comes behind it may be new.
      let known = commitIndex - previous
      guard entries.count > known, let term = log.term(at: commitIndex) else {
        return send(.accepted(index: commitIndex), to: leader, &effects)
      }
      return append(
        Array(entries[known...]), behind: commitIndex, term, commit: commit, &effects)
    }
    guard log.term(at: previous) == previousTerm else {
      let hint = log.lastIndex(upTo: previous, withTermAtMost: previousTerm)
      return send(
        .rejected(index: previous, hintIndex: hint, hintTerm: log.term(at: hint) ?? 0),
        to: leader, &effects)
    }
    // What is there already stays: the message may be an old one.
    var index = previous + 1
    var known = 0
    while known < entries.count, log.term(at: index) == entries[known].term {
      index += 1
      known += 1
    }
    if known < entries.count {
      let new = entries[known...]
      log.replace(from: index, with: new)
      effects.write(.entries(from: index, Array(new)))
    }
    let last = previous + entries.count
    commitUpTo(min(commit, last), &effects)
    send(.accepted(index: last), to: leader, &effects)
  }

  // Both.

  /// Applies everything up to an index.
  mutating func commitUpTo(_ index: Int, _ effects: inout Changes) {
    guard index > commitIndex else { return }
    if appliedIndex - log.snapshotIndex >= options.entryCountPerSnapshot { compact(&effects) }
    commitIndex = index
    while appliedIndex < commitIndex, let entry = log[appliedIndex + 1] {
      appliedIndex += 1
      let answer =
        entry.request == 0
        ? registers.apply(entry.command)
        : registers.apply(entry.command, handedOnAs: entry.request)
      if isLeader { answerApplied(answer, &effects) }
      switch entry.command {
      // One that was handed on twice happens once.
      case .change(let change) where answer != nil: apply(change, &effects)
      case .endChange: endChange(&effects)
      default: break
      }
    }
    finishReads(&effects)
  }

  /// Why a command about membership can't be taken now; nil if it can.
  func refusal(of command: Command) -> String? {
    let isBusy = changeIndex > appliedIndex
    switch command {
    case .endChange where !membership.isJoint: return "there is no change to end"
    case .endChange where !isBusy: return nil
    case .change(let change) where !isBusy && !membership.isJoint:
      do throws(Membership.Refusal) {
        _ = try membership(behind: change)
        return nil
      } catch { return error.reason }
    case .change, .endChange: return "another change is on its way"
    default: return nil
    }
  }

  private func membership(behind change: MembershipChange) throws(Membership.Refusal) -> Membership
  {
    let (steps, next) = (change.steps, log.lastIndex + 1)
    guard !steps.isEmpty else { throw Membership.Refusal("nothing is to change") }
    return steps.count > 1 || change.waitsForEnd
      ? try membership.joint(with: steps, next: next, endsByItself: !change.waitsForEnd)
      : try membership.changed(by: steps, next: next)
  }

  private mutating func apply(_ change: MembershipChange, _ effects: inout Changes) {
    do throws(Membership.Refusal) {
      takePart(with: try membership(behind: change), &effects)
      if isLeader, membership.endsByItself { append(.endChange, &effects) }
    } catch { effects.tell("can't change who takes part: \(error.reason)") }
  }

  private mutating func endChange(_ effects: inout Changes) {
    // One that was ended by an earlier leader, too, is over.
    if let ended = try? membership.ended() { takePart(with: ended, &effects) }
  }

  /// Another set of nodes takes part from here on.
  private mutating func takePart(with new: Membership, _ effects: inout Changes) {
    let old = membership
    membership = new
    effects.tell("takes part with \(membership)")
    guard isLeader else { return }
    // Others elect now than those that have promised not to.
    (leaseEnd, roundStarts) = (.min, [])
    sendToAll(&effects)
    // Those that are out hear of it, too. Otherwise they would miss a leader.
    for node in old.everybody.nodes where node != id && !new.everybody.contains(node) {
      let previous = old[node]?.match ?? 0
      guard let previousTerm = log.term(at: previous) else { continue }
      let entries = log.entries(
        from: previous + 1,
        countMax: min(max(0, commitIndex - previous), options.entryCountPerMessageMax))
      send(
        .append(
          previousIndex: previous, previousTerm: previousTerm, entries: entries,
          commit: commitIndex), to: node, &effects)
    }
  }

  // Snapshots.

  /// Puts a snapshot in the place of what has been applied.
  mutating func compact(_ effects: inout Changes) {
    guard let term = log.term(at: appliedIndex) else { return }
    // How far the leader knows others to be is of no use to anybody else.
    var membership = membership
    for node in membership.progress.indices {
      guard let known = membership.progress[node] else { continue }
      membership.progress[node] = Progress(next: 1, isLearner: known.isLearner)
    }
    snapshot = RaftSnapshot(
      index: appliedIndex, term: term, membership: membership, registers: registers)
    log.compact(to: appliedIndex)
    rewriteLog(&effects)
  }

  private func rewriteLog(_ effects: inout Changes) {
    var records: [RaftRecord] = [.ballot(term: term, vote: vote)]
    if let snapshot { records.append(.snapshot(snapshot)) }
    if !log.entries.isEmpty { records.append(.entries(from: log.firstIndex, log.entries)) }
    effects.rewriteLog(records)
  }

  mutating func install(_ new: RaftSnapshot, from sender: Int, _ effects: inout Changes) {
    guard new.index > commitIndex else {
      return send(.accepted(index: commitIndex), to: sender, &effects)
    }
    guard log.term(at: new.index) != new.term else {
      commitUpTo(new.index, &effects)
      return send(.accepted(index: commitIndex), to: sender, &effects)
    }
    restore(new)
    rewriteLog(&effects)
    effects.tell("takes over a snapshot up to \(new.index)")
    send(.accepted(index: log.lastIndex), to: sender, &effects)
  }
}
