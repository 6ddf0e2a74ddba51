import EngineAPI
import Storage

/// A report of crash recovery at startup, covering the analysis, redo, and undo phases.
struct RecoveryViewModel: ViewModel {
  /// The maximum numbers of records shown from the end of the WAL and from each uncommitted
  /// transaction.
  static let recordsShownMax = 5
  static let lostShownMax = 4

  struct Line: Equatable, Sendable {
    var lsn: UInt64
    var text: LogRecordSummary
  }

  /// A transaction that was still in progress at the crash.
  struct Lost: Equatable, Sendable {
    var transaction: TransactionID
    var recordCount: Int
    /// The transaction's most recent WAL records.
    var undone: [Line] = []
  }

  var checkpointFile: String?
  var checkpointRowCount = 0
  var log = LogRecovery()
  var committedCount = 0
  var rolledBackCount = 0
  var lost: [Lost] = []
  /// The identifiers of the prepared transactions awaiting COMMIT PREPARED.
  var prepared: [String] = []
  var objectCount = 0
  var indexCount = 0
  /// One sentence for each index that could not be rebuilt.
  var warnings: [String] = []
  /// The name of the view that shows the report.
  var view = "recovery"
  /// The last records replayed from the WAL.
  var redone: [Line] = []

  /// Records not yet formatted, because object names are unavailable until the catalog is
  /// recovered.
  private var newest = Pending()

  private struct Pending: Equatable, Sendable {
    var redone: [Item] = []
    var lost: [[Item]] = []

    struct Item: Equatable, Sendable {
      var lsn: UInt64
      var record: LogRecord
    }
  }

  mutating func note(_ record: LogRecord, _ lsn: UInt64) {
    if newest.redone.count == Self.recordsShownMax { newest.redone.removeFirst() }
    newest.redone.append(Pending.Item(lsn: lsn, record: record))
  }

  mutating func noteLost(_ id: TransactionID, _ transaction: Recovery.OpenTransaction) {
    lost.append(Lost(transaction: id, recordCount: transaction.recordCount))
    newest.lost.append(
      transaction.recentRecords.map { Pending.Item(lsn: $0.lsn, record: $0.record) })
  }

  /// Formats the pending records once the catalog has been recovered.
  mutating func resolve(_ database: Database, _ session: SQLSession) {
    let line = { (item: Pending.Item) in
      Line(lsn: item.lsn, text: LogRecordSummary(item.record, database, session))
    }
    redone = newest.redone.map(line)
    for (index, items) in newest.lost.enumerated() {
      lost[index].undone = items.reversed().map(line)
    }
    newest = Pending()
  }

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: view, subject: "sql",
        facts: log.facts, body: .stack([.table(phases), .table(records)]), claim: claim))
  }

  private var phases: FigureTable {
    let start =
      checkpointFile.map { "\($0): \(counted(checkpointRowCount, "version"))" }
      ?? "no checkpoint"
    let undoneCount = lost.reduce(0) { $0 + $1.recordCount }
    return FigureTable(
      [.init("phase"), .init("result")],
      rows: [
        FigureTable.Row(["checkpoint", start], role: .dim),
        FigureTable.Row([
          "analysis",
          "\(committedCount) committed, \(rolledBackCount) rolled back, \(lost.count) incomplete"
            + (prepared.isEmpty ? "" : ", \(prepared.count) prepared"),
        ]),
        FigureTable.Row(["redo", "\(counted(log.recordCount, "record")) replayed"]),
        FigureTable.Row([
          "undo",
          "\(counted(undoneCount, "record")) of \(counted(lost.count, "transaction"))",
        ]),
        FigureTable.Row(
          [
            "rebuild",
            "\(counted(objectCount, "object")), \(counted(indexCount, "index", "indexes"))",
          ], role: .dim),
      ])
  }

  private var records: FigureTable {
    var rows = redone.map { Self.row("redo", $0, .plain) }
    for transaction in lost.prefix(Self.lostShownMax) {
      rows += transaction.undone.map { Self.row("undo", $0, .warning) }
    }
    return FigureTable(
      [
        .init("phase"), .init("LSN", alignsRight: true), .init("txn", alignsRight: true),
        .init("operation"), .init("table (key)"), .init("before → after"),
      ], rows: rows, omittedCount: max(0, log.recordCount - redone.count),
      omittedWhat: "earlier records")
  }

  private static func row(_ phase: String, _ line: Line, _ role: Figure.Role) -> FigureTable.Row {
    FigureTable.Row(
      [
        phase, WriteAheadLog.text(ofLSN: line.lsn), line.text.transaction, line.text.operation,
        line.text.target, line.text.change,
      ], role: role)
  }

  var claim: Claim? {
    var parts = warnings
    if let cut = log.cut {
      parts.append(
        "the last \(counted(cut.sizeBytes, "byte")) of \(cut.file) could not be read and "
          + "\(agreeing(cut.sizeBytes, "was", "were")) truncated (\(cut.reason))")
    }
    if log.recordCount == 0, log.cut == nil {
      parts.append(
        checkpointFile == nil
          ? "the disk was empty"
          : "the last checkpoint included every change, so no WAL "
            + "records were replayed")
    } else if lost.isEmpty {
      parts.append(
        "every transaction in the WAL had finished" + (prepared.isEmpty ? "" : " or was prepared"))
    } else {
      let names = lost.prefix(Self.lostShownMax).map { "T\($0.transaction)" }
      let others = lost.count - names.count
      parts.append(
        "recovery rolled back " + names.joined(separator: ", ")
          + (others > 0 ? " and \(others) more" : "")
          + ", which had no COMMIT record")
    }
    return Claim(parts.joined(separator: "; "), .observation)
  }
}
