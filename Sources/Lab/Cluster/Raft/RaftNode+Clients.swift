extension RaftNode {
  mutating func take(_ request: Request, _ effects: inout Changes) {
    take(request, from: nil, &effects)
  }

  /// - Parameter origin: the node that the client asked; nil for this one.
  mutating func take(_ request: Request, from origin: Int?, _ effects: inout Changes) {
    if case .read(let key) = request.command, options.reads == .local {
      return answer(request.number, of: origin, .value(newestValue(of: key)), &effects)
    }
    guard isLeader else { return handOn(request, from: origin, &effects) }
    guard !request.command.isRead else { return read(request, from: origin, &effects) }
    let reason =
      isLeaving ? "this leader takes part no longer" : refusal(of: request.command)
    if let reason {
      // One that was handed on may have come before, too, and happen yet.
      if origin == nil { answer(request.number, of: nil, .refused(reason), &effects) }
      return
    }
    // A command that is committed at once, as in a cluster of one, is answered by then.
    waiting.append(Waiting(index: log.lastIndex + 1, request: request.number, origin: origin))
    append(request.command, handedOnAs: origin == nil ? 0 : request.number, &effects)
    if isLeader { sendNewEntries(&effects) }
  }

  private mutating func sendNewEntries(_ effects: inout Changes) {
    for node in membership.progress.indices where node != id {
      sendEntries(to: node, evenIfNone: false, &effects)
    }
  }

  /// What was handed on to a node that leads no longer stays without an answer: it may have come
  /// before, too, and happen yet.
  private func handOn(_ request: Request, from origin: Int?, _ effects: inout Changes) {
    guard origin == nil else { return }
    if let leader {
      send(.forward(request), to: leader, &effects)
    } else {
      effects.reply(.refused("there is no leader"), to: request.number)
    }
  }

  private func answer(
    _ request: Int, of origin: Int?, _ answer: Answer, _ effects: inout Changes
  ) {
    if let origin {
      send(.answer(request, answer), to: origin, &effects)
    } else {
      effects.reply(answer, to: request)
    }
  }

  // Writes.

  private var acknowledgement: RaftOptions.Acknowledgement {
    options.defect == .acknowledgesEarly ? .leader : options.acknowledgement
  }

  /// Answers the client whose command has just been applied.
  /// - Parameter answer: nil if it had happened before: then it has been answered.
  mutating func answerApplied(_ answer: Answer?, _ effects: inout Changes) {
    guard acknowledgement == .majority else { return }
    while let first = waiting.first, first.index <= appliedIndex {
      waiting.removeFirst()
      if first.index == appliedIndex, let answer {
        self.answer(first.request, of: first.origin, answer, &effects)
      }
    }
  }

  /// Answers clients whose writes are where the setting wants them, if that is not a majority.
  mutating func acknowledge(_ effects: inout Changes) {
    let index: Int
    switch acknowledgement {
    case .majority: return
    case .leader: index = log.lastIndex
    case .followers(let count):
      index = matched(by: count, of: membership.everybody.nodes.filter(membership.isVoter))
    case .everybody: index = matched(by: .max, of: membership.everybody.nodes)
    }
    while let first = waiting.first, first.index <= index {
      waiting.removeFirst()
      answer(first.request, of: first.origin, .done, &effects)
    }
  }

  /// Up to where so many of some nodes have the log besides the leader, or all of them.
  private func matched(by count: Int, of nodes: [Int]) -> Int {
    let matches = nodes.compactMap { $0 == id ? nil : membership[$0]?.match }.sorted(by: >)
    let neededCount = min(count, matches.count)
    return neededCount > 0 ? matches[neededCount - 1] : log.lastIndex
  }

  // Reads.

  /// What a key holds here, entries included that are not committed.
  private func newestValue(of key: Int) -> Int? {
    var newest = registers
    for entry in log.entries(from: appliedIndex + 1, countMax: .max / 2)
    where entry.command.key == key {
      _ = newest.apply(entry.command)
    }
    return newest[key]
  }

  private mutating func read(_ request: Request, from origin: Int?, _ effects: inout Changes) {
    let isCertain =
      options.defect == .readsUnconfirmed
      || (hasLease && effects.now < leaseEnd && knowsCommits)
    guard !isCertain else {
      return answer(request.number, of: origin, registers.apply(request.command), &effects)
    }
    pendingReads.append(PendingRead(request: request, origin: origin, round: round + 1))
    beat(&effects)
  }

  /// Whether an entry of its own term tells this leader what is committed.
  private var knowsCommits: Bool { log.term(at: commitIndex) == term }

  /// Answers reads for which a majority has confirmed that this is the leader. What it answers then
  /// is at least as new as what was committed when it was asked.
  mutating func finishReads(_ effects: inout Changes) {
    guard isLeader, !roundStarts.isEmpty || !pendingReads.isEmpty else { return }
    let confirmed = membership.committed(\.round)
    while let first = roundStarts.first, first.round <= confirmed {
      roundStarts.removeFirst()
      // Clocks that differ by a tenth in speed do no harm.
      leaseEnd = first.start + options.electionTimeout.lowerBound / 10 * 9
    }
    guard knowsCommits else { return }
    while let first = pendingReads.first, first.round <= confirmed {
      pendingReads.removeFirst()
      answer(
        first.request.number, of: first.origin, registers.apply(first.request.command), &effects)
    }
  }
}
