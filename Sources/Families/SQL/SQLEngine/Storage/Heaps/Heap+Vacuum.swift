/// A heap's counters as of its last VACUUM. They are logged and checkpointed, so that a restart
/// changes neither when dead versions are freed nor the planner's size estimate.
struct VacuumMark: Equatable, Sendable {
  /// ``Heap/deletedCount`` at the last VACUUM.
  var endedCount = 0
  /// ``Heap/versionCount`` at the last VACUUM.
  var versionCount = 0
  /// The total number of versions removed up to and including the last VACUUM.
  var removedCount = 0
}

extension Heap {
  /// Dead versions are freed once they exceed this threshold plus a percentage of the table's rows.
  static let vacuumThreshold = 50
  private static let vacuumPercent = 20

  /// Whether this many dead versions are worth freeing.
  func isVacuumWorthwhile(for deadCount: Int) -> Bool {
    deadCount > Self.vacuumThreshold + liveCount * Self.vacuumPercent / 100
  }

  /// Records that VACUUM has processed all pages.
  func noteVacuumed() {
    restore(
      deletedCount: deletedCount,
      VacuumMark(
        endedCount: deletedCount, versionCount: versionCount,
        removedCount: pages.reduce(0) { $0 + $1.removedCount }))
  }

  /// Clears aborted transaction IDs from xmin and xmax, so that their commit status can be
  /// discarded.
  /// - Parameter horizon: all transactions with lower IDs have finished.
  func freezeAborted(below horizon: TransactionID, _ transactions: TransactionManager) {
    for (number, page) in pages.enumerated() {
      if page.removedCount == page.count || page.isAllLive(transactions) { continue }
      for (slot, version) in page.versions.enumerated() where !version.isRemoved {
        var changed = version
        if version.xmin < horizon, transactions.status(of: version.xmin) == .aborted {
          changed.xmin = TransactionManager.frozenAborted
        }
        if version.xmax != TransactionManager.none, version.xmax < horizon,
          transactions.status(of: version.xmax) == .aborted
        {
          changed.xmax = TransactionManager.none
          changed.next = number * HeapPage.rowCountMax + slot
        }
        if changed != version { page.replace(slot, changed) }
      }
    }
  }
}
