import EngineAPI
import Storage

/// The result of commit log recovery at startup.
struct RecoveryViewModel: ViewModel {
  /// The number of most recent records to show.
  static let recordsShownMax = 8

  var log = LogRecovery()
  var tableCount = 0
  var newestRecords: [String] = []
  /// The table IDs and cell counts of the newest records, kept until the table names are known.
  private var newest: [[Part]] = []

  private struct Part: Equatable, Sendable {
    var table: UInt32
    var changeCount: Int
  }

  mutating func note(_ record: CommitLogRecord) {
    if newest.count == Self.recordsShownMax { newest.removeFirst() }
    newest.append(
      record.mutation.parts.map { Part(table: $0.table, changeCount: $0.changes.count) })
  }

  /// Formats the newest records with their table names.
  mutating func resolveTableNames(_ tables: [TableSchema]) {
    newestRecords = newest.map { parts in
      parts.map { part in
        let name = tables.first { $0.id == part.table }?.qualifiedName ?? "a dropped table"
        return "\(counted(part.changeCount, "cell")) → \(name)"
      }.joined(separator: ", ")
    }
    newest = []
  }

  func figure() -> Figure {
    let table = FigureTable(
      [.init("record")], rows: newestRecords.map { FigureTable.Row([$0]) },
      omittedCount: log.recordCount - newestRecords.count, omittedWhat: "earlier records")
    return .panel(
      Figure.Panel(
        title: "recovery", subject: "cql",
        facts: log.facts, body: .table(table), claim: claim))
  }

  /// This is only an observation: recovery has already truncated the unreadable tail of the log.
  var claim: Claim? {
    let writes = counted(log.recordCount, "write was", "writes were")
    return Claim(
      "\(writes) replayed into memtables; \(log.tailSummary)", .observation)
  }
}
