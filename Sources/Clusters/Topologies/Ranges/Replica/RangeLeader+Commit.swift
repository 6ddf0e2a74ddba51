import EngineAPI
import Simulation

/// Two-phase commit. Each step is an entry in a range's log, so a new leader can continue it.
///
///     gateway      Lock ─► Commit ─┐                                    ┌─► acknowledged
///     coordinator                  └─► Prepare ─┐      ┌─► decide, wait ┴─► Apply ─┐
///     participant                               └ vote ┘                           └ resolve
extension RangeLeader {
  // MARK: - Coordinator

  func commit(_ request: RangeRequest, with others: [TransactionPart]) -> RangeReply? {
    let id = request.owner.id
    if let stage = holder(id)?.stage, stage != .active {
      // The gateway must outwait a slow participant, to learn that the transaction has aborted.
      return stage == .coordinating && request.isRepeated ? .waiting(for: nil) : nil
    }
    if let decision = replica.state.decisions[id] {
      return decision.timestamp.map { .done(RangeResult(timestamp: $0)) } ?? .failed(.aborted)
    }
    if let obstacle = lockWrites(request) { return obstacle }
    let (own, mutation) = (makeHolder(for: request.owner), request.part.mutation)
    own.stage = .coordinating
    own.triggersTrap = !request.part.isBookkeeping || !others.isEmpty
    let call = RangeCall(.prepare(coordinator: range.id), for: own.owner, from: node, store)
    own.call = call
    call.send(others) { [self] result in
      guard case .success(let votes) = result else {
        decide(own, at: nil)
        // A participant that misses this message asks for the outcome.
        return store.notifyLeaders(of: others, "Abort", from: node) { _ = $0.resolve(id, at: nil) }
      }
      guard !crashes(when: .prepared, own) else { return }
      assertLocks(of: own, cover: mutation)
      assert(
        votes.allSatisfy { $0.range.mayHavePrepared(id) }, "7: a commit needs every vote")
      let least = votes.reduce(latest) { max($0, $1.result.timestamp ?? 0) }
      decide(own, at: assignTimestamp(atLeast: least), mutation, votes.map(\.range.id))
    }
    return nil
  }

  private func decide(
    _ own: LockHolder, at timestamp: Tick?, _ mutation: RangeMutation = RangeMutation(),
    _ participants: [Int] = []
  ) {
    (own.stage, own.timestamp) = (.deciding, timestamp)
    trace(.decide, of: own.id)
    if let timestamp, settings.waitsAtCommit {
      trace(.wait, of: own.id)
      whenPast(timestamp) { [self] in trace(.wait, of: own.id, isDone: true) }
    }
    let done = exchange(&finished, with: [])
    propose(
      .decide(own.id, timestamp: timestamp, mutation, participants: participants, finished: done))
  }

  private func didDecide(_ own: LockHolder) {
    trace(.decide, of: own.id, isDone: true)
    guard let timestamp = own.timestamp else { return remove(own) }
    store.didCommit(own.id, at: timestamp, by: self)
    guard !crashes(when: .decided, own) else { return }
    commitWait(for: timestamp) { [self] in
      remove(own)
      announce(own.id)
    }
  }

  /// Sends a commit to its participants, until all have applied it.
  func announce(_ id: Int) {
    guard let decision = replica.state.decisions[id], !decision.participants.isEmpty else { return }
    let call = RangeCall(
      .resolve(decision.timestamp), for: TransactionOwner(id: id), from: node, store)
    announcements[id] = call
    call.send(toRanges: decision.participants) { [self] _ in
      announcements[id] = nil
      finished.append(id)
    }
  }

  /// A transaction that this leader neither coordinates nor finds in its log can never commit.
  func outcome(of owner: TransactionOwner) -> RangeReply? {
    guard holder(owner.id)?.stage ?? .active == .active else { return nil }
    if let decision = replica.state.decisions[owner.id] {
      return .done(RangeResult(timestamp: decision.timestamp))
    }
    network.note("\(range.name): finds no decision for T\(owner.id), and aborts it", at: node)
    decide(makeHolder(for: owner), at: nil)
    return nil
  }

  private func crashes(when phase: CommitTrap.Phase, _ own: LockHolder) -> Bool {
    guard own.triggersTrap, store.trap == CommitTrap(node: node, phase: phase) else { return false }
    store.trap = nil
    store.cluster.attempt(on: node) { () throws(EngineError) in try store.cluster.apply(.stop(node))
    }
    return true
  }

  // MARK: - Participant

  func prepare(_ request: RangeRequest, for coordinator: Int) -> RangeReply? {
    if let record = replica.state.prepared[request.owner.id] {
      return record.coordinator == coordinator
        ? .done(RangeResult(timestamp: record.timestamp)) : .failed(.aborted)
    }
    if let refusal = refusal(of: request) { return refusal }
    guard let own = holder(request.owner.id) else { return .failed(.locksLost) }
    guard own.stage == .active else { return nil }
    assertLocks(of: own, cover: request.part.mutation)
    let timestamp = assignTimestamp(atLeast: earliest)
    (own.stage, own.timestamp) = (.preparing, timestamp)
    trace(.prepare, of: own.id)
    propose(
      .prepare(
        PrepareRecord(
          transaction: own.id, coordinator: coordinator, timestamp: timestamp, shared: own.shared,
          exclusive: own.exclusive, mutation: request.part.mutation)))
    return nil
  }

  func resolve(_ id: Int, at timestamp: Tick?) -> RangeReply? {
    guard let own = holder(id), own.stage != .active else {
      release(id)
      return .done(RangeResult())
    }
    guard own.stage == .prepared else { return nil }
    assert(agreesWithCoordinator(id, timestamp), "7: a participant follows the decision")
    own.stage = .resolving
    bound = max(bound, timestamp ?? 0)
    trace(.apply, of: id)
    propose(.resolve(id, timestamp: timestamp))
    return nil
  }

  private func agreesWithCoordinator(_ id: Int, _ timestamp: Tick?) -> Bool {
    let coordinator = replica.state.prepared[id].flatMap { store.directory[$0.coordinator] }
    return coordinator?.newestState?.decisions[id].map { $0.timestamp == timestamp } ?? true
  }

  func askCoordinator(about own: LockHolder) {
    guard own.call == nil, let record = replica.state.prepared[own.id] else { return }
    let call = RangeCall(.outcome, for: own.owner, from: node, store)
    own.call = call
    call.send(toRanges: [record.coordinator]) { [self] result in
      // A range is removed only after all participants have applied its commits.
      guard case .success(let replies) = result else { return }
      _ = resolve(own.id, at: replies.first?.result.timestamp)
    }
  }

  // MARK: - Applied entries

  func didApply(_ command: RangeCommand) {
    switch command {
    case .prepare(let record):
      holder(record.transaction)?.stage = .prepared
      trace(.prepare, of: record.transaction, isDone: true)
    case .decide(let id, _, _, _, _):
      if let own = holder(id) { didDecide(own) }
    case .resolve(let id, _):
      trace(.apply, of: id, isDone: true)
      if let own = holder(id) { remove(own) }
    case .split:
      holders = holders.compactMap { $0.clipped(to: replica.state.span) }
      maintenance = nil
    }
    if replica.state.isDropped || store.balancer.isOversized(self) { store.balancer.wake() }
    scheduleRetry()
  }
}
