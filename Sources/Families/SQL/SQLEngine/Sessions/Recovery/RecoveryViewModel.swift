import EngineAPI
import Storage

/// A report of crash recovery at startup.
///
/// As in PostgreSQL, it has no undo phase: a transaction without a COMMIT record counts as aborted,
/// and its row versions stay in the table, invisible.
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
    guard !record.isShift else { return }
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
    let positions: WALPositions = database.walPositions
    func lines(_ items: [Pending.Item]) -> [Line] {
      items.filter { !$0.record.isHidden(in: database) }.map {
        Line(lsn: positions.lsn(at: $0.lsn), text: LogRecordSummary($0.record, database, session))
      }
    }
    redone = lines(newest.redone)
    for (index, items) in newest.lost.enumerated() { lost[index].undone = lines(items.reversed()) }
    newest = Pending()
  }

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: view, subject: "sql",
        facts: log.facts, body: .stack([.table(steps)] + (records.map { [.table($0)] } ?? [])),
        claim: claim))
  }

  private var steps: FigureTable {
    let start: String =
      checkpointFile.map { "\($0): \(counted(checkpointRowCount, "version"))" }
      ?? "no checkpoint"
    let outcomes: String =
      "\(committedCount) committed, \(rolledBackCount) rolled back, \(lost.count) incomplete"
      + (prepared.isEmpty ? "" : ", \(prepared.count) prepared")
    let rebuilt: String = "\(counted(indexCount, "index", "indexes")) (only Loupe does this)"
    return FigureTable(
      [.init("step"), .init("result")],
      rows: [
        FigureTable.Row(["checkpoint", start], role: .dim),
        FigureTable.Row(["redo", "\(counted(log.recordCount, "record")) replayed"]),
        FigureTable.Row(["transactions", outcomes]),
      ] + (indexCount > 0 ? [FigureTable.Row(["rebuild", rebuilt], role: .dim)] : []))
  }

  /// The last records of the WAL and of the incomplete transactions, in the order of the WAL.
  private var records: FigureTable? {
    let unfinished: [Line] = lost.prefix(Self.lostShownMax).flatMap(\.undone)
    let earlier: [Line] = unfinished.filter { !redone.contains($0) }.sorted { $0.lsn < $1.lsn }
    let rows: [FigureTable.Row] = (earlier + redone).map { line in
      let text: LogRecordSummary = line.text
      let isAborted: Bool = lost.contains { "\($0.transaction)" == text.transaction }
      return FigureTable.Row(
        [
          WriteAheadLog.text(ofLSN: line.lsn), text.transaction + (isAborted ? " aborted" : ""),
          text.operation, text.target, text.change,
        ], role: isAborted ? .warning : .plain)
    }
    guard !rows.isEmpty else { return nil }
    return FigureTable(
      [
        .init("LSN", alignsRight: true), .init("txn"), .init("operation"), .init("table (key)"),
        .init("before → after"),
      ], rows: rows, omittedCount: max(0, log.recordCount - rows.count),
      omittedWhat: "earlier records")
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
        names.joined(separator: ", ") + (others > 0 ? " and \(others) more" : "")
          + " had no COMMIT record, so \(agreeing(lost.count, "its", "their")) replayed changes "
          + "stay invisible")
    }
    return Claim(parts.joined(separator: "; "), .observation)
  }
}
