import EngineAPI
import Storage

extension SQLEngine {
  /// All records of `\view sql.wal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    guard let log = database.log.log, let view = WALViewModel(self, recordCountMax: 0)
    else { return nil }
    let session = SQLSession(name: "wal", number: 0, engine: self)
    let stored: ItemList? = try log.itemList(
      of: view, columns: WALViewModel.recordColumns, hasSecret: hasPasswordColumn
    ) { [database] lsn, payload in
      guard let record = try? LogRecord(payload) else { return ["", "?"] }
      guard !record.isHidden(in: database) else { return ["", ""] }
      return WALViewModel.cells(
        LogRecordSummary(record, database, session),
        durability: database.log.recentCommits.first { $0.lsn == lsn }?.durability)
    }
    return stored.map(reporting)
  }

  /// Gives the records of a list the LSNs that SQL functions report, and drops the hidden ones.
  private func reporting(_ stored: ItemList) -> ItemList {
    let positions: WALPositions = database.walPositions
    let (textColumn, sizeColumn): (Int, Int) = (2, 3)
    func storedKey(_ key: String) -> String {
      let halves: [UInt32?] = key.split(separator: "/").map { UInt32($0, radix: 16) }
      guard halves.count == 2, let high = halves[0], let low = halves[1] else { return key }
      return "\(positions.recordPosition(at: UInt64(high) << 32 | UInt64(low)))"
    }
    var list: ItemList = stored
    let hasUnlogged: Bool = database.catalog.userRelations.contains(where: \.isUnlogged)
    list.count = hasUnlogged ? nil : stored.count.map { max(0, $0 - database.log.shiftRecordCount) }
    list.scan = { (start, isBackward, visit) throws(EngineError) in
      try stored.scan(start.map(storedKey), isBackward) { row in
        let cells: [String] = row.content.cells
        guard !cells[textColumn].isEmpty else { return true }
        guard let position = UInt64(row.key), let size = Int(cells[sizeColumn]) else {
          return visit(row)
        }
        var row: ItemList.Row = row
        row.content.texts[0] = FigureText(
          WALViewModel.text(positions.lsn(at: position)),
          row.content.role == .plain ? .dim : .plain)
        row.content.texts[sizeColumn] = FigureText(
          "\(positions.sizeBytes(ofRecordAt: position, storedSizeBytes: size))")
        return visit(row)
      }
    }
    list.open = { (key) throws(EngineError) in
      var opened: ItemList? = try stored.open(storedKey(key))
      if let position = UInt64(storedKey(key)) {
        opened?.panel.subject =
          stored.panel.subject + " " + WALViewModel.text(positions.lsn(at: position))
      }
      return opened
    }
    return list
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
