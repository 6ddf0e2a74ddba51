/// The MVCC header of a row version, like PostgreSQL's tuple header. The values are stored in the
/// page's columns. See ``Transaction`` for the visibility rules.
struct RowVersion: Equatable, Sendable {
  /// The inserting transaction; 0 once the version has been physically removed.
  var xmin: TransactionID
  /// The deleting or updating transaction; 0 if there is none. An aborted transaction counts as
  /// none.
  var xmax: TransactionID = 0
  /// The command ID of the inserting statement within `xmin`.
  var cmin: UInt32
  /// The command ID of the deleting or updating statement within `xmax`.
  var cmax: UInt32 = 0
  /// The next version in the update chain, like `t_ctid`: the version's own index if there is none,
  /// or ``movedPartitions`` if the row has moved to another heap.
  var next: Int

  /// The value of ``next`` after an UPDATE has moved the row to another partition.
  static let movedPartitions = Int.max

  /// Whether the version has been physically removed, leaving an empty slot.
  var isRemoved: Bool { xmin == TransactionManager.none }

  /// The header after removal. It keeps the two transaction IDs in the command IDs, for
  /// ``formerIDs``.
  var removed: RowVersion {
    RowVersion(xmin: TransactionManager.none, cmin: xmin, cmax: xmax, next: next)
  }

  /// The xmin and xmax that a page view shows, which may outlive the version; 0 if unknown.
  var formerIDs: (xmin: TransactionID, xmax: TransactionID) {
    isRemoved ? (cmin, cmax) : (xmin, xmax)
  }
}
