import EngineAPI
import Storage

extension SQLEngine {
  /// All records of `\view sql.wal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    guard let log = database.log.log, let view = WALViewModel(self, recordCountMax: 0)
    else { return nil }
    let session = SQLSession(name: "wal", number: 0, engine: self)
    return try log.itemList(
      of: view, columns: WALViewModel.recordColumns, hasSecret: hasPasswordColumn
    ) { [database] lsn, payload in
      guard let record = try? LogRecord(payload) else { return ["", "?"] }
      return WALViewModel.cells(
        LogRecordSummary(record, database, session),
        durability: database.log.recentCommits.first { $0.lsn == lsn }?.durability)
    }
  }

  /// Whether a record has values of a table with a column that is named like a password. A record
  /// has no column names, so this is also assumed once the table or a column has been dropped.
  private func hasPasswordColumn(_ payload: [UInt8]) -> Bool {
    let heap: ObjectID
    switch try? LogRecord(payload) {
    case .change(let rows, _): heap = rows.heap
    case .rewrite(let id, _, _, _), .fill(let id, _, _), .statistics(let id, _): heap = id
    case nil: return true
    default: return false
    }
    guard let table = database.catalog.relations.first(where: { $0.heap == heap })
    else { return true }
    return table.columns.contains { $0.isDropped || SecretText.isIn(Array($0.name.utf8)) }
  }
}
