import EngineAPI
import Storage

extension WideColumnEngine {
  /// All records of `\view cql.wal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    let tables = schema.tablesByID
    return try store.log.log.itemList(
      of: viewModel(of: "cql.wal", arguments: []),
      hasSecret: { CommitLogRecord($0)?.hasPasswordColumn(in: tables) ?? true },
      describe: { _, payload in [CommitLogRecord(payload)?.summary(in: tables) ?? "?"] })
  }
}

extension CommitLogRecord {
  /// Describes the record in one line: each table, with its first change.
  func summary(in tables: [UInt32: TableSchema]) -> String {
    mutation.parts.map { part in
      let table = tables[part.table]
      let first = part.changes.first.flatMap { change -> String? in
        guard let table else { return nil }
        let writer = CellKeyFormatter(table: table)
        switch change {
        case .put(let key, _): return writer.text(of: key)
        case .delete(let range, _, _): return "✝ \(writer.text(of: range.lower))"
        }
      }
      let count = part.changes.count > 1 ? " +\(part.changes.count - 1)" : ""
      return "\(table?.qualifiedName ?? "(dropped)") \(first ?? "")\(count)"
    }.joined(separator: ", ")
  }

  /// Whether the record writes to a table with a column that is named like a password. A record
  /// has no column names, so this is also assumed of a table that has been dropped.
  fileprivate func hasPasswordColumn(in tables: [UInt32: TableSchema]) -> Bool {
    mutation.parts.contains { part in
      guard let table = tables[part.table] else { return true }
      let names = table.columns.map(\.name) + table.dropped.map(\.column.name)
      return names.contains { SecretText.isIn(Array($0.utf8)) }
    }
  }
}
