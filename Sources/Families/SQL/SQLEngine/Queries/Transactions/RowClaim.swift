import EngineAPI
import SQLSyntax

/// The result of locking a row that a statement wants to modify or lock.
enum RowClaim: Equatable {
  /// The version that the statement saw is still the newest.
  case current
  /// A committed transaction has updated the row. This is its newest version, now locked, which
  /// READ COMMITTED must recheck.
  case changed(Int)
  /// The row was deleted, already modified by this statement, or skipped by SKIP LOCKED.
  case gone
}

/// Locks the rows of one table for SELECT … FOR UPDATE, UPDATE and DELETE.
///
/// A claim follows the update chain from the version that the statement saw to the newest one:
///
///     seen v1 ──xmax 7 committed──► v2 ──xmax 9 running──► wait for 9 if its lock conflicts
///
/// READ COMMITTED then rechecks the newest version (EvalPlanQual). REPEATABLE READ and SERIALIZABLE
/// cannot see that version, so they fail with 40001 if the change conflicts with the requested
/// lock.
///
/// **Source:** PostgreSQL 15, `heap_lock_tuple`, `README.tuplock`.
/// **Differs:** rows have no wait queues. Waiting statements continue in arrival order.
struct RowClaims {
  /// The table metadata that row locking needs.
  final class Table {
    let name: String
    let types: [TypeID]
    /// The columns that a foreign key can reference. Updating one takes the strongest row lock.
    let keyColumns: [Int]

    init(_ relation: Relation, _ session: any RunContext) {
      name = relation.name
      types = relation.columns.map(\.type.id.base)
      var columns: [Int] = []
      for id in relation.indexes {
        guard let index = session.catalog.index(id), index.isUnique, index.predicate == nil,
          let attributes = index.attributes
        else { continue }
        columns += attributes.filter { !columns.contains($0) }
      }
      keyColumns = columns
    }
  }

  let session: any RunContext
  let table: Table
  let heap: Heap
  let transaction: Transaction

  private var manager: TransactionManager { session.database.transactions }
  private var locks: RowLocks { session.database.rowLocks }

  init?(_ relation: ObjectID, _ session: any RunContext) throws(EngineError) {
    guard let plan = try session.writePlans.plan(relation, session),
      let transaction = session.transaction
    else { return nil }
    self.init(plan.claimed, plan.heap, transaction, session)
  }

  init(_ table: Table, _ heap: Heap, _ transaction: Transaction, _ session: any RunContext) {
    self.session = session
    self.table = table
    self.heap = heap
    self.transaction = transaction
  }

  /// The row lock that an update needs: FOR UPDATE if it changes a key column, else FOR NO KEY
  /// UPDATE.
  func strength(of old: [SQLValue], _ new: [SQLValue]) -> RowLockStrength {
    let keepsKeys = table.keyColumns.allSatisfy { column in
      // An older row may lack trailing columns that were added later.
      let before = column < old.count ? old[column] : .null
      let after = column < new.count ? new[column] : .null
      if before.isNull || after.isNull { return before.isNull && after.isNull }
      return ValueOrder.compare(before, after, as: table.types[column]) == 0
    }
    return keepsKeys ? .noKeyUpdate : .update
  }

  /// Locks a row, waiting for conflicting transactions.
  /// - Parameter keepsLock: whether to record a row lock even if the row is unchanged. A writer
  ///   needs none, because its xmax serves as the lock.
  /// - Parameter mayPause: false if the caller has just paused for this row's key.
  /// - Throws: 40001, 55P03.
  func claim(
    _ version: Int, _ strength: RowLockStrength, wait: LockingClause.Wait = .block,
    keepsLock: Bool, mayPause: Bool = true
  ) throws(EngineError) -> RowClaim {
    if mayPause { try session.pauseBeforeLock(on: RowLocks.Row(heap: heap.id, version: version)) }
    while true {
      if let claim = try followUpdateChain(version, strength, wait, keepsLock) { return claim }
    }
  }

  /// A row that a statement has claimed without recording a lock.
  struct Held {
    var row: RowLocks.Row
    var strength: RowLockStrength
    var owner: TransactionID
    var subtransaction: TransactionID

    func record(in locks: RowLocks) {
      locks.acquire(strength, on: row, owner: owner, subtransaction: subtransaction)
    }
  }

  /// Keeps a claimed row until `work` has set its xmax. Only a wait could let another writer in, so
  /// the lock is recorded only then.
  @inline(__always)
  func holding<Result>(
    _ version: Int, _ strength: RowLockStrength, _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    session.claimedRows.append(
      Held(
        row: RowLocks.Row(heap: heap.id, version: version), strength: strength,
        owner: transaction.id, subtransaction: transaction.writerID))
    defer { session.claimedRows.removeLast() }
    return try work()
  }

  /// - Returns: nil after a wait, which may have changed the chain.
  private func followUpdateChain(
    _ start: Int, _ strength: RowLockStrength, _ wait: LockingClause.Wait, _ keepsLock: Bool
  ) throws(EngineError) -> RowClaim? {
    var index = start
    /// The version to lock: the successor of the last conflicting update in the chain.
    var target = start
    // Fast path: most rows have no xmax and no lock.
    if !keepsLock, locks.isEmpty, case let version = heap.version(start), !version.isRemoved,
      version.xmax == TransactionManager.none, manager.status(of: version.xmin) != .aborted
    {
      return .current
    }
    var passed: [Int] = []
    while true {
      let version = heap.version(index)
      if version.isRemoved || manager.status(of: version.xmin) == .aborted { return .gone }
      let row = RowLocks.Row(heap: heap.id, version: index)
      var blockers = locks.blockers(of: strength, on: row, owner: transaction.id)
      let change = change(of: version, index)
      if case .running(let part, let used) = change, used.conflicts(with: strength) {
        blockers.append(part)
      }
      if !blockers.isEmpty {
        switch wait {
        case .block:
          try session.wait(forTransactions: blockers, of: row)
          return nil
        case .noWait: throw .lockNotAvailable(rowOf: table.name)
        case .skipLocked: return .gone
        }
      }
      passed.append(index)
      switch change {
      case .none: break
      // This statement has already modified the row, through another path in its plan.
      case .bySelf: return .gone
      case .running(_, _):
        guard version.next != index else { break }
        index = version.next
        continue
      case .committed(let used):
        if used.conflicts(with: strength) {
          try checkSerializationFailure(isDeletion: version.next == index)
          if version.next == RowVersion.movedPartitions { throw .movedRow() }
          if version.next == index { return .gone }
          target = version.next
          passed = []
        }
        index = version.next
        continue
      }
      if keepsLock || target != start { acquire(strength, passed) }
      return target == start ? .current : .changed(target)
    }
  }

  private func acquire(_ strength: RowLockStrength, _ versions: [Int]) {
    for version in versions {
      locks.acquire(
        strength, on: RowLocks.Row(heap: heap.id, version: version), owner: transaction.id,
        subtransaction: transaction.writerID)
    }
  }

  /// Under a transaction-level snapshot, a concurrent update or delete is a serialization failure.
  private func checkSerializationFailure(isDeletion: Bool) throws(EngineError) {
    guard transaction.isolation.usesTransactionSnapshot else { return }
    throw .serialization(
      "could not serialize access due to concurrent \(isDeletion ? "delete" : "update")")
  }

  /// The status of a version's xmax transaction, and the row lock that its change implies.
  private enum Change {
    case none, bySelf
    case running(TransactionID, RowLockStrength)
    case committed(RowLockStrength)
  }

  private func change(of version: RowVersion, _ index: Int) -> Change {
    guard version.xmax != TransactionManager.none else { return .none }
    switch manager.status(of: version.xmax) {
    case .aborted: return .none
    case .running:
      if manager.topLevelID(of: version.xmax) == transaction.id { return .bySelf }
      return .running(version.xmax, impliedLock(by: version, index))
    case .committed: return .committed(impliedLock(by: version, index))
    }
  }

  private func impliedLock(by version: RowVersion, _ index: Int) -> RowLockStrength {
    version.next == index || version.next == RowVersion.movedPartitions
      ? .update : strength(of: heap.row(index), heap.row(version.next))
  }
}
