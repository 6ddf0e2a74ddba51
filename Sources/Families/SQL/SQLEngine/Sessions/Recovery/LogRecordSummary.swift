import EngineAPI
import SQLSyntax

/// A WAL record formatted as a table row: its operation, target, and change.
struct LogRecordSummary: Equatable, Sendable {
  /// The transaction ID, or empty if the record does not belong to a transaction.
  var transaction: String
  var operation: String
  /// The affected table and row key, or the affected catalog object.
  var target: String
  /// The old and new values.
  var change: String

  /// Values longer than this are truncated.
  static let valueLengthMax = 100
  static let changeLengthMax = 300

  init(_ record: LogRecord, _ database: Database, _ session: SQLSession) {
    (transaction, operation, target, change) = ("", "", "", "")
    switch record {
    case .change(let rows, let writer):
      transaction = String(writer.transaction)
      operation = rows.word
      let table = TableText(rows.heap, database, session)
      target = table.name
      describe(rows, table)
    case .object(let images, let writer):
      transaction = String(writer.transaction)
      operation = images.before == nil ? "CREATE" : images.after == nil ? "DROP" : "ALTER"
      target = Self.name(images)
      let sizes = [images.before, images.after].map { $0.map { "\($0.count) B" } ?? "—" }
      change = sizes.joined(separator: " → ")
    case .sequence(let id, let state):
      operation = "SEQUENCE"
      target = database.catalog.relations.first { $0.heap == id }?.name ?? "a dropped sequence"
      change = "→ \(state.last)\(state.isCalled ? "" : " (next)")"
    case .commit(let end): describe(end, "COMMIT")
    case .prepare(let end, let state):
      describe(end, "PREPARE")
      target = Deparser.literal(state.name)
    case .abort(let end):
      transaction = String(end.transaction)
      operation = "ABORT"
      let isWhole = end.parts.contains { $0.contains(end.transaction) }
      change = isWhole ? "" : "subtransaction"
    case .counters: (operation, change) = ("COUNTERS", "(only in Loupe)")
    case .rewrite(let heap, let index, _, _):
      operation = "REWRITE"
      target = TableText(heap, database, session).name
      change = "version \(index)"
    case .fill(let heap, let attribute, _):
      operation = "FILL"
      target = TableText(heap, database, session).name
      change = "column \(attribute + 1)"
    case .empty(let heap):
      operation = "EMPTY"
      target = TableText(heap, database, session).name
    case .vacuum(let heap, let removed, _):
      operation = "VACUUM"
      target = TableText(heap, database, session).name
      change = "\(counted(removed.reduce(0) { $0 + $1.count }, "version")) removed"
    case .statistics(let heap, _):
      operation = "ANALYZE"
      target = TableText(heap, database, session).name
    case .note(let note): describe(note, database, session)
    case .layout(let storage, let record):
      (operation, change) = record.summary
      target = Self.name(ofStorage: storage, database, session)
    }
    if change.count > Self.changeLengthMax {
      change = change.prefix(Self.changeLengthMax - 1) + "…"
    }
  }

  private mutating func describe(_ end: LogRecord.TransactionEnd, _ word: String) {
    transaction = String(end.transaction)
    operation = word
    change = "at " + Self.text(time: end.time)
  }

  private mutating func describe(
    _ note: LogicalDecodingRecord, _ database: Database, _ session: SQLSession
  ) {
    switch note {
    case .slot(let slot):
      operation = "SLOT"
      target = slot.name
      change = "confirmed up to \(LogSequenceNumber.text(slot.confirmed))"
    case .dropped(let name):
      operation = "SLOT"
      target = name
      change = "dropped"
    case .truncated(let heaps, _, _, let writer):
      transaction = String(writer.transaction)
      operation = "TRUNCATE"
      target = heaps.map { TableText($0, database, session).name }.joined(separator: ", ")
    case .copied(let heap, let writer):
      transaction = String(writer.transaction)
      operation = "COPIED"
      target = TableText(heap, database, session).name
    }
  }

  private static func name(ofStorage id: ObjectID, _ database: Database, _ session: SQLSession)
    -> String
  {
    let indexes = database.catalog.userRelations.flatMap(\.indexes).map(database.catalog.index)
    return indexes.first { $0?.storage == id }??.name ?? TableText(id, database, session).name
  }

  private static func text(time: Int64) -> String {
    String(
      decoding: DateTimeText.printed(time, as: .timestamp, SQLSettings()), as: UTF8.self)
  }

  private mutating func describe(_ rows: LogRecord.RowChange, _ table: TableText) {
    switch rows {
    case .insert(_, _, let inserted):
      guard let row = try? inserted.firstRow() else { return }
      let count = inserted.count
      if count == 1 { target += table.key(of: row) }
      change = "→ " + table.text(of: row) + (count > 1 ? " and \(count - 1) more" : "")
    case .update(_, _, let new, _, let changes):
      target += table.key(ofVersion: new)
      // With logical decoding, the record contains all columns, so show only those that changed.
      change = changes.filter { $0.before != $0.after }.map { change in
        let texts = [change.before, change.after].map {
          table.text(of: $0.value, attribute: change.attribute)
        }
        return "\(table.columnName(change.attribute)) \(texts[0]) → \(texts[1])"
      }.joined(separator: ", ")
    case .delete(_, _, let bytes):
      guard let row = Self.row(bytes) else { return }
      target += table.key(of: row)
      change = table.text(of: row) + " →"
    }
  }

  private static func row(_ bytes: [UInt8]) -> [SQLValue]? {
    bytes.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      return try? reader.list { (reader) throws(RecordError) in try reader.value() }
    }
  }

  /// The object's kind and name, read from the newest image in the record because the object may no
  /// longer exist.
  private static func name(_ images: LogRecord.ObjectImages) -> String {
    guard let bytes = images.after ?? images.before,
      let (kind, name) = ObjectCodec.title(of: bytes)
    else { return "object \(images.id)" }
    return "\(kind) \(name)"
  }
}

/// Formats names and values for a table, which WAL records identify by its heap ID.
struct TableText {
  let name: String
  private let relation: Relation?
  private let heap: Heap?
  private let session: SQLSession

  init(_ heap: ObjectID, _ database: Database, _ session: SQLSession) {
    relation = database.catalog.relations.first { $0.heap == heap && $0.heap != 0 }
    name = relation?.name ?? "heap \(heap)"
    self.heap = database.heaps[heap]
    self.session = session
  }

  /// The row's primary key, in parentheses; empty if the table has none.
  func key(of row: [SQLValue]) -> String {
    let columns = relation?.constraints.lazy.compactMap { constraint -> [Int]? in
      if case .primaryKey = constraint.kind { constraint.columns } else { nil }
    }.first
    guard let columns, columns.allSatisfy({ $0 < row.count }) else { return "" }
    return " (" + columns.map { text(of: row[$0], attribute: $0) }.joined(separator: ", ") + ")"
  }

  func key(ofVersion index: Int) -> String {
    guard let heap, index < heap.versionCount, !heap.version(index).isRemoved else { return "" }
    return key(of: heap.row(index))
  }

  func columnName(_ attribute: Int) -> String {
    guard let relation, attribute < relation.columns.count else { return "column \(attribute + 1)" }
    return relation.columns[attribute].name
  }

  func text(of row: [SQLValue]) -> String {
    let missing = max(0, (relation?.columns.count ?? 0) - row.count)
    let parts = (row + repeatElement(.null, count: missing)).enumerated().compactMap {
      attribute, value -> String? in
      // A column that was rolled back leaves its values behind.
      if let relation, attribute >= relation.columns.count,
        attribute >= session.engine.loggedCatalog.relation(relation.id)?.columns.count ?? 0
      {
        return nil
      }
      if let relation,
        attribute < relation.columns.count ? relation.columns[attribute].isDropped : value.isNull
      {
        return nil
      }
      return text(of: value, attribute: attribute)
    }
    return "(" + parts.joined(separator: ", ") + ")"
  }

  /// Formats a column value without truncating it.
  func fullText(_ value: SQLValue, attribute: Int) -> String {
    if value.isNull { return "null" }
    guard let relation, attribute < relation.columns.count else { return "…" }
    var context = session.evaluation
    let printed = try? TextForm.printed(value, as: relation.columns[attribute].type, &context)
    return String(decoding: printed ?? Array("…".utf8), as: UTF8.self)
  }

  func text(of value: SQLValue, attribute: Int) -> String {
    let text = fullText(value, attribute: attribute)
    let isLong = text.count > LogRecordSummary.valueLengthMax
    return isLong ? text.prefix(LogRecordSummary.valueLengthMax - 1) + "…" : text
  }
}

extension LogRecord {
  /// Whether the record only stores the shift of LSNs (``WALPositions``).
  var isShift: Bool {
    if case .sequence(WALPositions.shiftID, _) = self { true } else { false }
  }

  /// Whether views leave the record out. Loupe logs the rows of unlogged tables for `\undo`, but a
  /// crash discards them.
  func isHidden(in database: Database) -> Bool {
    guard case .change(let rows, _) = self else { return isShift }
    return database.catalog.userRelations.contains { $0.heap == rows.heap && $0.isUnlogged }
  }
}

extension LogRecord.RowChange {
  var word: String {
    switch self {
    case .insert: "INSERT"
    case .update: "UPDATE"
    case .delete: "DELETE"
    }
  }
}
