import EngineAPI
import Storage

/// DROP TABLE, DROP MATERIALIZED VIEW and TRUNCATE.
extension TableDDL {
  func drop(
    _ drop: DropStatement, _ context: StatementContext
  ) throws(EngineError) {
    guard let keyspace = drop.name.keyspace ?? context.evaluation.keyspace else {
      throw .noKeyspace(at: drop.name.span)
    }
    if VirtualTables.isSystem(keyspace) { throw .systemKeyspace(keyspace) }
    let isView = drop.kind == .view
    let what = isView ? "Materialized view" : "Table"
    guard let table = schema.catalog.table(keyspace, drop.name.name),
      table.isView == isView || isView
    else {
      if let table = schema.catalog.table(keyspace, drop.name.name), table.isView {
        throw .invalidRequest(
          "Cannot use DROP TABLE on a materialized view. Please use DROP MATERIALIZED VIEW "
            + "instead.", at: drop.name.span)
      }
      if drop.toleratesAbsence { return }
      throw .invalidRequest(
        "\(what) '\(keyspace).\(drop.name.name)' doesn't exist", at: drop.name.span)
    }
    guard table.isView == isView else {
      if drop.toleratesAbsence { return }
      throw .invalidRequest(
        "\(what) '\(keyspace).\(drop.name.name)' doesn't exist", at: drop.name.span)
    }
    let views = schema.views(of: table)
    guard views.isEmpty else {
      throw .invalidRequest(
        "Cannot drop a table when materialized views still depend on it"
          + " (\(views.map(\.name).joined(separator: ", ")))", at: drop.name.span)
    }
    try schema.remove(table)
    store.dropTable(table.id)
  }

  /// Removes all rows from a table and its materialized views.
  func truncate(
    _ name: QualifiedName, _ context: StatementContext
  ) throws(EngineError) {
    let table = try schema.table(name, context)
    guard !VirtualTables.isSystem(table.keyspace) else {
      throw .systemKeyspace(table.keyspace)
    }
    guard !table.isView else {
      throw .invalidRequest(
        "Cannot TRUNCATE materialized view directly; must truncate base table instead")
    }
    let views = schema.views(of: table)
    if views.isEmpty { return try truncateWithoutViews(table) }
    var changed = schema.catalog
    for var truncated in [table] + views {
      truncated.id = changed.nextTableID
      changed.nextTableID += 1
      let empty = truncated
      try withStorageErrors { () throws(StorageError) in try store.openTable(empty) }
      changed.keyspaces[table.keyspace]?.tables[truncated.name] = truncated
    }
    try schema.adopt(changed)
    for old in [table] + views { store.dropTable(old.id) }
  }

  private func truncateWithoutViews(_ table: TableSchema) throws(EngineError) {
    var truncated = table
    truncated.id = schema.catalog.nextTableID
    let empty = truncated
    try withStorageErrors { () throws(StorageError) in try store.openTable(empty) }
    try schema.put(empty)
    store.dropTable(table.id)
  }
}
