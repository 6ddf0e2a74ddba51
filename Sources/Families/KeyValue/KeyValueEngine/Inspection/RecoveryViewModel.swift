import EngineAPI
import Storage

/// The results of recovery at startup.
struct RecoveryViewModel: ViewModel {
  /// The maximum number of records shown; the newest are kept.
  static let recordsShownMax = 8

  var snapshotFile: String?
  var snapshotKeyCount = 0
  var log = LogRecovery()
  var keyCount = 0
  var newestRecords: [Line] = []

  struct Line: Equatable, Sendable {
    var lsn: UInt64
    var text: String
  }

  func figure() -> Figure {
    var rows: [FigureTable.Row] = []
    if let snapshotFile {
      rows.append(
        FigureTable.Row(["", "\(snapshotFile): \(counted(snapshotKeyCount, "key"))"], role: .dim))
    }
    rows += newestRecords.map { FigureTable.Row([WriteAheadLog.text(ofLSN: $0.lsn), $0.text]) }
    let table = FigureTable(
      [.init("LSN", alignsRight: true), .init("record")], rows: rows,
      omittedCount: log.recordCount - newestRecords.count, omittedWhat: "earlier records")
    return .panel(
      Figure.Panel(
        title: "recovery", subject: "kv",
        facts: log.facts, body: .table(table), claim: claim))
  }

  /// This cannot be rechecked, because recovery has already truncated the unreadable tail.
  var claim: Claim? {
    let keys = counted(keyCount, "key was recovered", "keys were recovered")
    return Claim("\(keys); \(log.tailSummary)", .observation)
  }
}
