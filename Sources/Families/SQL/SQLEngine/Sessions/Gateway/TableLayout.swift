import EngineAPI

/// The keys and values that represent a table in a ``GatewayStore``.
///
///     keyspace            key                               value
///     the table           the primary key, or a hidden one  the columns
///     each other B-tree   the index key, then the row key   the row key
///
/// A keyspace has the ID of an index's or a heap's storage, so a rewritten table gets new ones.
struct TableLayout {
  let table: Relation
  /// Nil also for a deferrable key, whose check a session can turn off.
  let primary: IndexDefinition?
  let secondaries: [IndexDefinition]
  /// All indexes that the cache maintains.
  let indexes: [IndexDefinition]

  var keyspace: ObjectID { primary?.storage ?? table.heap }
  var keyspaces: [ObjectID] { [keyspace] + secondaries.map(\.storage) }

  /// - Returns: nil if the store has no rows for the relation.
  init?(_ id: ObjectID, in catalog: Catalog) {
    guard id >= Catalog.firstUserID, let table = catalog.relation(id), !table.isTemporary,
      table.kind == .table || table.kind == .materializedView, !table.isPartitioned
    else { return nil }
    let key = table.constraints.first {
      if case .primaryKey = $0.kind { !$0.isDeferrable } else { false }
    }?.index
    self.table = table
    indexes = table.indexes.compactMap(catalog.index).filter { $0.state != .unbuilt }
    primary = indexes.first { $0.id == key }
    secondaries = indexes.filter { $0.id != key && $0.method == "btree" }
  }

  static func all(in catalog: Catalog) -> [TableLayout] {
    catalog.userRelations.compactMap { TableLayout($0.id, in: catalog) }
  }

  func encoded(_ row: [SQLValue]) -> [UInt8] {
    var bytes: [UInt8] = []
    for value in row.prefix(table.columns.count) { ValueCodec.append(value, to: &bytes) }
    return bytes
  }

  func decoded(_ bytes: [UInt8], _ session: SQLSession) throws(EngineError) -> [SQLValue] {
    let access = session.access
    return try RecordReader.decode(stored: bytes) { (reader) throws(RecordError) in
      var row: [SQLValue] = []
      row.reserveCapacity(table.columns.count)
      while !reader.isAtEnd { row.append(access.resolved(value: try reader.value())) }
      return row
    }
  }

  /// The key of each row in an index; nil for a row that a partial index excludes.
  func keys(of rows: [[SQLValue]], in index: IndexDefinition, _ session: SQLSession)
    throws(EngineError) -> [[SQLValue]?]
  {
    guard !rows.isEmpty else { return [] }
    if index.predicate == nil, let attributes = index.attributes {
      return rows.map { row in attributes.map { $0 < row.count ? row[$0] : .null } }
    }
    var found: [[SQLValue]?] = []
    func evaluate() throws(EngineError) {
      let (keys, context) = (try IndexKeys(index, table, session), session.plainContext())
      for row in rows { found.append(try keys.key(of: row, context)) }
    }
    guard index.callsRoutines else {
      try evaluate()
      return found
    }
    // As in recovery, the functions must not depend on the session that happens to need the keys.
    let notices = session.notices
    session.security.definers.append(session.privileges.owner(of: table.id))
    defer {
      session.security.definers.removeLast()
      session.notices = notices
    }
    try session.indexBuilder.withSettings(of: index, evaluate)
    return found
  }
}

extension RecordReader {
  /// Reads a value of a ``GatewayStore``.
  static func decode<Value>(
    stored bytes: [UInt8], _ read: (inout RecordReader) throws(RecordError) -> Value
  ) throws(EngineError) -> Value {
    let result = bytes.withUnsafeBytes { bytes -> Result<Value, EngineError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) { return .success(try read(&reader)) } catch {
        return .failure(.internalError("a stored value cannot be read: \(error.reason)"))
      }
    }
    return try result.get()
  }
}
