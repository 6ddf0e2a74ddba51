/// A running transaction of a session. How transactions are kept apart, from a row's version to
/// VACUUM:
///
/// **Versions.** A row is never changed where it stands: UPDATE adds a version and ends the old
/// one, DELETE only ends one. A ``RowVersion`` is stamped with the transaction that made it
/// (`xmin`) and the one that ended it (`xmax`), and names the version that took its place (`next`).
/// So both are there, and a reader finds the one that is meant for it without waiting for anybody.
///
///     session A                         session B        version  xmin  xmax  next   n
///     INSERT INTO t VALUES (1, 10)                             0     5     ·     ·  10
///     BEGIN; UPDATE t SET n = 11                               0     5     6     1  10
///                                                              1     6     ·     ·  11
///                                       SELECT n ─► 10
///     SAVEPOINT s; UPDATE t SET n = 12                         1     6     7     2  11
///                                                              2     7     ·     ·  12
///     ROLLBACK TO s                     SELECT n ─► 10   7 has ended nothing and made nothing
///     COMMIT                            SELECT n ─► 11   6 is past: version 0 has ended
///     VACUUM                                             removes versions 0 and 2
///
/// **Numbers.** ``TransactionManager`` gives each transaction a number, and alone knows what became
/// of it. What may be rolled back by itself is a part with a number of its own: what follows a
/// savepoint, a block of PL/pgSQL that handles errors, a statement that may define objects.
/// Versions are stamped with the innermost part (``writerID``). Within the transaction its
/// statements are counted (``commandID``; `cmin` and `cmax` of a version): a statement sees what
/// those before it wrote, and not what it writes itself.
///
/// **Views.** A ``ReadView`` is a moment: which transactions ran, and which had not begun. A
/// statement sees a version if its maker is past and its ender is not (``Visibility``); past is
/// what had committed at that moment, and what earlier statements of the own transaction did. READ
/// COMMITTED takes a view for each statement. REPEATABLE READ and SERIALIZABLE take one with the
/// first query and keep it.
///
/// **The end.** COMMIT writes one record to the log, with the parts that were not rolled back
/// (``liveIDs``), and then marks their numbers as committed. ROLLBACK marks them as rolled back,
/// ROLLBACK TO only those since the savepoint. An error in a transaction block goes back to the
/// last savepoint at once. None of these touches a version.
///
/// **Writers.** An `xmax` that still runs is a lock on the row. A second writer waits for its end
/// and follows `next` to the newest version (``RowClaims``). READ COMMITTED looks whether that one
/// still fulfils the conditions (``RowRecheck``) and goes on from it; a transaction that keeps one
/// view fails with 40001. Locks that change nothing are in ``RowLocks``, those on tables and
/// advisory keys in ``LockManager``. A statement that has to wait stops and is run again later
/// (``StatementJournal``); ``WaitGraph`` breaks deadlocks.
///
/// **SERIALIZABLE** notes besides what was read. If A read what B has overwritten, A comes before B
/// in any serial order; where two such steps in a row could close a circle, one transaction fails
/// with 40001 (``SerializableTransactions``).
///
/// **VACUUM** removes versions that no view in use can show: their maker was rolled back, or their
/// ender is past for every view (``Vacuum``). It runs when it is asked for, and by itself after a
/// statement that has ended enough of them.
final class Transaction {
  /// What ROLLBACK TO returns to.
  struct Savepoint {
    var name: String
    /// The number under which what follows it is written.
    var id: TransactionID
    var undo: SQLSession.Undo
    /// The access mode when it was set. RELEASE restores this too.
    var isReadOnly: Bool
  }

  let id: TransactionID
  var isolation: IsolationLevel
  var isReadOnly = false
  /// It began on a standby. Its ID may occur in the WAL, so it stays read-only after a promotion.
  var beganInRecovery = false
  var isDeferrable = false
  /// The view of a deferrable transaction can't show an anomaly.
  var isViewSafe = false
  /// A query ran: its isolation is decided.
  var hasQueried = false
  /// Opened by BEGIN, so that it stays open after a statement.
  var isExplicit: Bool
  /// A statement failed: only ROLLBACK is heard.
  var isFailed = false
  var savepoints: [Savepoint] = []
  /// Numbers of the transaction that have not been rolled back: its own, then its savepoints'.
  var liveIDs: [TransactionID]
  /// The number that new row versions get.
  var writerID: TransactionID
  /// Counts the statements, so that one does not see its own changes.
  var commandID: UInt32 = 0
  /// For ``IsolationLevel/keepsReadView``.
  var readView: ReadView?
  /// Views of open cursors, which VACUUM has to respect.
  var heldViews: [ReadView] = []
  /// The views of `pg_export_snapshot()`, by their identifiers.
  var exportedViews: [String: ReadView] = [:]
  /// Open large objects by descriptor number.
  var largeObjects: [LargeObjectDescriptor?] = []
  /// What is known of its place in a serial order; nil unless it is serializable.
  var serializable: SerializableTransaction?
  /// The catalog as the transaction sees it; nil as long as it has changed nothing of it.
  var catalog: Catalog?
  /// What it has changed of the catalog, oldest first.
  var catalogChanges: [CatalogChange] = []
  /// Heaps and indexes of the objects that it has changed, with those objects.
  var storages: [ObjectID: ObjectID] = [:]
  var deferredChecks: [DeferredCheck] = []
  /// Constraints set to be checked at the end by SET CONSTRAINTS; nil key for ALL.
  var constraintModes: [ObjectID: Bool] = [:]
  var allConstraintsDeferred: Bool?
  /// The state before each SET CONSTRAINTS, oldest first.
  private(set) var earlierDeferrals:
    [(modes: [ObjectID: Bool], all: Bool?, checks: [DeferredCheck])] = []
  /// What it will say to those who listen.
  var notifications: [Notification] = []
  /// LISTEN, UNLISTEN or NOTIFY was in it.
  var hasNotified = false
  /// Something was written: COMMIT has something to make durable.
  var hasWritten = false
  /// It has called nextval or setval, which are logged even if it writes nothing else.
  var hasMovedSequence = false
  /// Somebody asked for its number: no other transaction may get the same.
  var isNumberKnown = false
  /// The table lock that was taken last and is still held: most statements want it again.
  var heldLock: (relation: ObjectID, mode: LockMode)?
  /// Of statement_timestamp() and now().
  var startMicroseconds: Int64

  init(id: TransactionID, isolation: IsolationLevel, isExplicit: Bool, startMicroseconds: Int64) {
    self.id = id
    self.isolation = isolation
    self.isExplicit = isExplicit
    self.startMicroseconds = startMicroseconds
    liveIDs = [id]
    writerID = id
  }

  /// Call before SET CONSTRAINTS changes the modes or runs pending checks.
  func saveDeferrals() {
    earlierDeferrals.append((constraintModes, allConstraintsDeferred, deferredChecks))
  }

  /// Restores the constraint modes and the pending checks, including checks that have run since.
  func undoDeferrals(to undo: SQLSession.Undo) {
    if earlierDeferrals.count > undo.deferralCount {
      (constraintModes, allConstraintsDeferred, deferredChecks) =
        earlierDeferrals[undo.deferralCount]
      earlierDeferrals.removeSubrange(undo.deferralCount...)
    }
    deferredChecks.removeLast(max(0, deferredChecks.count - undo.deferredCount))
  }

  /// As in PostgreSQL, the modes set under a released savepoint survive a rollback to an outer one.
  func keepConstraintModes(since undo: SQLSession.Undo) {
    for index in earlierDeferrals.indices.dropFirst(undo.deferralCount) {
      earlierDeferrals[index].modes = constraintModes
      earlierDeferrals[index].all = allConstraintsDeferred
    }
  }

  /// Whether a constraint is checked at the end.
  func defers(_ constraint: Constraint) -> Bool {
    guard constraint.isDeferrable else { return false }
    return constraintModes[constraint.id] ?? allConstraintsDeferred
      ?? constraint.isInitiallyDeferred
  }
}
