import EngineAPI
import Storage

/// CREATE TABLE and ALTER TABLE.
///
/// **Source:** Cassandra 4.0, `CreateTableStatement` and `AlterTableStatement`, for the validation
/// rules and error messages.
struct TableDDL {
  let schema: SchemaManager
  let store: CellStore
  let clock: WriteClock

  func create(
    _ definition: TableDefinition, _ context: StatementContext
  ) throws(EngineError) {
    guard let table = try newTable(definition, context) else { return }
    try withStorageErrors { () throws(StorageError) in try store.openTable(table) }
    try schema.put(table)
  }

  /// The table to create; nil if it exists and IF NOT EXISTS was given.
  private func newTable(
    _ definition: TableDefinition, _ context: StatementContext
  ) throws(EngineError) -> TableSchema? {
    let name = definition.name.name
    let keyspace = try schema.keyspace(of: definition.name, context)
    guard keyspace.tables[name] == nil else {
      if definition.toleratesExisting { return nil }
      throw .alreadyExists(
        "Cannot add already existing table \"\(name)\" to keyspace"
          + " \"\(keyspace.name)\"")
    }
    var options = definition.options
    let uuid = try TablePropertyReader.takeID(from: &options)
    var properties = TableProperties()
    try TablePropertyReader.apply(options, to: &properties, isNew: true)
    let columns = try TableReader(definition, keyspace, schema.catalog).columns()
    try SchemaCodec.checkReadable(columns.map(\.type), in: keyspace)
    var table = TableSchema(
      id: schema.catalog.nextTableID, keyspace: keyspace.name, name: name, columns: columns,
      uuid: uuid ?? context.evaluation.sources.tableUUID())
    table.properties = properties
    table.properties.isCompact = options.isCompactStorage
    try Self.checkTimeToLive(of: table)
    try SchemaName.check(name, "table", at: definition.name.span)
    return table
  }

  private static func checkTimeToLive(of table: TableSchema) throws(EngineError) {
    if table.isCounter, table.properties.defaultTimeToLiveSeconds > 0 {
      throw .invalidRequest("Cannot set default_time_to_live on a table with counters")
    }
  }

  // MARK: - ALTER TABLE

  func alter(_ alteration: TableAlteration, _ context: StatementContext) throws(EngineError) {
    let (name, isTolerant) = (alteration.name, alteration.isChangeTolerant)
    if alteration.toleratesAbsence, schema.lacks(name, context, { $0.tables[name.name] != nil }) {
      return
    }
    var keyspace = try schema.keyspace(of: alteration.name, context)
    guard var table = keyspace.tables[alteration.name.name] else {
      throw .invalidRequest(
        "Table '\(keyspace.name).\(alteration.name.name)' doesn't exist", at: alteration.name.span)
    }
    guard !table.isView else {
      throw .invalidRequest(
        "Cannot use ALTER TABLE on a materialized view; use ALTER MATERIALIZED VIEW instead")
    }
    switch alteration.change {
    case .alterType(let name, _):
      throw .invalidRequest("Altering column types is no longer supported", at: name.span)
    case .add(let listed):
      var columns: [TableDefinition.Column] = []
      for column in listed where !isTolerant || table.exactSlot(of: column.name.text) == nil {
        try add(column, to: &table, keyspace)
        columns.append(column)
      }
      try Self.checkCounters(columns, in: table)
      try addToViews(columns, of: table, &keyspace)
    case .drop(let names, let timestamp):
      for name in names where !isTolerant || table.exactSlot(of: name.text) != nil {
        try drop(name, timestamp, from: &table, keyspace, context)
      }
    case .rename(let renamings):
      for renaming in renamings where !isTolerant || table.exactSlot(of: renaming.old.text) != nil {
        try rename(renaming, in: &table, &keyspace)
      }
    case .options(var options):
      guard try TablePropertyReader.takeID(from: &options) == nil else {
        throw .configuration("Cannot alter table id.")
      }
      try TablePropertyReader.apply(options, to: &table.properties, isNew: false)
      try Self.checkTimeToLive(of: table)
      guard table.properties.graceSeconds > 0 || keyspace.views(of: table.name).isEmpty else {
        throw .invalidRequest(
          "Cannot alter gc_grace_seconds of the base table of a materialized view to 0, since this"
            + " value is used to TTL undelivered updates. Setting gc_grace_seconds too low might"
            + " cause undelivered updates to expire before being replayed.")
      }
    case .dropCompactStorage:
      // Cassandra disables this by default.
      throw .invalidRequest("DROP COMPACT STORAGE is disabled. Enable in cassandra.yaml to use.")
    }
    if isTolerant, keyspace.tables[table.name] == table { return }
    keyspace.tables[table.name] = table
    // If the table has no views, only its own schema has changed.
    if schema.views(of: table).isEmpty {
      try schema.put(table)
    } else {
      try schema.replace(keyspace)
    }
    try withStorageErrors { () throws(StorageError) in try store.reconfigure(table) }
  }

  private func add(
    _ definition: TableDefinition.Column, to table: inout TableSchema, _ keyspace: KeyspaceSchema
  ) throws(EngineError) {
    let name = definition.name.text
    let catalog = schema.catalog
    let type = try CQLType.resolved(
      definition.type, keyspace: keyspace.name,
      userType: { catalog.userType($0, $1) },
      isColumn: false)
    try SchemaCodec.checkReadable([type], in: keyspace)
    guard table.slot(of: name) == nil else {
      throw .invalidRequest(
        "Column with name '\(name)' already exists", at: definition.name.span)
    }
    if table.properties.isCompact {
      throw .invalidRequest(
        "Cannot add new column to a COMPACT STORAGE table", at: definition.name.span)
    }
    if definition.isStatic, table.clusteringCount == 0 {
      throw .invalidRequest(
        "Static columns are only useful (and thus allowed) if the table has at least one"
          + " clustering column", at: definition.name.span)
    }
    if case .user(let user) = type, type.isMultiCell,
      user.fields.contains(where: \.type.isMultiCell)
    {
      throw .invalidRequest(
        "Non-frozen UDTs with nested non-frozen collections are not supported for column \(name)",
        at: definition.type.span)
    }
    guard let id = table.nextColumnID else { throw TableReader.tooManyColumns(table.name) }
    var column = ColumnSchema(
      name: name, type: type, kind: definition.isStatic ? .static : .regular, id: id)
    if let dropped = table.dropped.last(where: { $0.column.name == name }) {
      guard type.expandingUserTypes.canRead(valuesOf: dropped.column.type.expandingUserTypes) else {
        throw .invalidRequest(
          "Cannot re-add previously dropped column '\(name)' of type \(type.name), incompatible"
            + " with previous type \(dropped.column.type.name)", at: definition.name.span)
      }
      guard dropped.column.isStatic == definition.isStatic else {
        let kinds = definition.isStatic ? ("STATIC", "REGULAR") : ("REGULAR", "STATIC")
        throw .invalidRequest(
          "Cannot re-add previously dropped column '\(name)' of kind \(kinds.0), incompatible with"
            + " previous kind \(kinds.1)", at: definition.name.span)
      }
      guard type != .counter else {
        throw .invalidRequest(
          "Cannot re-add previously dropped counter column \(name)", at: definition.name.span)
      }
      column.id = dropped.column.id
    }
    table.setColumns(table.columns + [column])
  }

  /// Refuses a mix of counters and other columns.
  private static func checkCounters(
    _ added: [TableDefinition.Column], in table: TableSchema
  ) throws(EngineError) {
    let names = Set(added.map(\.name.text))
    let old = table.columns.filter { !$0.isPrimaryKey && !names.contains($0.name) }
    let isCounter =
      old.isEmpty
      ? table.dropped.contains { $0.column.type == .counter }
      : old.contains { $0.type == .counter }
    let new = table.columns.first { names.contains($0.name) && ($0.type == .counter) != isCounter }
    guard let new else { return }
    let (column, kind) = isCounter ? ("non counter", "counter") : ("counter", "non counter")
    throw .configuration(
      "\(table.qualifiedName): Cannot have a \(column) column (\"\(new.name)\") in a \(kind) table")
  }

  /// Adds new regular columns to the views that select `*`.
  private func addToViews(
    _ columns: [TableDefinition.Column], of base: TableSchema, _ keyspace: inout KeyspaceSchema
  ) throws(EngineError) {
    for var view in keyspace.views(of: base.name) where view.view?.includesAllColumns == true {
      for definition in columns where !definition.isStatic {
        guard let slot = base.slot(of: definition.name.text) else { continue }
        var column = base.columns[slot]
        guard let id = view.nextColumnID else { throw TableReader.tooManyColumns(view.name) }
        column.id = id
        view.setColumns(view.columns + [column])
      }
      keyspace.tables[view.name] = view
    }
  }

  private func drop(
    _ name: Identifier, _ timestamp: Term?, from table: inout TableSchema,
    _ keyspace: KeyspaceSchema, _ context: StatementContext
  ) throws(EngineError) {
    guard let slot = table.exactSlot(of: name.text) else {
      throw .invalidRequest(
        "Column \(name.text) was not found in table '\(table.qualifiedName)'", at: name.span)
    }
    var column = table.columns[slot]
    guard !column.isPrimaryKey else {
      throw .invalidRequest("Cannot drop PRIMARY KEY column \(name.text)", at: name.span)
    }
    if case .user = column.type, column.type.isMultiCell {
      throw .invalidRequest(
        "Cannot drop non-frozen column \(name.text) of user type \(column.type.name)",
        at: name.span)
    }
    let indexes = table.indexes.filter { $0.columnName == name.text }.map(\.name)
    guard indexes.isEmpty else {
      throw .invalidRequest(
        "Cannot drop column \(name.text) because it has dependent secondary indexes"
          + " (\(indexes.joined(separator: ", ")))", at: name.span)
    }
    let views = keyspace.views(of: table.name).map(\.name)
    guard views.isEmpty else {
      throw .invalidRequest(
        "Cannot drop column \(name.text) on base table \(table.name) with materialized views",
        at: name.span)
    }
    var time = context.nowMilliseconds * 1000
    if let timestamp {
      time = try WriteTime.timestamp(timestamp, context) ?? time
    } else {
      time = clock.next(nowMilliseconds: context.nowMilliseconds)
    }
    table.dropped.removeAll { $0.column.id == column.id }
    column.type = column.type.expandingUserTypes
    table.dropped.append(DroppedColumn(column: column, timestamp: time))
    table.setColumns(table.columns.filter { $0.name != name.text })
  }

  private func rename(
    _ renaming: Renaming, in table: inout TableSchema, _ keyspace: inout KeyspaceSchema
  ) throws(EngineError) {
    guard let slot = table.exactSlot(of: renaming.old.text) else {
      throw .invalidRequest(
        "Column \(renaming.old.text) was not found in table \(table.qualifiedName)",
        at: renaming.old.span)
    }
    guard table.columns[slot].isPrimaryKey else {
      throw .invalidRequest(
        "Cannot rename non PRIMARY KEY column \(renaming.old.text)", at: renaming.old.span)
    }
    guard table.slot(of: renaming.new.text) == nil else {
      throw .invalidRequest(
        "Cannot rename column \(renaming.old.text) to \(renaming.new.text) in table"
          + " '\(table.qualifiedName)'; another column with that name already exists",
        at: renaming.new.span)
    }
    let indexes = table.indexes.filter { $0.columnName == renaming.old.text }
    guard indexes.isEmpty else {
      throw .invalidRequest(
        "Can't rename column \(renaming.old.text) because it has dependent secondary indexes"
          + " (\(indexes.map(\.name).joined(separator: ", ")))", at: renaming.old.span)
    }
    table.renameColumn(renaming.old.text, to: renaming.new.text)
    for var view in keyspace.views(of: table.name) {
      view.renameColumn(renaming.old.text, to: renaming.new.text)
      try view.view?.renameColumn(renaming.old.text, to: renaming.new.text)
      keyspace.tables[view.name] = view
    }
  }
}

extension CQLType {
  /// Whether stored values of the type `old` are valid values of this type.
  ///
  /// **Source:** Cassandra 4.0, `AbstractType.isValueCompatibleWith`.
  fileprivate func canRead(valuesOf old: CQLType) -> Bool {
    switch (self, old) {
    case (.blob, _): !old.isMultiCell && old != .counter
    case (.text, .ascii), (.uuid, .timeuuid), (.bigint, .timestamp), (.timestamp, .bigint),
      (.varint, .int), (.varint, .bigint), (.varint, .timestamp):
      true
    case (.list(let new, let isFrozen), .list(let old, let wasFrozen)):
      isFrozen == wasFrozen && new.canRead(valuesOf: old)
    case (.tuple(let new), .tuple(let old)):
      new.count >= old.count && zip(new, old).allSatisfy { $0.canRead(valuesOf: $1) }
    default: self == old
    }
  }

  /// Replaces frozen user types with tuples, so that a dropped column does not depend on them.
  fileprivate var expandingUserTypes: CQLType {
    switch self {
    case .list(let element, let isFrozen): .list(element.expandingUserTypes, isFrozen: isFrozen)
    case .set(let element, let isFrozen): .set(element.expandingUserTypes, isFrozen: isFrozen)
    case .map(let key, let value, let isFrozen):
      .map(key: key.expandingUserTypes, value: value.expandingUserTypes, isFrozen: isFrozen)
    case .vector(let element, let dimension):
      .vector(element.expandingUserTypes, dimension: dimension)
    case .tuple, .user: isMultiCell ? self : .tuple(fieldTypes.map(\.expandingUserTypes))
    default: self
    }
  }
}

extension TableSchema {
  mutating func renameColumn(_ old: String, to new: String) {
    var columns = columns
    for index in columns.indices where columns[index].name == old { columns[index].name = new }
    setColumns(columns)
  }

  /// Updates every column type that refers to an altered user type.
  mutating func replace(_ type: UserType) {
    var columns = columns
    for index in columns.indices {
      columns[index].type = columns[index].type.replacing(type)
    }
    setColumns(columns)
  }
}
