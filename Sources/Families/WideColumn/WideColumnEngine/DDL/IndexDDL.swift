import EngineAPI

/// CREATE and DROP INDEX. All entries are written before the index is added to the schema, so a
/// failed or canceled build leaves only unreferenced entries.
///
/// **Source:** Cassandra 4.0, `CreateIndexStatement`, for the validation rules and error messages.
struct IndexDDL {
  let schema: SchemaManager
  let indexEntries: IndexEntryWriter

  func create(
    _ definition: IndexDefinition, _ context: StatementContext
  ) throws(EngineError) {
    guard let (index, table) = try newIndex(definition, context) else { return }
    // Reserve the ID first, or the next index would inherit the entries of a failed build.
    var indexed = table
    indexed.nextIndexID += 1
    try schema.put(indexed)
    try indexEntries.build(index, of: table)
    indexed.indexes.append(index)
    try schema.put(indexed)
  }

  func drop(
    _ drop: DropStatement, _ context: StatementContext
  ) throws(EngineError) {
    guard let keyspace = drop.name.keyspace ?? context.evaluation.keyspace else {
      throw .noKeyspace(at: drop.name.span)
    }
    guard var table = schema.table(withIndex: drop.name.name, in: keyspace) else {
      if drop.toleratesAbsence { return }
      throw .invalidRequest(
        "Index '\(keyspace).\(drop.name.name)' doesn't exist'", at: drop.name.span)
    }
    let dropped = table.indexes.filter { $0.name == drop.name.name }
    table.indexes.removeAll { $0.name == drop.name.name }
    try schema.put(table)
    for index in dropped { try indexEntries.removeEntries(of: index, in: table) }
  }

  /// The index to create and its table; nil if the index exists and IF NOT EXISTS was given.
  private func newIndex(
    _ definition: IndexDefinition, _ context: StatementContext
  ) throws(EngineError) -> (IndexSchema, TableSchema)? {
    let attached = try Self.storageAttached(definition)
    let keyspace = try schema.keyspace(of: definition.table, context)
    guard let table = keyspace.tables[definition.table.name] else {
      throw .invalidRequest(
        "Table '\(definition.table.name)' doesn't exist", at: definition.table.span)
    }
    let name = definition.name?.name ?? ""
    if !name.isEmpty, schema.table(withIndex: name, in: keyspace.name) != nil {
      if definition.toleratesExisting { return nil }
      throw .invalidRequest("Index '\(name)' already exists", at: definition.name?.span)
    }
    if table.isCounter {
      throw .invalidRequest("Secondary indexes on counter tables aren't supported")
    }
    if table.isView {
      throw .invalidRequest("Secondary indexes on materialized views aren't supported")
    }
    let target = try Self.target(definition, table, isAttached: attached != nil)
    let (kind, column) = (target.kind, target.column.name)
    if let duplicate = table.indexes.first(where: {
      $0.columnName == column && $0.target == kind
        && ($0.storageAttached == nil) == (attached == nil)
    }) {
      guard duplicate.storageAttached?.options == attached?.options else {
        throw .invalidRequest(
          "Cannot create more than one storage-attached index on the same column: \(column)")
      }
      if definition.toleratesExisting { return nil }
      throw .invalidRequest(
        "Index \(name.isEmpty ? duplicate.name : name) is a duplicate of existing index"
          + " \(duplicate.name)")
    }
    guard table.nextIndexID < .max else {
      throw .invalidRequest("Table '\(table.name)' has had \(UInt16.max) indexes")
    }
    let index = IndexSchema(
      name: name.isEmpty ? indexName(table, column) : name, columnName: column,
      target: kind, id: table.nextIndexID, storageAttached: attached,
      hasOrderedTerms: attached == nil && target.column.type.hasEquivalentEncodings)
    try attached?.check(index, on: target.column)
    return (index, table)
  }

  private static func target(
    _ definition: IndexDefinition, _ table: TableSchema, isAttached: Bool
  ) throws(EngineError) -> (column: ColumnSchema, kind: IndexDefinition.Target.Kind) {
    if !isAttached, !definition.isLegacy, let className = definition.customClass {
      for target in definition.targets { _ = try targetKind(target, table) }
      throw .configuration(
        "Unable to find custom indexer class '\(className)'",
        hint: "Write USING 'sai' for a storage-attached index, or leave out CUSTOM and USING.")
    }
    guard let target = definition.targets.first else {
      throw .invalidRequest(
        isAttached
          ? "Missing target column"
          : "Only CUSTOM indexes can be created without specifying a target column")
    }
    guard definition.targets.count == 1 else {
      throw .invalidRequest(
        isAttached
          ? "A storage-attached index cannot be created over multiple columns: "
            + definition.targets.map(\.column.text).joined(separator: ", ")
          : "Only CUSTOM indexes support multiple columns")
    }
    let kind = try targetKind(target, table)
    return (table.columns[table.slot(of: target.column.text) ?? 0], kind)
  }

  /// Checks the USING and WITH clauses. Returns nil for any other kind of index.
  private static func storageAttached(_ definition: IndexDefinition) throws(EngineError)
    -> StorageAttachedIndex?
  {
    for property in definition.properties where property.name.text != "options" {
      throw .syntax("Unknown property '\(property.name.text)'", at: property.name.span)
    }
    if definition.isLegacy {
      guard definition.properties.isEmpty else {
        throw .invalidRequest("Cannot specify options for a non-CUSTOM index")
      }
      return nil
    }
    guard let className = definition.customClass else {
      throw .invalidRequest("CUSTOM index requires specifiying the index class")
    }
    let isAttached = StorageAttachedIndex.isClass(className)
    guard isAttached || definition.isCustom else {
      throw .invalidRequest(
        "Cannot specify index class for a non-CUSTOM index",
        hint: "Write USING 'sai' for a storage-attached index.")
    }
    let options = try PropertyValues(properties: definition.properties).map("options") ?? []
    for option in options where option.key == "class_name" || option.key == "target" {
      throw .invalidRequest("Cannot specify \(option.key) as a CUSTOM option")
    }
    if className == "org.apache.cassandra.index.sasi.SASIIndex" {
      throw .invalidRequest("SASI indexes are disabled. Enable in cassandra.yaml to use.")
    }
    return isAttached ? StorageAttachedIndex(className: className, options: options) : nil
  }

  private func indexName(_ table: TableSchema, _ column: String) -> String {
    let word = String(
      decoding: column.utf8.filter { byte in
        byte == UInt8(ascii: "_") || byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
          || byte | 0x20 >= UInt8(ascii: "a") && byte | 0x20 <= UInt8(ascii: "z")
      }, as: UTF8.self)
    let base = "\(table.name)_\(word)_idx"
    var name = base
    var number = 0
    while schema.table(withIndex: name, in: table.keyspace) != nil {
      number += 1
      name = "\(base)_\(number)"
    }
    return name
  }

  private static func targetKind(
    _ target: IndexDefinition.Target, _ table: TableSchema
  ) throws(EngineError) -> IndexDefinition.Target.Kind {
    let name = target.column.text
    guard let slot = table.slot(of: name) else {
      throw .invalidRequest("Column '\(name)' doesn't exist", at: target.column.span)
    }
    let column = table.columns[slot]
    if column.type.containsDuration {
      let what = column.type == .duration ? "duration columns" : durationContainerName(column.type)
      throw .invalidRequest("Secondary indexes are not supported on \(what)")
    }
    if column.isPartition, table.partitionCount == 1 {
      throw .invalidRequest(
        "Cannot create secondary index on the only partition key column \(name)",
        at: target.column.span)
    }
    if target.kind == .full, !column.type.isCollection || column.type.isMultiCell {
      throw .invalidRequest("full() indexes can only be created on frozen collections")
    }
    if case .user = column.type, column.type.isMultiCell, target.kind == .simple {
      throw .invalidRequest(
        "Cannot create index on non-frozen UDT column \(name)", at: target.column.span)
    }
    guard column.type.isCollection else {
      guard target.kind == .simple else {
        throw .invalidRequest(
          "Cannot create \(target.kind.rawValue)() index on \(name). Non-collection columns only"
            + " support simple indexes", at: target.column.span)
      }
      return .simple
    }
    return try collectionTarget(target, column)
  }

  private static func collectionTarget(
    _ target: IndexDefinition.Target, _ column: ColumnSchema
  ) throws(EngineError) -> IndexDefinition.Target.Kind {
    let isMap = if case .map = column.type { true } else { false }
    if !column.type.isMultiCell {
      guard target.kind == .full else {
        throw .invalidRequest(
          "Cannot create \(target.kind == .simple ? "values" : target.kind.rawValue)() index on"
            + " frozen column \(column.name). Frozen collections are immutable and must be fully"
            + " indexed by using the 'full(\(column.name))' modifier", at: target.column.span)
      }
      return .full
    }
    switch target.kind {
    case .keys, .entries:
      guard isMap else {
        throw .invalidRequest(
          "Cannot create index on \(target.kind.rawValue) of column \(column.name) with non-map "
            + "type", at: target.column.span)
      }
      return target.kind
    case .simple, .values, .full: return .values
    }
  }

  private static func durationContainerName(_ type: CQLType) -> String {
    switch type {
    case .tuple: "tuples containing durations"
    case .user: "UDTs containing durations"
    default: "collections containing durations"
    }
  }
}
