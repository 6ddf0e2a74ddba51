/// Tracks the holders and wait queues of table locks and advisory locks.
///
///     target t1    holders  1: AccessShareLock   2: RowExclusiveLock
///                  queue    3: AccessExclusiveLock ← 4: AccessShareLock
///
/// An owner is a session, identified by its number, and never conflicts with its own locks. A
/// request that cannot be granted joins the wait queue until a release unblocks it.
///
/// Invariants:
/// 1. Different owners never hold conflicting modes on the same target.
/// 2. Every queued request conflicts with a holder or with a request ahead of it.
/// 3. An owner waits in at most one queue.
/// 4. The fast path is used only while the main lock table is empty.
///
/// **Source:** PostgreSQL 15, `src/backend/storage/lmgr/README`, also for the fast path.
final class LockManager {
  /// A lock granted to a session.
  struct Holder: Equatable, Sendable {
    var owner: Int
    var mode: LockMode
    /// The number of acquisitions. An advisory lock must be released once for each.
    var count = 1
    /// The (sub)transaction that acquired the lock; 0 for a session-level lock.
    var subtransaction: TransactionID
    /// Whether the lock was granted to a waiting owner that has not resumed yet.
    var isUnclaimed = false

    var isSessionLevel: Bool { subtransaction == TransactionManager.none }
  }

  /// A lock request in a wait queue.
  struct Request: Equatable, Sendable {
    var owner: Int
    var mode: LockMode
    var subtransaction: TransactionID
  }

  /// The holders and the wait queue of one lock target.
  struct State: Equatable, Sendable {
    var holders: [Holder] = []
    var queue: [Request] = []

    /// The other owners that hold the target in a conflicting mode.
    func blockers(of mode: LockMode, owner: Int) -> [Int] {
      var found: [Int] = []
      for holder in holders
      where holder.owner != owner && holder.mode.conflicts(with: mode)
        && !found.contains(holder.owner)
      {
        found.append(holder.owner)
      }
      return found
    }
  }

  /// The fast path's capacity. Further locks go into the main lock table.
  static let fastPathCountMax = 32

  private var table: [LockTarget: State] = [:]
  /// Weak locks (up to RowExclusiveLock), oldest first, which never conflict with each other. Any
  /// stronger request or lock lookup first moves them into the main table.
  private var fastPath: [(target: LockTarget, holder: Holder)] = []
  /// The targets that each owner has locked, in acquisition order.
  private var targets: [Int: [LockTarget]] = [:]
  /// The target that each blocked owner is waiting for.
  private(set) var waiting: [Int: LockTarget] = [:]

  var states: [LockTarget: State] {
    flushFastPath()
    return table
  }

  /// The number of locked objects, without those on the fast path.
  var targetCount: Int { table.count }

  /// Acquires a lock if it can be granted immediately.
  /// - Parameter subtransaction: the acquiring (sub)transaction; 0 for a session-level lock.
  /// - Returns: whether the owner now holds the lock.
  func acquire(_ target: LockTarget, _ mode: LockMode, owner: Int, subtransaction: TransactionID)
    -> Bool
  {
    if mode <= .rowExclusive, table.isEmpty, fastPath.count < Self.fastPathCountMax {
      acquireOnFastPath(target, Holder(owner: owner, mode: mode, subtransaction: subtransaction))
      return true
    }
    flushFastPath()
    let result = Self.acquire(
      mode, owner: owner, subtransaction: subtransaction, in: &table[target, default: State()])
    if result == .granted { addTarget(target, of: owner) }
    return result != .refused
  }

  /// Whether an owner holds a lock that is at least as strong as `mode`.
  func isHeld(_ target: LockTarget, _ mode: LockMode, by owner: Int) -> Bool {
    let holders = table[target]?.holders ?? fastPath.filter { $0.target == target }.map(\.holder)
    return holders.contains { $0.owner == owner && $0.mode >= mode }
  }

  private func acquireOnFastPath(_ target: LockTarget, _ new: Holder) {
    let index = fastPath.firstIndex {
      $0.target == target && $0.holder.owner == new.owner && $0.holder.mode == new.mode
        && $0.holder.isSessionLevel == new.isSessionLevel
    }
    if let index { fastPath[index].holder.count += 1 } else { fastPath.append((target, new)) }
  }

  private func flushFastPath() {
    guard !fastPath.isEmpty else { return }
    for (target, holder) in fastPath {
      table[target, default: State()].holders.append(holder)
      addTarget(target, of: holder.owner)
    }
    fastPath = []
  }

  private enum AcquireResult { case granted, held, refused }

  private static func acquire(
    _ mode: LockMode, owner: Int, subtransaction: TransactionID, in state: inout State
  )
    -> AcquireResult
  {
    if let index = state.holders.firstIndex(where: {
      $0.owner == owner && $0.mode == mode
        && $0.isSessionLevel == (subtransaction == TransactionManager.none)
    }) {
      if !state.holders[index].isUnclaimed { state.holders[index].count += 1 }
      state.holders[index].isUnclaimed = false
      return .held
    }
    guard state.blockers(of: mode, owner: owner).isEmpty,
      state.queue.isEmpty
        || !state.queue[..<queuePosition(in: state, owner)].contains(where: {
          $0.mode.conflicts(with: mode)
        }
        )
    else { return .refused }
    state.holders.append(Holder(owner: owner, mode: mode, subtransaction: subtransaction))
    return .granted
  }

  /// The queue position for a new request: ahead of any waiter that the owner already blocks, so
  /// that a lock upgrade does not wait for those waiters.
  private static func queuePosition(in state: State, _ owner: Int) -> Int {
    let held = state.holders.filter { $0.owner == owner }.map(\.mode)
    guard !held.isEmpty else { return state.queue.count }
    return state.queue.firstIndex { request in
      held.contains { $0.conflicts(with: request.mode) }
    } ?? state.queue.count
  }

  /// Adds a request to the target's wait queue.
  func enqueue(_ target: LockTarget, _ mode: LockMode, owner: Int, subtransaction: TransactionID) {
    precondition(waiting[owner] == nil, "a session waits in at most one queue")
    flushFastPath()
    var state = table[target] ?? State()
    state.queue.insert(
      Request(owner: owner, mode: mode, subtransaction: subtransaction),
      at: Self.queuePosition(in: state, owner))
    table[target] = state
    waiting[owner] = target
  }

  /// Withdraws the owner's request, even if it has just been granted.
  func withdraw(owner: Int) {
    guard let target = waiting.removeValue(forKey: owner) else {
      return releaseAll(owner: owner) { _, holder in holder.isUnclaimed }
    }
    table[target]?.queue.removeAll { $0.owner == owner }
    grant(target)
  }

  /// Moves a request ahead of another in the same wait queue, to resolve a soft deadlock.
  func move(_ owner: Int, aheadOf other: Int, in target: LockTarget) {
    guard var line = table[target]?.queue,
      let from = line.firstIndex(where: { $0.owner == owner })
    else { return }
    let request = line.remove(at: from)
    guard let to = line.firstIndex(where: { $0.owner == other }) else { return }
    line.insert(request, at: to)
    table[target]?.queue = line
  }

  /// Restores an earlier order of a wait queue.
  func restoreQueueOrder(_ target: LockTarget, _ owners: [Int]) {
    guard let line = table[target]?.queue else { return }
    table[target]?.queue = owners.compactMap { owner in line.first { $0.owner == owner } }
  }

  /// Releases one acquisition of a lock.
  /// - Returns: whether the lock was held.
  func release(_ target: LockTarget, _ mode: LockMode, owner: Int, isSessionLevel: Bool) -> Bool {
    flushFastPath()
    guard
      let index = table[target]?.holders.firstIndex(where: {
        $0.owner == owner && $0.mode == mode && $0.isSessionLevel == isSessionLevel
      })
    else { return false }
    table[target]?.holders[index].count -= 1
    if table[target]?.holders[index].count == 0 {
      table[target]?.holders.remove(at: index)
      removeTarget(target, of: owner)
      grant(target)
    }
    return true
  }

  /// Releases those of the owner's locks that satisfy a predicate.
  func releaseAll(owner: Int, where isReleased: (LockTarget, Holder) -> Bool) {
    fastPath.removeAll { $0.holder.owner == owner && isReleased($0.target, $0.holder) }
    guard !table.isEmpty, let held = targets.removeValue(forKey: owner) else { return }
    var kept: [LockTarget] = []
    for target in held {
      guard let index = table.index(forKey: target) else { continue }
      let count = table.values[index].holders.count
      table.values[index].holders.removeAll { $0.owner == owner && isReleased(target, $0) }
      let (holders, line) = (table.values[index].holders, table.values[index].queue)
      if holders.contains(where: { $0.owner == owner }) { kept.append(target) }
      if !line.isEmpty {
        if holders.count != count { grant(target) }
      } else if holders.isEmpty {
        table.remove(at: index)
      }
    }
    if !kept.isEmpty { targets[owner] = kept }
  }

  /// Releases the owner's transaction-level locks, and keeps its session-level locks.
  func releaseTransaction(owner: Int) {
    releaseAll(owner: owner) { _, holder in !holder.isSessionLevel }
  }

  /// Passes a subtransaction's locks to its parent, so that they outlast its rollback.
  func reassign(from part: TransactionID, to parent: TransactionID, owner: Int) {
    flushFastPath()
    for target in targets[owner] ?? [] {
      for index in table[target]?.holders.indices ?? 0..<0
      where table[target]?.holders[index].subtransaction == part {
        table[target]?.holders[index].subtransaction = parent
      }
    }
  }

  /// Atomically transfers the owner's transaction-level locks to another owner.
  /// - Parameter subtransaction: the transaction ID that the locks now belong to.
  func transfer(from owner: Int, to other: Int, subtransaction: TransactionID) {
    flushFastPath()
    var kept: [LockTarget] = []
    for target in targets[owner] ?? [] {
      guard var state = table[target] else { continue }
      for index in state.holders.indices
      where state.holders[index].owner == owner && !state.holders[index].isSessionLevel {
        state.holders[index].owner = other
        state.holders[index].subtransaction = subtransaction
        // Transferred locks are only released all at once.
        state.holders[index].count = 1
      }
      table[target] = state
      if state.holders.contains(where: { $0.owner == other }) { addTarget(target, of: other) }
      if state.holders.contains(where: { $0.owner == owner }) { kept.append(target) }
    }
    targets[owner] = kept.isEmpty ? nil : kept
  }

  /// Grants waiting requests in queue order, skipping those that are still blocked.
  func grant(_ target: LockTarget) {
    guard var state = table[target] else { return }
    var ahead: [LockMode] = []
    var line: [Request] = []
    for request in state.queue {
      let isHeldUp =
        ahead.contains { $0.conflicts(with: request.mode) }
        || !state.blockers(of: request.mode, owner: request.owner).isEmpty
      if isHeldUp {
        ahead.append(request.mode)
        line.append(request)
        continue
      }
      state.holders.append(
        Holder(
          owner: request.owner, mode: request.mode, subtransaction: request.subtransaction,
          isUnclaimed: true))
      waiting[request.owner] = nil
      addTarget(target, of: request.owner)
    }
    state.queue = line
    table[target] = state.holders.isEmpty && line.isEmpty ? nil : state
  }

  private func addTarget(_ target: LockTarget, of owner: Int) {
    Self.add(target, to: &targets[owner, default: []])
  }

  /// A long list is not checked for duplicates, so it may contain a target twice.
  private static func add(_ target: LockTarget, to list: inout [LockTarget]) {
    if list.count > 16 || !list.contains(target) { list.append(target) }
  }

  private func removeTarget(_ target: LockTarget, of owner: Int) {
    guard table[target]?.holders.contains(where: { $0.owner == owner }) != true else { return }
    targets[owner]?.removeAll { $0 == target }
    if targets[owner]?.isEmpty == true { targets[owner] = nil }
    if let state = table[target], state.holders.isEmpty, state.queue.isEmpty {
      table[target] = nil
    }
  }

  /// The owner's locks, in acquisition order.
  func held(by owner: Int) -> [(target: LockTarget, holder: Holder)] {
    flushFastPath()
    var seen: Set<LockTarget> = []
    return (targets[owner] ?? []).filter { seen.insert($0).inserted }.flatMap { target in
      (table[target]?.holders ?? []).filter { $0.owner == owner }.map { (target, $0) }
    }
  }
}
