/// What VACUUM remembers of a heap. It is logged and kept in checkpoints: what is due, and what the
/// planner takes for the table's size, must be the same when the database is opened again.
struct VacuumMark: Equatable, Sendable {
  /// ``Heap/endedCount`` at that time.
  var endedCount = 0
  /// ``Heap/versionCount`` at that time.
  var versionCount = 0
  /// Versions that were removed by then, all in all.
  var removedCount = 0
}

extension Heap {
  /// Dead versions that are let be, and how many more for each hundred of the table's rows.
  ///
  /// **Source:** PostgreSQL 15, autovacuum_vacuum_threshold and autovacuum_vacuum_scale_factor.
  static let vacuumThreshold = 50
  private static let vacuumPercent = 20

  /// Whether it is worth the time to look for so many dead versions.
  func isVacuumWorthwhile(for deadCount: Int) -> Bool {
    deadCount > Self.vacuumThreshold + liveCount * Self.vacuumPercent / 100
  }

  /// VACUUM has gone over all pages.
  func noteVacuumed() {
    restore(
      endedCount: endedCount,
      VacuumMark(
        endedCount: endedCount, versionCount: versionCount,
        removedCount: pages.reduce(0) { $0 + $1.removedCount }))
  }

  /// Gives versions of rolled back transactions a writer that needs not be remembered.
  /// - Parameter horizon: transactions below it have ended.
  func forgetRolledBack(below horizon: TransactionID, _ transactions: TransactionManager) {
    for (number, page) in pages.enumerated() {
      if page.removedCount == page.count || page.isSettled(transactions) { continue }
      for (place, version) in page.versions.enumerated() where !version.isRemoved {
        var changed = version
        if version.xmin < horizon, transactions.status(of: version.xmin) == .aborted {
          changed.xmin = TransactionManager.lost
        }
        if version.xmax != TransactionManager.none, version.xmax < horizon,
          transactions.status(of: version.xmax) == .aborted
        {
          changed.xmax = TransactionManager.none
          changed.next = number * HeapPage.rowCountMax + place
        }
        if changed != version { page.replace(place, changed) }
      }
    }
  }
}
