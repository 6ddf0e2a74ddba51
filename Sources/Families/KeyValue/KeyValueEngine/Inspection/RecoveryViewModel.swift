import EngineAPI
import Storage

/// The results of recovery at startup.
struct RecoveryViewModel: ViewModel {
  /// The maximum number of records shown; the newest are kept.
  static let recordsShownMax = 8
  /// A longer command is truncated.
  private static let commandSizeBytesMax = 200

  var snapshotFile: String?
  var snapshotKeyCount = 0
  var log = LogRecovery()
  var keyCount = 0
  var newestRecords: [Line] = []

  struct Line: Equatable, Sendable {
    var lsn: UInt64
    var text: String
  }

  static func text(_ record: CommandLog.Record) -> String {
    // In a transaction's record, each command follows a SELECT of its database.
    let commands = stride(from: record.commands.count > 1 ? 1 : 0, to: record.commands.count, by: 2)
      .map { record.commands[$0] }
    let first = commands.first.map { words in
      var (shown, room) = ([String](), commandSizeBytesMax)
      for word in words {
        shown.append(room > 0 ? QuotedBytes.plain(Array(word.prefix(room))) : "")
        room -= word.count + 1
        if room < -1 { return shown.joined(separator: " ") + "…" }
      }
      return shown.joined(separator: " ")
    }
    let more = commands.count > 1 ? " (+\(commands.count - 1) in the same record)" : ""
    return (first ?? "") + more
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
