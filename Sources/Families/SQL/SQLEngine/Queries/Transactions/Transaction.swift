/// A session's open transaction. This is an overview of multiversion concurrency control (MVCC) in
/// the engine.
///
/// **Row versions.** Rows are never updated in place. UPDATE appends a new version and marks the
/// old one as deleted, and DELETE only marks it. A ``RowVersion`` records the transaction that
/// inserted it (`xmin`), the one that deleted or updated it (`xmax`), and its successor in the
/// update chain (`next`). Old and new versions coexist, so readers never wait for writers.
///
///     session A                         session B        version  xmin  xmax  next   n
///     INSERT INTO t VALUES (1, 10)                             0     5     ·     ·  10
///     BEGIN; UPDATE t SET n = 11                               0     5     6     1  10
///                                                              1     6     ·     ·  11
///                                       SELECT n ─► 10
///     SAVEPOINT s; UPDATE t SET n = 12                         1     6     7     2  11
///                                                              2     7     ·     ·  12
///     ROLLBACK TO s                     SELECT n ─► 10   7 aborted: its changes are ignored
///     COMMIT                            SELECT n ─► 11   6 committed: version 0 is dead
///     VACUUM                                             removes versions 0 and 2
///
/// **Transaction IDs.** ``TransactionManager`` assigns each transaction an ID (XID) and records its
/// commit status. Work that can be rolled back separately runs in a subtransaction with its own ID:
/// everything after a savepoint, a PL/pgSQL block with exception handlers, or a command that may
/// change the catalog. Versions are stamped with the innermost subtransaction (``writerID``). Each
/// statement also has a command ID (``commandID``, stored in `cmin` and `cmax`), so it sees the
/// writes of earlier statements but not its own.
///
/// **Snapshots.** An ``MVCCSnapshot`` records which transactions were in progress or had not
/// started when it was taken. A version is visible if the statement sees the writes of its `xmin`
/// but not those of its `xmax` (``Visibility``). A statement sees the writes of transactions that
/// committed before its snapshot, and of earlier statements in its own transaction. READ COMMITTED
/// takes a snapshot for each statement. REPEATABLE READ and SERIALIZABLE take one at the first
/// query and keep it.
///
/// **Commit and rollback.** COMMIT writes one WAL record that lists the transaction and its
/// surviving subtransactions (``liveIDs``), and then marks these IDs as committed. ROLLBACK marks
/// them as aborted, and ROLLBACK TO only those since the savepoint. An error in a transaction block
/// immediately rolls back to the last savepoint. None of these modifies a row version.
///
/// **Write conflicts.** An `xmax` that is still in progress acts as a row lock. A second writer
/// waits for that transaction, and then follows `next` to the newest version (``RowClaims``). READ
/// COMMITTED rechecks the statement's conditions against that version (``RowRecheck``) and
/// continues with it; the higher isolation levels fail with 40001. Explicit row locks are in
/// ``RowLocks``, and table and advisory locks in ``LockManager``. A statement that must wait is
/// suspended (``SQLSession/wait(for:)``). ``WaitGraph`` detects deadlocks.
///
/// **SERIALIZABLE** also tracks reads. If A read data that B overwrote (an rw-conflict), A must
/// precede B in any equivalent serial order. When two consecutive rw-conflicts could form a cycle,
/// one transaction fails with 40001 (``SerializableTransactions``).
///
/// **VACUUM** removes dead versions, which no active snapshot can see: their `xmin` aborted, or
/// every snapshot sees their `xmax` as committed (``Vacuum``). It runs on request, and as
/// ``Autovacuum``.
final class Transaction {
  /// A named point that ROLLBACK TO can return to.
  struct Savepoint {
    var name: String
    /// The ID of the subtransaction that the savepoint starts.
    var id: TransactionID
    var undo: RollbackPoint
    /// The access mode when the savepoint was set. RELEASE restores this too.
    var isReadOnly: Bool
  }

  let id: TransactionID
  var isolation: IsolationLevel
  var isReadOnly = false
  /// Whether the transaction began on a standby. Its ID may occur in the WAL, so it stays read-only
  /// after a promotion.
  var beganInRecovery = false
  var isDeferrable = false
  /// Whether a DEFERRABLE transaction has obtained a safe snapshot, which cannot show an anomaly.
  var hasSafeSnapshot = false
  /// Whether a query has run, after which the isolation level cannot change.
  var hasQueried = false
  /// Whether BEGIN opened the transaction, so that it stays open between statements.
  var isExplicit: Bool
  /// Whether a statement has failed, so that the transaction accepts only ROLLBACK.
  var isFailed = false
  var savepoints: [Savepoint] = []
  /// The transaction's own ID, followed by those of its subtransactions that have not aborted.
  var liveIDs: [TransactionID]
  /// The ID of the innermost subtransaction, which new row versions get as their xmin.
  var writerID: TransactionID
  /// The command counter, which keeps a statement from seeing its own changes.
  var commandID: UInt32 = 0
  /// The transaction-level snapshot under REPEATABLE READ and SERIALIZABLE.
  var snapshot: MVCCSnapshot?
  /// Snapshots that hold back VACUUM: those of open cursors and large objects, and exported ones.
  var heldSnapshots: [MVCCSnapshot] = []
  /// Closed at its end, for the contexts that no statement closes, such as those of cursors.
  var keptCommonTables = KeptCommonTables()
  /// The snapshots exported by `pg_export_snapshot()`, by identifier.
  var exportedSnapshots: [String: MVCCSnapshot] = [:]
  /// Open large objects by descriptor number.
  var largeObjects: [LargeObjectDescriptor?] = []
  /// The transaction's SSI conflict tracking state; nil unless it is serializable.
  var serializable: SerializableTransaction?
  /// The transaction's private copy of the catalog; nil until it changes the catalog.
  var catalog: Catalog?
  /// The transaction's catalog changes, oldest first.
  var catalogChanges: [CatalogChange] = []
  /// Maps the heaps and indexes of the objects that the transaction has changed to those objects.
  var storages: [ObjectID: ObjectID] = [:]
  var deferredChecks: [DeferredCheck] = []
  /// The values of `ALTER TYPE … ADD VALUE`, which PostgreSQL cannot use before the commit.
  var addedEnumValues: [(type: TypeID, value: Int64)] = []
  /// Whether SET CONSTRAINTS has deferred each named constraint, by constraint ID.
  var constraintModes: [ObjectID: Bool] = [:]
  var allConstraintsDeferred: Bool?
  /// The state before each SET CONSTRAINTS, oldest first.
  private(set) var earlierDeferrals:
    [(modes: [ObjectID: Bool], all: Bool?, checks: [DeferredCheck])] = []
  /// The NOTIFY messages to deliver at commit.
  var notifications: [Notification] = []
  /// Whether the transaction has run LISTEN, UNLISTEN or NOTIFY.
  var hasNotified = false
  /// Whether the transaction has writes that COMMIT must make durable.
  var hasWritten = false
  /// Whether the transaction has called nextval or setval, which are logged even if it writes
  /// nothing else.
  var hasChangedSequence = false
  /// Whether the transaction's ID has been exposed, so that it must not be reused.
  var isIDExposed = false
  /// Whether a function such as `pg_current_xact_id()` has returned the transaction's ID.
  var hasRequestedID = false
  /// Caches the most recently acquired table lock, which most statements request again.
  var heldLock: (relation: ObjectID, mode: LockMode)?
  /// The transaction's start time, as returned by `now()`.
  var startMicroseconds: Int64

  init(id: TransactionID, isolation: IsolationLevel, isExplicit: Bool, startMicroseconds: Int64) {
    self.id = id
    self.isolation = isolation
    self.isExplicit = isExplicit
    self.startMicroseconds = startMicroseconds
    liveIDs = [id]
    writerID = id
  }

  /// Whether COMMIT checks definitions or constraints, or may read a cursor to its end.
  var hasWorkAtCommit: Bool {
    !catalogChanges.isEmpty || !deferredChecks.isEmpty || !heldSnapshots.isEmpty
  }

  /// Call before SET CONSTRAINTS changes the modes or runs pending checks.
  func saveDeferrals() {
    earlierDeferrals.append((constraintModes, allConstraintsDeferred, deferredChecks))
  }

  /// Restores the constraint modes and the pending checks, including checks that have run since.
  func undoDeferrals(to undo: RollbackPoint) {
    if earlierDeferrals.count > undo.deferralCount {
      (constraintModes, allConstraintsDeferred, deferredChecks) =
        earlierDeferrals[undo.deferralCount]
      earlierDeferrals.removeSubrange(undo.deferralCount...)
    }
    deferredChecks.removeLast(max(0, deferredChecks.count - undo.deferredCount))
  }

  /// As in PostgreSQL, the modes set under a released savepoint survive a rollback to an outer one.
  func keepConstraintModes(since undo: RollbackPoint) {
    for index in earlierDeferrals.indices.dropFirst(undo.deferralCount) {
      earlierDeferrals[index].modes = constraintModes
      earlierDeferrals[index].all = allConstraintsDeferred
    }
  }

  /// Whether a constraint's check is deferred until commit.
  func defers(_ constraint: Constraint) -> Bool {
    guard constraint.isDeferrable else { return false }
    return constraintModes[constraint.id] ?? allConstraintsDeferred
      ?? constraint.isInitiallyDeferred
  }
}

/// A NOTIFY message, held by its transaction until commit.
struct Notification: Equatable {
  var channel: String
  var payload: String
  /// The (sub)transaction that sent the notification. If it aborts, the notification is dropped.
  var subtransaction: TransactionID
}
