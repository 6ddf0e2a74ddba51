import EngineAPI
import Storage

/// CREATE and ALTER MATERIALIZED VIEW.
///
/// **Source:** Cassandra 4.0, `CreateViewStatement`, for the validation rules and error messages.
struct ViewDDL {
  let schema: SchemaManager
  let store: CellStore
  let clock: WriteClock
  let derived: DerivedUpdates
  let mutationWriter: MutationWriter

  func create(
    _ definition: ViewDefinition, _ context: StatementContext
  ) throws(EngineError) {
    guard let (view, base) = try newView(definition, context) else { return }
    // Reserve the view's ID before writing under it. Otherwise, after a failed build, a later table
    // could reuse the ID and replay this view's log records.
    var reserved = schema.catalog
    reserved.nextTableID = view.id + 1
    try schema.adopt(reserved)
    try withStorageErrors { () throws(StorageError) in try store.openTable(view) }
    do throws(EngineError) {
      // In a cluster, every node builds its part afterward.
      if clock.source == nil {
        try derived.viewMaintenance(context).build(view, of: base) {
          (rows, _) throws(EngineError) in
          try mutationWriter.write(rows)
        }
        try mutationWriter.sync()
      }
      try schema.put(view)
    } catch {
      store.dropTable(view.id)
      throw error
    }
  }

  /// The view to create and its base table; nil if the view exists and IF NOT EXISTS was given.
  private func newView(
    _ definition: ViewDefinition, _ context: StatementContext
  ) throws(EngineError) -> (view: TableSchema, base: TableSchema)? {
    let name = definition.name.name
    let keyspaces = [definition.base.keyspace, definition.name.keyspace]
      .map { $0 ?? context.evaluation.keyspace }
    guard keyspaces[0] == keyspaces[1] else {
      throw .invalidRequest(
        "Cannot create a materialized view on a table in a different keyspace",
        at: definition.base.span)
    }
    let keyspace = try schema.keyspace(of: definition.name, context)
    guard let base = keyspace.tables[definition.base.name] else {
      throw .invalidRequest(
        "Base table '\(definition.base.name)' doesn't exist", at: definition.base.span)
    }
    if let existing = keyspace.tables[name] {
      guard existing.isView else {
        throw .invalidRequest(
          "Cannot create materialized view '\(name)' - a table with the same name already exists",
          at: definition.name.span)
      }
      if definition.toleratesExisting { return nil }
      throw .alreadyExists(
        "Cannot add already existing table \"\(name)\" to keyspace \"\(keyspace.name)\"")
    }
    let columns = try ViewReader(definition, base, context).columns()
    var view = TableSchema(
      id: schema.catalog.nextTableID, keyspace: keyspace.name, name: name, columns: columns,
      uuid: context.evaluation.sources.tableUUID())
    view.view = ViewSchema(
      baseName: base.name, includesAllColumns: definition.selection == .all,
      whereClause: Self.whereClause(definition, context))
    var options = definition.options
    if let uuid = try TablePropertyReader.takeID(from: &options) { view.uuid = uuid }
    try TablePropertyReader.apply(options, to: &view.properties, isNew: true)
    // Allow 0, which means no TTL, because drivers export a schema with all of its options.
    guard view.properties.defaultTimeToLiveSeconds == 0 else {
      throw .invalidRequest(
        "Cannot set default_time_to_live for a materialized view. Data in a materialized view"
          + " always expire at the same time than the corresponding data in the parent table.")
    }
    try SchemaName.check(name, "table", at: definition.name.span)
    _ = try ViewPlan(base: base, view: view, context: context)
    return (view, base)
  }

  /// The original text of the WHERE clause.
  private static func whereClause(
    _ definition: ViewDefinition, _ context: StatementContext
  ) -> String {
    guard let first = definition.relations.first, let last = definition.relations.last else {
      return ""
    }
    let end = min(last.span.end, context.text.count)
    guard first.span.start < end else { return "" }
    return String(decoding: context.text[first.span.start..<end], as: UTF8.self)
  }

  func alter(
    _ name: QualifiedName, _ options: TableOptions, _ context: StatementContext
  ) throws(EngineError) {
    var keyspace = try schema.keyspace(of: name, context)
    guard var view = keyspace.tables[name.name], view.isView else {
      throw .invalidRequest(
        "Materialized view '\(keyspace.name).\(name.name)' doesn't exist", at: name.span)
    }
    var options = options
    guard try TablePropertyReader.takeID(from: &options) == nil else {
      throw .configuration("Cannot alter table id.")
    }
    try TablePropertyReader.apply(options, to: &view.properties, isNew: false)
    guard view.properties.graceSeconds > 0 else {
      throw .invalidRequest(
        "Cannot alter gc_grace_seconds of a materialized view to 0, since this value is used to TTL"
          + " undelivered updates. Setting gc_grace_seconds too low might cause undelivered updates"
          + " to expire before being replayed.")
    }
    guard view.properties.defaultTimeToLiveSeconds == 0 else {
      throw .invalidRequest(
        "Cannot set or alter default_time_to_live for a materialized view. Data in a materialized "
          + "view always expire at the same time than the corresponding data in the parent table.")
    }
    keyspace.tables[view.name] = view
    try schema.replace(keyspace)
    let changed = view
    try withStorageErrors { () throws(StorageError) in try store.reconfigure(changed) }
  }
}
