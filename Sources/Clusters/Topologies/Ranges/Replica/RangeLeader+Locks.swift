import EngineAPI
import Simulation

/// One transaction's locks in one range.
final class LockHolder {
  enum Stage {
    /// Only in this stage can the transaction lose its locks.
    case active
    /// The stages of a participant.
    case preparing, prepared, resolving
    /// The stages of a coordinator: it collects votes, and then logs its decision and waits.
    case coordinating, deciding
  }

  let owner: TransactionOwner
  /// Distinguishes these locks from any that the transaction had and lost.
  let grant: Int
  let since: Tick
  var stage = Stage.active
  var shared = KeySpanSet()
  var exclusive = KeySpanSet()
  /// The lowest timestamp at which the transaction can commit, once it has one.
  var timestamp: Tick?
  /// A coordinator's request for votes, or a participant's request for the outcome.
  var call: RangeCall?
  /// Whether `\stop … when` applies to it.
  var triggersTrap = false

  var id: Int { owner.id }

  init(_ owner: TransactionOwner, grant: Int, since: Tick) {
    (self.owner, self.grant, self.since) = (owner, grant, since)
  }

  convenience init(_ record: PrepareRecord, since: Tick) {
    self.init(TransactionOwner(id: record.transaction), grant: 0, since: since)
    (stage, timestamp) = (.prepared, record.timestamp)
    (shared, exclusive) = (record.shared, record.exclusive)
  }

  func conflicts(with keys: KeySpanSet, isExclusive: Bool) -> Bool {
    exclusive.overlaps(keys) || isExclusive && shared.overlaps(keys)
  }

  func clipped(to span: KeySpan) -> LockHolder? {
    let part = LockHolder(owner, grant: grant, since: since)
    (part.shared, part.exclusive) = (shared.clipped(to: span), exclusive.clipped(to: span))
    return part.shared.isEmpty && part.exclusive.isEmpty ? nil : part
  }
}

/// Two-phase locking with wound-wait. A transaction waits only for an older one, or for one that
/// already has all of its locks, so there are no deadlocks.
extension RangeLeader {
  func holder(_ id: Int) -> LockHolder? { holders.first { $0.id == id } }

  func makeHolder(for owner: TransactionOwner) -> LockHolder {
    if let known = holder(owner.id) { return known }
    store.grantCount += 1
    holders.append(LockHolder(owner, grant: store.grantCount, since: network.now))
    return holders[holders.count - 1]
  }

  /// A refusal is final: no later copy of the request can succeed either.
  func refusal(of request: RangeRequest) -> RangeReply? {
    if let refusal = replica.refusal(of: request) { return refusal }
    let grant = holder(request.owner.id)?.grant
    return request.part.grants.allSatisfy { $0.id == grant } ? nil : .failed(.locksLost)
  }

  func lockAndRead(_ request: RangeRequest) -> RangeReply? {
    // Only a delayed copy can arrive after the transaction has begun to prepare.
    guard holder(request.owner.id)?.stage ?? .active == .active else { return nil }
    var result = RangeResult()
    if case .read(let isExclusive) = request.operation {
      if let obstacle = lock(request, isExclusive: isExclusive) { return obstacle }
      result = replica.read(request, at: .max)
    } else if let obstacle = lockWrites(request) {
      return obstacle
    }
    result.grant = holder(request.owner.id)?.grant ?? 0
    return .done(result)
  }

  /// - Returns: nil if the transaction has the locks.
  func lockWrites(_ request: RangeRequest) -> RangeReply? {
    trace(.lock, of: request.owner.id)
    if let obstacle = lock(request, isExclusive: true) { return obstacle }
    trace(.lock, of: request.owner.id, isDone: true)
    return nil
  }

  private func lock(_ request: RangeRequest, isExclusive: Bool) -> RangeReply? {
    if let refusal = refusal(of: request) { return refusal }
    let (owner, keys) = (request.owner, request.part.keys)
    if isDraining, holder(owner.id) == nil { return .waiting(for: nil) }
    var blocker: LockHolder?
    for other in holders
    where other.id != owner.id && other.conflicts(with: keys, isExclusive: isExclusive) {
      if other.stage == .active, owner.isOlder(than: other.owner) {
        wound(other, for: owner)
      } else if blocker?.stage != .active {
        blocker = other
      }
    }
    if let blocker { return .waiting(for: blocker.stage == .active ? blocker.id : nil) }
    let own = makeHolder(for: owner)
    if isExclusive { own.exclusive.formUnion(keys) } else { own.shared.formUnion(keys) }
    return nil
  }

  private func wound(_ victim: LockHolder, for older: TransactionOwner) {
    network.detail("\(range.name): T\(older.id) wounds the younger T\(victim.id)", at: node)
    remove(victim)
    network.send("Wound", from: node, to: victim.owner.gateway) { [store] in
      store.transactions[victim.id]?.wound()
    }
  }

  func assertLocks(of own: LockHolder, cover mutation: RangeMutation) {
    assert(
      mutation.writes.allSatisfy { own.exclusive.covers(KeySpan(key: $0.key)) },
      "3: a transaction has locked its writes")
    assert(
      holders.allSatisfy {
        $0 === own
          || !$0.conflicts(with: own.exclusive, isExclusive: true)
            && !$0.conflicts(with: own.shared, isExclusive: false)
      }, "3: no two transactions hold conflicting locks")
  }

  func remove(_ holder: LockHolder) {
    holder.call.take()?.cancel()
    holders.removeAll { $0 === holder }
    scheduleRetry()
  }

  /// Ends a transaction, unless it has begun to prepare or decide.
  func release(_ id: Int) {
    let own = holder(id)
    guard own?.stage ?? .active == .active else { return }
    queue.removeAll { $0.owner.id == id && $0.operation.isFromGateway }
    if let own { remove(own) }
  }
}
