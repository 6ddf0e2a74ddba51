import DataFormats
import EngineAPI

/// Loads the rows of a file into a new table, in batches.
///
/// Every table needs a primary key, so the loader uses a column with unique values, or else the row
/// number. It cannot load into an existing table, because writes are upserts and could not be
/// rolled back.
final class TableLoader: BulkLoader {
  /// The keyspace to use if the session has none.
  fileprivate static let keyspaceName = "imported"
  private static let rowNumberColumnName = "row"

  let target: String
  let columns: [TableShape.Column]
  private(set) var inferredSettings: [InferredSetting] = []
  private let copy: String
  private let creations: [String]
  private let removals: [String]
  private let numberColumn: String?
  private let keyIndex: Int?
  private var rowCount = 0

  init(_ table: TableShape, in session: WideColumnSession) throws(EngineError) {
    let parts = Self.parts(of: table.name)
    let keyspace = parts.count == 2 ? parts[0] : session.keyspace ?? Self.keyspaceName
    let tableName = parts.last ?? table.name
    let name = "\(CQLType.quotedIfNeeded(keyspace)).\(CQLType.quotedIfNeeded(tableName))"
    guard session.engine.schema.catalog.table(keyspace, tableName) == nil else {
      throw .tableAlreadyExists(name)
    }
    columns = table.columns.map { TableShape.Column(Self.folded($0.name), $0.type) }
    let names = columns.map { CQLType.quotedIfNeeded($0.name) }
    var types = zip(names, columns).map { "\($0) \(Self.type(for: $1.type).name)" }
    if let index = table.keyIndex {
      numberColumn = nil
      types[index] += " PRIMARY KEY"
      inferredSettings.append(
        InferredSetting(
          "\(names[index]) is the primary key, because it is unique", otherwise: "key=none"))
    } else {
      let taken = names.contains(Self.rowNumberColumnName)
      let number = taken ? "row_number" : Self.rowNumberColumnName
      numberColumn = number
      types.insert("\(number) bigint PRIMARY KEY", at: 0)
      inferredSettings.append(
        InferredSetting(
          "the primary key is \(number), the row's number", otherwise: "key=COLUMN"))
    }
    target = "table \(name)"
    keyIndex = table.keyIndex
    let list = ((numberColumn.map { [$0] } ?? []) + names).joined(separator: ", ")
    copy = "COPY \(name) (\(list)) FROM STDIN;"
    var creations = ["CREATE TABLE \(name) (\(types.joined(separator: ", ")))"]
    var removals = ["DROP TABLE IF EXISTS \(name)"]
    if session.engine.schema.catalog.keyspaces[keyspace] == nil, parts.count < 2 {
      let quoted = CQLType.quotedIfNeeded(keyspace)
      creations.insert(
        "CREATE KEYSPACE \(quoted) WITH replication = "
          + "{'class': 'SimpleStrategy', 'replication_factor': 1}", at: 0)
      removals.append("DROP KEYSPACE IF EXISTS \(quoted)")
    }
    if session.keyspace == nil, parts.count < 2 {
      inferredSettings.append(
        InferredSetting(
          "the keyspace is \(keyspace), because none is selected", otherwise: "into KEYSPACE.NAME"))
    }
    self.creations = creations
    self.removals = removals
  }

  /// Splits `table` or `keyspace.table`.
  fileprivate static func parts(of name: String) -> [String] {
    name.split(separator: ".", maxSplits: 1).map { folded(String($0)) }
  }

  /// Lowercases a name as CQL does for an unquoted identifier.
  private static func folded(_ name: String) -> String {
    name.utf8.allSatisfy({ ASCII.isWord($0) }) ? name.lowercased() : name
  }

  private static func type(for type: ValueType) -> CQLType {
    switch type {
    case .boolean: .boolean
    case .integer: .bigint
    case .decimal: .decimal
    case .real: .double
    case .date: .date
    case .time: .time
    case .timestamp, .instant: .timestamp
    case .json, .text: .text
    }
  }

  var setupStatements: [RawStatement] { creations.map { .text($0) } }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    try checkTimestamps(in: batch)
    var rows = ImportBatch(capacity: 2 * batch.sizeBytes)
    let types = columns.map { Self.type(for: $0.type) }
    try batch.forEachCell { (column, cell) throws(EngineError) in
      if column == 0, numberColumn != nil {
        rowCount += 1
        BigEndian.bytes(Int64(rowCount)).withUnsafeBufferPointer { rows.append($0) }
      }
      guard let cell, types[column] != .text else { return rows.append(cell) }
      let value = try types[column].value(parsing: String(decoding: cell, as: UTF8.self))
      value.withUnsafeBufferPointer { rows.append($0) }
    }
    return [.text(rows.attached(to: copy))]
  }

  /// Timestamps have millisecond precision, so rows whose keys differ by less would overwrite each
  /// other.
  private func checkTimestamps(in batch: RowBatch) throws(EngineError) {
    for (index, column) in columns.enumerated() where [.timestamp, .instant].contains(column.type) {
      let isTruncated = (0..<batch.rowCount).contains { row in
        DecimalDigits.fractionCount(ofTime: batch.cell(row: row, column: index) ?? []) > 3
      }
      guard isTruncated else { continue }
      guard index != keyIndex else {
        throw EngineError(
          "import", .usage, "the key \(column.name) has times that are finer than milliseconds",
          hint: "Use `key none` to number the rows, or `types \(column.name)=text`.")
      }
      let note = InferredSetting("times in \(column.name) are truncated to milliseconds")
      if !inferredSettings.contains(note) { inferredSettings.append(note) }
    }
  }

  var finishStatements: [RawStatement] { [] }

  var rollbackStatements: [RawStatement] { removals.map { .text($0) } }
}

extension EngineError {
  /// A file can be loaded only into a new table.
  fileprivate static func tableAlreadyExists(_ name: String) -> EngineError {
    EngineError(
      "AlreadyExistsException", .conflict, "table \(name) already exists",
      hint: "Use `into NAME` to choose another name, or DROP TABLE \(name) first.")
  }
}

extension WideColumnSession {
  var requiresKeys: Bool { true }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    try TableLoader(table, in: self)
  }

  func exportSource(_ text: String) throws(EngineError) -> ExportedRows? {
    guard let name = ExportedName.read(text) else { return .statement(text) }
    var parts =
      text.contains("\"") ? [text] : TableLoader.parts(of: name).map(CQLType.quotedIfNeeded)
    let imported = TableLoader.keyspaceName
    if keyspace == nil, let table = TableLoader.parts(of: name).first, !name.contains("."),
      engine.schema.catalog.table(imported, table) != nil
    {
      parts = [imported, CQLType.quotedIfNeeded(table)]
    }
    return .statement("SELECT * FROM \(parts.joined(separator: "."))")
  }
}
