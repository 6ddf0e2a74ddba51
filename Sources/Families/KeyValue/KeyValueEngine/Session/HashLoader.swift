import DataFormats
import EngineAPI

/// Imports the rows of a file as hashes, one hash per row.
///
///     id,name          stock:7 ─► id "7", name "nut"
///     7,nut    ──►
///
/// The key is the table name followed by the row's key, or by the row number if no column is
/// unique. Empty cells produce no field.
final class HashLoader: DetailedLoader {
  let columns: [TableShape.Column]
  let target: String
  private(set) var inferredSettings: [InferredSetting]
  private let session: KeyValueSession
  private let prefix: [UInt8]
  private let keyIndex: Int?
  /// In a cluster, the keys of one command must be in one slot.
  private let keysPerRemoval: Int
  private var rowCount = 0
  /// The keys created so far, for rollback.
  private var createdKeys = RowBatch(columnCount: 1)

  init(_ table: TableShape, in session: KeyValueSession) throws(EngineError) {
    guard session.queuedCommands == nil else {
      throw .reply("ERR a file can't be imported between MULTI and EXEC")
    }
    self.session = try session.sessionOverAllKeys()
    keysPerRemoval = session.engine.clusterMode == nil ? 1000 : 1
    columns = table.columns
    keyIndex = table.keyIndex
    prefix = Array("\(table.name):".utf8)
    let names = table.keyIndex.map { "\(table.name):<\(table.columns[$0].name)>" }
    target = "hashes \(names ?? "\(table.name):<number of the row>")"
    inferredSettings = [
      InferredSetting(
        table.keyIndex.map {
          "\(table.columns[$0].name) is the key of each hash, because it is unique"
        }
          ?? "each hash uses its row number as its key",
        otherwise: table.keyIndex == nil ? "key=COLUMN" : "key=none")
    ]
  }

  var storedCount: Int? { createdKeys.rowCount }

  /// The rollback has each key as a word, in the log and in the undo history.
  var reserveBytes: Int { 3 * createdKeys.sizeBytes + 64 * createdKeys.rowCount }

  var setupStatements: [RawStatement] { [] }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    let fields = columns.map { Array($0.name.utf8) }
    let database = session.engine.keyspace.databases[session.databaseIndex]
    var statements: [RawStatement] = []
    for row in 0..<batch.rowCount {
      rowCount += 1
      let id = keyIndex.flatMap { batch.cell(row: row, column: $0) }.map { Array($0) }
      let key = prefix + (id ?? Array(String(rowCount).utf8))
      guard key.withUnsafeBytes({ database.pointee.table.find($0) }) == nil else {
        throw .reply(
          "ERR the key '\(String(decoding: key, as: UTF8.self))' already exists", .conflict,
          hint: "Use `into NAME` to choose another key prefix, or UNLINK to remove the old keys.")
      }
      var words = [Array("HSET".utf8), key]
      for (column, field) in fields.enumerated() {
        if let cell = batch.cell(row: row, column: column) { words += [field, Array(cell)] }
      }
      guard words.count > 2 else {
        let note = InferredSetting(
          "rows without any value are skipped, because a hash cannot be empty")
        if !inferredSettings.contains(note) { inferredSettings.append(note) }
        continue
      }
      createdKeys.append(key)
      statements.append(.words(words))
    }
    return statements
  }

  var finishStatements: [RawStatement] { [] }

  var rollbackStatements: [RawStatement] {
    stride(from: 0, to: createdKeys.rowCount, by: keysPerRemoval).map { start in
      let end = min(start + keysPerRemoval, createdKeys.rowCount)
      return .words(
        [Array("UNLINK".utf8)]
          + (start..<end).compactMap { createdKeys.cell(row: $0, column: 0).map { Array($0) } })
    }
  }
}

extension KeyValueSession {
  var requiresKeys: Bool { true }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    try HashLoader(table, in: self)
  }

  func exportSource(_ text: String) throws(EngineError) -> ExportedRows? {
    .rows(try HashRows(named: ExportedName.read(text) ?? text, in: sessionOverAllKeys()))
  }
}
