/// Decides which row versions are visible to a statement. ``Transaction`` has an overview of MVCC.
///
/// A version is visible if the statement sees the writes of its `xmin`, which inserted it, and does
/// not see those of its `xmax`, which deleted or updated it. For a statement of transaction 8:
///
///     writer   at the snapshot   now         are its writes seen?
///     4        committed         committed   yes
///     5        aborted           aborted     no
///     6        running           committed   no: it is in snapshot.running
///     7        running           running     no
///     8        running           running     those of earlier commands
///     9        not started       committed   no: it is not below snapshot.xmax
///
/// Invariants:
/// 1. The writes of another transaction are visible only if it has committed and the snapshot
///    includes it. An aborted transaction never commits, which ``TransactionManager`` asserts.
/// 2. A statement sees the earlier commands of its own transaction, but not its own writes or those
///    of a subtransaction that was rolled back.
/// 3. ``collect(_:into:)`` selects exactly the versions that ``sees(_:)`` accepts, and asserts so.
///
/// `InterleavingTests` checks the resulting isolation levels with concurrent sessions.
///
/// **Source:** PostgreSQL's `HeapTupleSatisfiesMVCC`. **Differs:** versions have no hint bits,
/// because the commit status is an array lookup. A snapshot lists no subtransactions, so each ID is
/// first mapped to its top-level transaction.
struct Visibility {
  let manager: TransactionManager
  let snapshot: MVCCSnapshot
  /// The ID of the statement's top-level transaction.
  let transactionID: TransactionID
  /// The statement's command ID. Writes by earlier commands of the same transaction are visible.
  let command: UInt32

  /// Whether a row version is visible to the statement.
  func sees(_ version: RowVersion) -> Bool {
    !version.isRemoved && seesWrites(version.xmin, version.cmin)
      && (version.xmax == 0 || !seesWrites(version.xmax, version.cmax))
  }

  /// The snapshot's xmin: the lowest transaction ID whose commit the statement might not see.
  var snapshotXmin: TransactionID {
    snapshot.running.first.map { min($0, snapshot.xmax) } ?? snapshot.xmax
  }

  /// Appends the slots of the versions that are visible to the statement.
  func collect(_ versions: PageVersions, into slots: inout [Int]) {
    // Adjacent versions usually have the same xmin, so cache the last result.
    var lastXmin: TransactionID = 0
    var lastCommand: UInt32 = 0
    var isLastXminVisible = false
    for (slot, version) in versions.enumerated() {
      if version.isRemoved { continue }
      if version.xmin != lastXmin || version.cmin != lastCommand {
        lastXmin = version.xmin
        lastCommand = version.cmin
        isLastXminVisible = seesWrites(lastXmin, lastCommand)
      }
      if isLastXminVisible, version.xmax == 0 || !seesWrites(version.xmax, version.cmax) {
        assert(sees(version), "a page scan returns only visible versions")
        slots.append(slot)
      } else {
        assert(!sees(version), "a page scan returns every visible version")
      }
    }
  }

  /// Whether the writes of a given transaction and command are visible to this statement.
  @inline(__always)
  private func seesWrites(_ id: TransactionID, _ command: UInt32) -> Bool {
    switch manager.status(of: id) {
    case .committed:
      snapshot.includes(manager.topLevelID(of: id)) || manager.topLevelID(of: id) == transactionID
    case .aborted: false
    case .running: manager.topLevelID(of: id) == transactionID && command < self.command
    }
  }
}

/// The state of a row version as a writer sees it, similar to PostgreSQL's `TM_Result`.
enum VersionState: Equatable {
  /// The version has not been deleted or updated.
  case live
  /// The version was inserted by an aborted transaction, or has been removed.
  case dead
  /// Another transaction that is still in progress inserted, deleted or updated the version.
  case inProgress(TransactionID)
  /// A committed transaction, or an earlier command of this one, deleted the version.
  case deleted(by: TransactionID)
  /// A committed transaction, or an earlier command of this one, updated the version.
  case replaced(by: TransactionID, next: Int)
  /// The current statement has already deleted or updated the version (`TM_SelfModified`).
  case selfModified
}

extension Visibility {
  /// The current state of a row version, regardless of the snapshot. Writers use it to detect
  /// conflicts with transactions that their snapshot does not include.
  func state(of version: RowVersion, index: Int) -> VersionState {
    if version.isRemoved { return .dead }
    // The insert must have committed, or belong to this transaction.
    switch manager.status(of: version.xmin) {
    case .aborted: return .dead
    case .running:
      if manager.topLevelID(of: version.xmin) != transactionID {
        return .inProgress(manager.topLevelID(of: version.xmin))
      }
    case .committed: break
    }
    // A delete or update counts unless its transaction aborted.
    guard version.xmax != 0 else { return .live }
    switch manager.status(of: version.xmax) {
    case .aborted: return .live
    case .running:
      let top = manager.topLevelID(of: version.xmax)
      if top != transactionID { return .inProgress(top) }
      return version.cmax >= command
        ? .selfModified : deletedOrReplaced(version.xmax, index: index, next: version.next)
    case .committed:
      return deletedOrReplaced(version.xmax, index: index, next: version.next)
    }
  }

  private func deletedOrReplaced(_ id: TransactionID, index: Int, next: Int) -> VersionState {
    next == index ? .deleted(by: id) : .replaced(by: id, next: next)
  }
}
