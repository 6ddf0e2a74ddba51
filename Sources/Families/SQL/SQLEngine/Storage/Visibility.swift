/// Decides which row versions are visible to a statement, like `HeapTupleSatisfiesMVCC`.
struct Visibility {
  let manager: TransactionManager
  let view: ReadView
  /// The ID of the statement's top-level transaction.
  let own: TransactionID
  /// The statement's command ID. Writes by earlier commands of the same transaction are visible.
  let command: UInt32

  /// Whether a row version is visible to the statement.
  func sees(_ version: RowVersion) -> Bool {
    !version.isRemoved && isPast(version.xmin, version.cmin)
      && (version.xmax == 0 || !isPast(version.xmax, version.cmax))
  }

  /// The snapshot's xmin: the lowest transaction ID whose commit the statement might not see.
  var oldestUnsettled: TransactionID { view.running.first.map { min($0, view.end) } ?? view.end }

  /// Appends the slots of the versions that are visible to the statement.
  func collect(_ versions: PageVersions, into places: inout [Int]) {
    // Adjacent versions usually have the same xmin, so cache the last result.
    var lastMin: TransactionID = 0
    var lastCommand: UInt32 = 0
    var isLastMinPast = false
    for (place, version) in versions.enumerated() {
      if version.isRemoved { continue }
      if version.xmin != lastMin || version.cmin != lastCommand {
        lastMin = version.xmin
        lastCommand = version.cmin
        isLastMinPast = isPast(lastMin, lastCommand)
      }
      if isLastMinPast, version.xmax == 0 || !isPast(version.xmax, version.cmax) {
        places.append(place)
      }
    }
  }

  /// Whether the writes of a given transaction and command are visible to this statement.
  @inline(__always)
  private func isPast(_ id: TransactionID, _ command: UInt32) -> Bool {
    switch manager.status(of: id) {
    case .committed: view.includes(manager.top(of: id)) || manager.top(of: id) == own
    case .aborted: false
    case .running: manager.top(of: id) == own && command < self.command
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
  case inDoubt(TransactionID)
  /// A committed transaction, or an earlier command of this one, deleted the version.
  case deleted(by: TransactionID)
  /// A committed transaction, or an earlier command of this one, updated the version.
  case replaced(by: TransactionID, next: Int)
  /// The current statement has already deleted or updated the version (`TM_SelfModified`).
  case endedBySelf
}

extension Visibility {
  /// The current state of a row version, regardless of the snapshot.
  func state(of version: RowVersion, index: Int) -> VersionState {
    if version.isRemoved { return .dead }
    switch manager.status(of: version.xmin) {
    case .aborted: return .dead
    case .running:
      if manager.top(of: version.xmin) != own { return .inDoubt(manager.top(of: version.xmin)) }
    case .committed: break
    }
    guard version.xmax != 0 else { return .live }
    switch manager.status(of: version.xmax) {
    case .aborted: return .live
    case .running:
      let top = manager.top(of: version.xmax)
      if top != own { return .inDoubt(top) }
      return version.cmax >= command
        ? .endedBySelf : ended(version.xmax, index: index, next: version.next)
    case .committed:
      return ended(version.xmax, index: index, next: version.next)
    }
  }

  private func ended(_ id: TransactionID, index: Int, next: Int) -> VersionState {
    next == index ? .deleted(by: id) : .replaced(by: id, next: next)
  }
}
