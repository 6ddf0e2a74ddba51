/// Who holds which lock on tables and advisory keys, and who stands in line for one.
///
///     target t1    holders  1: AccessShareLock   2: RowExclusiveLock
///                  line     3: AccessExclusiveLock ← 4: AccessShareLock
///
/// An owner is a session, by its number: it never stands in its own way. A request that can't be
/// granted joins the line, and is granted when a release lets it pass; the statement that asked
/// finds it so when it runs again.
///
/// Invariants:
/// 1. Holders of a target that belong to different owners don't conflict with each other.
/// 2. Nobody in line could be granted, unless somebody ahead waits for a conflicting mode.
/// 3. An owner stands in one line at most.
/// 4. The fast path is empty unless the table is.
///
/// **Source:** PostgreSQL 15, `src/backend/storage/lmgr/README`, also for the fast path.
final class LockManager {
  /// One lock of one session.
  struct Holder: Equatable, Sendable {
    var owner: Int
    var mode: LockMode
    /// How often it was taken: advisory locks are let go of one by one.
    var count = 1
    /// The part of the transaction that took it; 0 for a lock of the session.
    var part: TransactionID
    /// It was granted while its owner waited, and the owner has not run since.
    var isUnclaimed = false

    var isOfSession: Bool { part == TransactionManager.none }
  }

  /// A request that waits.
  struct Request: Equatable, Sendable {
    var owner: Int
    var mode: LockMode
    var part: TransactionID
  }

  /// All about one target.
  struct State: Equatable, Sendable {
    var holders: [Holder] = []
    var line: [Request] = []

    /// Owners other than one that hold the target in a conflicting mode.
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

  /// More locks than these go into the table.
  static let fastPathCountMax = 32

  private var table: [LockTarget: State] = [:]
  /// The locks of readers and writers, oldest first, as long as there are no others: none of them
  /// is in another's way. Whatever else is asked enters them in the table first.
  private var fastPath: [(target: LockTarget, holder: Holder)] = []
  /// Targets by owner, in the order in which they were first taken.
  private var targets: [Int: [LockTarget]] = [:]
  /// The target in whose line an owner stands.
  private(set) var waiting: [Int: LockTarget] = [:]

  var states: [LockTarget: State] {
    leaveFastPath()
    return table
  }

  /// Takes a lock if nobody stands in the way.
  /// - Parameter part: the transaction's part; 0 for a lock of the session.
  /// - Returns: whether it is held now.
  func take(_ target: LockTarget, _ mode: LockMode, owner: Int, part: TransactionID) -> Bool {
    if mode <= .rowExclusive, table.isEmpty, fastPath.count < Self.fastPathCountMax {
      takeOnFastPath(target, Holder(owner: owner, mode: mode, part: part))
      return true
    }
    leaveFastPath()
    let answer = Self.take(mode, owner: owner, part: part, in: &table[target, default: State()])
    if answer == .granted { note(target, of: owner) }
    return answer != .refused
  }

  private func takeOnFastPath(_ target: LockTarget, _ new: Holder) {
    let index = fastPath.firstIndex {
      $0.target == target && $0.holder.owner == new.owner && $0.holder.mode == new.mode
        && $0.holder.isOfSession == new.isOfSession
    }
    if let index { fastPath[index].holder.count += 1 } else { fastPath.append((target, new)) }
  }

  private func leaveFastPath() {
    guard !fastPath.isEmpty else { return }
    for (target, holder) in fastPath {
      table[target, default: State()].holders.append(holder)
      note(target, of: holder.owner)
    }
    fastPath = []
  }

  private enum Answer { case granted, held, refused }

  private static func take(_ mode: LockMode, owner: Int, part: TransactionID, in state: inout State)
    -> Answer
  {
    if let index = state.holders.firstIndex(where: {
      $0.owner == owner && $0.mode == mode
        && $0.isOfSession == (part == TransactionManager.none)
    }) {
      if !state.holders[index].isUnclaimed { state.holders[index].count += 1 }
      state.holders[index].isUnclaimed = false
      return .held
    }
    guard state.blockers(of: mode, owner: owner).isEmpty,
      state.line.isEmpty
        || !state.line[..<place(in: state, owner)].contains(where: { $0.mode.conflicts(with: mode) }
        )
    else { return .refused }
    state.holders.append(Holder(owner: owner, mode: mode, part: part))
    return .granted
  }

  /// Where in line a request of an owner belongs: ahead of those that wait for what it holds, so
  /// that a session can strengthen a lock in spite of them.
  private static func place(in state: State, _ owner: Int) -> Int {
    let held = state.holders.filter { $0.owner == owner }.map(\.mode)
    guard !held.isEmpty else { return state.line.count }
    return state.line.firstIndex { request in
      held.contains { $0.conflicts(with: request.mode) }
    } ?? state.line.count
  }

  /// Puts a request in line.
  func enqueue(_ target: LockTarget, _ mode: LockMode, owner: Int, part: TransactionID) {
    precondition(waiting[owner] == nil, "a session stands in one line at most")
    leaveFastPath()
    var state = table[target] ?? State()
    state.line.insert(
      Request(owner: owner, mode: mode, part: part), at: Self.place(in: state, owner))
    table[target] = state
    waiting[owner] = target
  }

  /// Takes a request out of its line.
  func leave(owner: Int) {
    guard let target = waiting.removeValue(forKey: owner) else { return }
    table[target]?.line.removeAll { $0.owner == owner }
    grant(target)
  }

  /// Moves a request ahead of another in the same line: how a deadlock that is none but for the
  /// line's order is resolved.
  func move(_ owner: Int, aheadOf other: Int, in target: LockTarget) {
    guard var line = table[target]?.line,
      let from = line.firstIndex(where: { $0.owner == owner })
    else { return }
    let request = line.remove(at: from)
    guard let to = line.firstIndex(where: { $0.owner == other }) else { return }
    line.insert(request, at: to)
    table[target]?.line = line
  }

  /// Puts a line back in an order that it had.
  func arrange(_ target: LockTarget, _ owners: [Int]) {
    guard let line = table[target]?.line else { return }
    table[target]?.line = owners.compactMap { owner in line.first { $0.owner == owner } }
  }

  /// Lets go of one lock once.
  /// - Returns: whether it was held.
  func release(_ target: LockTarget, _ mode: LockMode, owner: Int, isOfSession: Bool) -> Bool {
    leaveFastPath()
    guard
      let index = table[target]?.holders.firstIndex(where: {
        $0.owner == owner && $0.mode == mode && $0.isOfSession == isOfSession
      })
    else { return false }
    table[target]?.holders[index].count -= 1
    if table[target]?.holders[index].count == 0 {
      table[target]?.holders.remove(at: index)
      forget(target, of: owner)
      grant(target)
    }
    return true
  }

  /// Lets go of an owner's locks that fulfil a condition.
  func releaseAll(owner: Int, where isReleased: (LockTarget, Holder) -> Bool) {
    fastPath.removeAll { $0.holder.owner == owner && isReleased($0.target, $0.holder) }
    guard !table.isEmpty, let held = targets.removeValue(forKey: owner) else { return }
    var kept: [LockTarget] = []
    for target in held {
      guard let index = table.index(forKey: target) else { continue }
      let count = table.values[index].holders.count
      table.values[index].holders.removeAll { $0.owner == owner && isReleased(target, $0) }
      let (holders, line) = (table.values[index].holders, table.values[index].line)
      if holders.contains(where: { $0.owner == owner }) { kept.append(target) }
      if !line.isEmpty {
        if holders.count != count { grant(target) }
      } else if holders.isEmpty {
        table.remove(at: index)
      }
    }
    if !kept.isEmpty { targets[owner] = kept }
  }

  /// Lets go of what a transaction of an owner holds, not of what its session does.
  func releaseTransaction(owner: Int) {
    releaseAll(owner: owner) { _, holder in !holder.isOfSession }
  }

  /// Gives what a transaction of an owner holds to another owner; nobody comes between.
  /// - Parameter part: to which the locks belong from now on.
  func handOver(from owner: Int, to other: Int, part: TransactionID) {
    leaveFastPath()
    var kept: [LockTarget] = []
    for target in targets[owner] ?? [] {
      guard var state = table[target] else { continue }
      for place in state.holders.indices
      where state.holders[place].owner == owner && !state.holders[place].isOfSession {
        state.holders[place].owner = other
        state.holders[place].part = part
        // Nobody lets go of them one by one.
        state.holders[place].count = 1
      }
      table[target] = state
      if state.holders.contains(where: { $0.owner == other }) { note(target, of: other) }
      if state.holders.contains(where: { $0.owner == owner }) { kept.append(target) }
    }
    targets[owner] = kept.isEmpty ? nil : kept
  }

  /// Grants what can be granted, in the order of the line.
  func grant(_ target: LockTarget) {
    guard var state = table[target] else { return }
    var ahead: [LockMode] = []
    var line: [Request] = []
    for request in state.line {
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
          owner: request.owner, mode: request.mode, part: request.part, isUnclaimed: true))
      waiting[request.owner] = nil
      note(target, of: request.owner)
    }
    state.line = line
    table[target] = state.holders.isEmpty && line.isEmpty ? nil : state
  }

  private func note(_ target: LockTarget, of owner: Int) {
    Self.add(target, to: &targets[owner, default: []])
  }

  /// A long list is not searched, and may have a target twice.
  private static func add(_ target: LockTarget, to list: inout [LockTarget]) {
    if list.count > 16 || !list.contains(target) { list.append(target) }
  }

  private func forget(_ target: LockTarget, of owner: Int) {
    guard table[target]?.holders.contains(where: { $0.owner == owner }) != true else { return }
    targets[owner]?.removeAll { $0 == target }
    if targets[owner]?.isEmpty == true { targets[owner] = nil }
    if let state = table[target], state.holders.isEmpty, state.line.isEmpty {
      table[target] = nil
    }
  }

  /// What an owner holds, in the order in which it was first taken.
  func held(by owner: Int) -> [(target: LockTarget, holder: Holder)] {
    leaveFastPath()
    var seen: Set<LockTarget> = []
    return (targets[owner] ?? []).filter { seen.insert($0).inserted }.flatMap { target in
      (table[target]?.holders ?? []).filter { $0.owner == owner }.map { (target, $0) }
    }
  }
}
