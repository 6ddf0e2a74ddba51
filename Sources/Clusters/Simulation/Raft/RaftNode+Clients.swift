extension RaftNode {
  package mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    let before = monotonicState
    defer { assertInvariants(since: before) }
    handleClientRequest(request, from: nil, &effects)
  }

  /// Handles a client request (§8).
  /// - Parameter origin: the node that forwarded the request, or nil if this node received it.
  mutating func handleClientRequest(
    _ request: ClientRequest, from origin: Int?, _ effects: inout Changes
  ) {
    if case .read(let key) = request.command, options.reads == .local {
      return respond(request.number, via: origin, .value(newestValue(of: key)), &effects)
    }
    guard isLeader else { return forwardToLeader(request, from: origin, &effects) }
    guard !request.command.isRead else { return read(request, from: origin, &effects) }
    let reason =
      isLeaving
      ? "the leader has been removed from the cluster" : rejectionReason(of: request.command)
    if let reason {
      // A forwarded request may be a duplicate whose first copy still commits, so it is not
      // refused.
      if origin == nil { respond(request.number, via: nil, .refused(reason), &effects) }
      return
    }
    // Register the client first: a single-node cluster commits the entry during `append`.
    pendingWrites.append(
      PendingWrite(index: log.lastIndex + 1, request: request.number, origin: origin))
    append(request.command, forwardedAs: origin == nil ? 0 : request.number, &effects)
    if isLeader { sendNewEntries(&effects) }
  }

  private mutating func sendNewEntries(_ effects: inout Changes) {
    for node in membership.progress.indices where node != id {
      sendAppendEntries(to: node, evenIfEmpty: false, &effects)
    }
  }

  /// Forwards a request to the leader (thesis §6.2). A request that was already forwarded is
  /// dropped and not refused, because it may be a duplicate whose first copy still commits.
  private func forwardToLeader(
    _ request: ClientRequest, from origin: Int?, _ effects: inout Changes
  ) {
    guard origin == nil else { return }
    if let leader {
      send(.forward(request), to: leader, &effects)
    } else {
      effects.reply(.refused("there is no leader"), to: request.number)
    }
  }

  /// Responds to a client, through the node that forwarded its request if there is one.
  private func respond(
    _ request: Int, via origin: Int?, _ response: CommandResult, _ effects: inout Changes
  ) {
    if let origin {
      send(.forwardResponse(request, response), to: origin, &effects)
    } else {
      effects.reply(response, to: request)
    }
  }

  // Writes.

  private var acknowledgement: RaftOptions.Acknowledgement {
    options.defect == .acknowledgesEarly ? .leader : options.acknowledgement
  }

  /// Responds to the client whose command was just applied (§5.3).
  /// - Parameter response: nil for a duplicate, whose client already has a response.
  mutating func respondToApplied(_ response: CommandResult?, _ effects: inout Changes) {
    guard acknowledgement == .majority else { return }
    while let first = pendingWrites.first, first.index <= lastApplied {
      pendingWrites.removeFirst()
      if first.index == lastApplied, let response {
        self.respond(first.request, via: first.origin, response, &effects)
      }
    }
  }

  /// Acknowledges writes under the replication modes that do not wait for a majority.
  mutating func acknowledge(_ effects: inout Changes) {
    let index: Int
    switch acknowledgement {
    case .majority: return
    case .leader: index = log.lastIndex
    case .followers(let count):
      index = matched(by: count, of: membership.members.nodes.filter(membership.isVoter))
    case .all: index = matched(by: .max, of: membership.members.nodes)
    }
    while let first = pendingWrites.first, first.index <= index {
      pendingWrites.removeFirst()
      respond(first.request, via: first.origin, .done, &effects)
    }
  }

  /// The highest index that `count` followers among `nodes` store, or all of them if there are
  /// fewer.
  private func matched(by count: Int, of nodes: [Int]) -> Int {
    let matches = nodes.compactMap { $0 == id ? nil : membership[$0]?.matchIndex }.sorted(by: >)
    let neededCount = min(count, matches.count)
    return neededCount > 0 ? matches[neededCount - 1] : log.lastIndex
  }

  // Reads.

  /// The local value of a key, including uncommitted entries.
  private func newestValue(of key: Int) -> Int? {
    var newest = registers
    for entry in log.entries(from: lastApplied + 1, countMax: .max / 2)
    where entry.command.key == key {
      _ = newest.apply(entry.command)
    }
    return newest[key]
  }

  /// Serves a read under a lease (thesis §6.4.1), or after a heartbeat round (thesis §6.4).
  private mutating func read(_ request: ClientRequest, from origin: Int?, _ effects: inout Changes)
  {
    let skipsHeartbeatRound =
      options.defect == .readsUnconfirmed
      || (hasLease && effects.now < leaseEnd && hasCommittedInCurrentTerm)
    guard !skipsHeartbeatRound else {
      return respond(request.number, via: origin, registers.apply(request.command), &effects)
    }
    pendingReads.append(PendingRead(request: request, origin: origin, round: round + 1))
    broadcastHeartbeat(&effects)
  }

  /// A new leader's commit index may be stale until it commits an entry from its own term (§8).
  private var hasCommittedInCurrentTerm: Bool { log.term(at: commitIndex) == currentTerm }

  /// Serves the reads whose heartbeat round a majority has confirmed (§8). Each result includes
  /// every entry that was committed when the read arrived.
  mutating func serveConfirmedReads(_ effects: inout Changes) {
    guard isLeader, !roundStarts.isEmpty || !pendingReads.isEmpty else { return }
    let confirmed = membership.committed(\.round)
    while let first = roundStarts.first, first.round <= confirmed {
      roundStarts.removeFirst()
      // The lease is shortened to tolerate 10% clock drift (thesis §6.4.1).
      leaseEnd = first.start + options.electionTimeout.lowerBound / 10 * 9
    }
    guard hasCommittedInCurrentTerm else { return }
    while let first = pendingReads.first, first.round <= confirmed {
      pendingReads.removeFirst()
      respond(
        first.request.number, via: first.origin, registers.apply(first.request.command), &effects)
    }
  }
}
