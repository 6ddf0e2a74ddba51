import EngineAPI
import Simulation

/// The volatile state of a range's leader during one term: its locks and its waiting requests.
///
/// A request stays in ``queue`` until its final reply, and is tried again after each change.
/// Every request is idempotent, because its sender repeats it until then.
final class RangeLeader {
  /// Only this many waiting requests learn at once that a lock has a new holder. The others learn
  /// it when they are repeated, so that the messages per commit do not grow with the queue.
  private static let notifiedCountMax = 8

  unowned let store: RangeCluster
  let replica: RangeReplica
  let range: ReplicatedRange
  let network: ClusterNetwork
  let node: Int
  let term: Int
  private(set) var isActive = true
  /// The voters as of the last Raft step.
  private(set) var voters = NodeSet()
  var holders: [LockHolder]
  /// The oldest transaction first.
  var queue: [RangeRequest] = []
  /// The highest timestamp that the range has assigned, promised or served.
  var bound: Tick
  /// The decisions that are being sent to their participants, and those that all have applied.
  var announcements: [Int: RangeCall] = [:]
  var finished: [Int] = []
  var maintenance: Maintenance?
  var isChangingMembers = false
  /// Whether it has waited out the timestamps of earlier leaders.
  private var hasWaited = false
  private var leaseEnd: Tick = 0
  /// The members that lack entries, as of the last Raft step.
  private(set) var lagging: [Int] = []
  private var isRetryScheduled = false

  init(_ replica: RangeReplica, term: Int, holders: [LockHolder]) {
    (self.replica, self.term, self.holders) = (replica, term, holders)
    (store, range, node) = (replica.store, replica.range, replica.node)
    (network, bound) = (replica.store.network, replica.state.bound)
  }

  var settings: RangeSettings { store.settings }
  var earliest: Tick { store.clock.earliest(on: node) }
  var latest: Tick { store.clock.latest(on: node) }
  /// No clock within ε has a `latest` beyond this.
  var readLimit: Tick { latest + 2 * settings.epsilon }
  var leaseTimeLeft: Tick { max(0, leaseEnd - network.now) }
  var isServing: Bool {
    isActive && hasWaited && network.now < leaseEnd && maintenance?.isSealed != true
  }

  func start() {
    // Reads are not logged, so assume that the previous leader served the highest possible one.
    if term > 1 { bound = max(bound, readLimit) }
    for (_, record) in replica.state.prepared.sorted(by: { $0.key < $1.key }) {
      holders.append(LockHolder(record, since: network.now))
    }
    // The ranges renew their leases at different times, so the leases also expire one by one.
    range.group.renewLease(at: node, nextAfter: 1 + network.random.below(settings.renewalInterval))
    // Waiting for `latest` to pass that read keeps new timestamps from running ahead of the clock.
    whenPast(term > 1 ? latest : 0) { [self] in
      commitWait(for: replica.state.lastCommit, takeOver)
    }
    for call in range.calls { call.resendSoon() }
  }

  private func takeOver() {
    hasWaited = true
    let unfinished = replica.state.decisions.filter { !$1.participants.isEmpty }
    for id in unfinished.keys.sorted() {
      if store.commits.contains(where: { $0.transaction == id && $0.isUnapplied }) {
        trace(.decide, of: id, isDone: true)
      }
      announce(id)
    }
    scheduleRetry()
  }

  func stop() {
    isActive = false
    for call in holders.compactMap(\.call) + announcements.values { call.cancel() }
    (holders, queue, announcements) = ([], [], [:])
  }

  func didStep() {
    let (hadLease, oldVoters) = (leaseTimeLeft > 0, voters)
    leaseEnd = range.group.leaseEnd(of: node) ?? 0
    if let raft = range.group[node] {
      voters = raft.membership.voters
      lagging = raft.membership.members.nodes.filter {
        raft.membership[$0]?.matchIndex != raft.log.lastIndex
      }
    }
    if !hadLease && leaseTimeLeft > 0 || maintenance != nil { scheduleRetry() }
    // A change of members ends the lease.
    if hadLease && leaseTimeLeft == 0 || !oldVoters.isEmpty && voters != oldVoters {
      after(0) { [self] in range.group.renewLease(at: node) }
    }
  }

  // MARK: - Time

  func after(_ delay: Tick, _ work: @escaping () -> Void) {
    network.after(delay, on: node) { [self] in if isActive { work() } }
  }

  /// Runs work once a timestamp is certainly in the past. The clock can jump in the meantime.
  func whenPast(_ timestamp: Tick, _ work: @escaping () -> Void) {
    guard earliest <= timestamp else { return work() }
    after(min(settings.tick, timestamp - earliest + Ticks.microsecond)) { [self] in
      whenPast(timestamp, work)
    }
  }

  func commitWait(for timestamp: Tick, _ work: @escaping () -> Void) {
    if settings.waitsAtCommit { whenPast(timestamp, work) } else { work() }
  }

  func assignTimestamp(atLeast least: Tick) -> Tick {
    bound = max(bound + 1, least)
    return bound
  }

  /// Promises that nothing more will commit at or before the returned timestamp.
  func promiseSafeTime(upTo earliest: Tick) -> Tick? {
    guard isServing else { return nil }
    var time = earliest
    for holder in holders { time = min(time, (holder.timestamp ?? .max) - 1) }
    bound = max(bound, time)
    return time
  }

  /// Runs with each heartbeat of the node.
  func tick() {
    if leaseTimeLeft < settings.lease / 4 || lagging.contains(where: { store.hears($0, at: node) })
    {
      range.group.renewLease(at: node)
    }
    guard !holders.isEmpty || !queue.isEmpty || maintenance != nil else { return }
    queue.removeAll { network.now - $0.arrival > 3 * settings.retryInterval }
    for holder in holders where network.now - holder.since > settings.retryInterval {
      if holder.stage == .prepared { askCoordinator(about: holder) }
      guard holder.stage == .active,
        !store.hears(holder.owner.gateway, at: node, within: settings.lease)
      else { continue }
      network.note("\(range.name): aborts T\(holder.id), whose gateway is silent", at: node)
      release(holder.id)
    }
    scheduleRetry()
  }

  // MARK: - Requests

  func receive(_ request: RangeRequest) {
    queue.removeAll { $0.call === request.call }
    guard !attempt(request), isActive else { return }
    queue.insert(request, at: queue.partitionPoint { !request.owner.isOlder(than: $0.owner) })
  }

  /// The retry is an event of its own, so that no request runs in the middle of another one.
  func scheduleRetry() {
    guard !isRetryScheduled else { return }
    isRetryScheduled = true
    after(0) { [self] in
      isRetryScheduled = false
      continueMaintenance()
      var done: Set<ObjectIdentifier> = []
      let waiting = queue
      for (position, request) in waiting.enumerated() {
        let isNearFront = position - done.count < Self.notifiedCountMax
        let outer = exchange(&network.activity, with: request.activity)
        if attempt(request, reportsChanges: isNearFront) { done.insert(ObjectIdentifier(request)) }
        network.activity = outer
      }
      if !done.isEmpty { queue.removeAll { done.contains(ObjectIdentifier($0)) } }
    }
  }

  /// - Returns: whether the request has its final reply.
  private func attempt(_ request: RangeRequest, reportsChanges: Bool = true) -> Bool {
    guard isServing, let reply = respond(to: request), isActive else { return false }
    guard case .waiting(let blocker) = reply else {
      request.reply(reply)
      return true
    }
    guard reportsChanges || request.reportedBlocker == nil else { return false }
    if exchange(&request.reportedBlocker, with: .some(blocker)) != .some(blocker) {
      request.reply(reply)
    }
    return false
  }

  /// - Returns: nil if the request waits for a step that is expected to be short.
  private func respond(to request: RangeRequest) -> RangeReply? {
    switch request.operation {
    case .snapshot(let timestamp, _): readSnapshot(request, at: timestamp)
    case .read, .lock: lockAndRead(request)
    case .validate: refusal(of: request) ?? .done(RangeResult())
    case .commit(let others): commit(request, with: others)
    case .prepare(let coordinator): prepare(request, for: coordinator)
    case .resolve(let timestamp): resolve(request.owner.id, at: timestamp)
    case .outcome: outcome(of: request.owner)
    }
  }

  private func readSnapshot(_ request: RangeRequest, at timestamp: Tick) -> RangeReply? {
    if let refusal = replica.refusal(of: request, at: timestamp) { return refusal }
    guard timestamp <= readLimit else {
      if !exchange(&request.hasTimer, with: true) {
        after(timestamp - readLimit + Ticks.microsecond) { [self] in scheduleRetry() }
      }
      return nil
    }
    bound = max(bound, timestamp)
    let isInDoubt = holders.contains {
      $0.timestamp ?? .max <= timestamp && $0.exclusive.overlaps(request.part.keys)
    }
    return isInDoubt ? .waiting(for: nil) : .done(replica.read(request, at: timestamp))
  }

  /// The entry takes effect in ``didApply(_:)``, or under the next leader, or never.
  func propose(_ command: RangeCommand) {
    if isActive { range.group.propose(command.encoded, at: node, timeout: 0) { _ in } }
  }
}
