import EngineAPI
import Storage

/// CREATE, ALTER and DROP statements.
extension WideColumnEngine {
  func changeSchema(
    _ statement: Statement, _ context: StatementContext
  ) throws(EngineError) {
    switch statement {
    case .createKeyspace(let definition): try createKeyspace(definition)
    case .alterKeyspace(let definition): try alterKeyspace(definition)
    case .createTable(let definition): try createTable(definition, context)
    case .alterTable(let alteration): try alterTable(alteration, context)
    case .createType(let definition): try createType(definition, context)
    case .alterType(let alteration): try alterType(alteration, context)
    case .createIndex(let definition): try createIndex(definition, context)
    case .createView(let definition): try createView(definition, context)
    case .alterView(let name, let options, let toleratesAbsence):
      if toleratesAbsence, schema.lacks(name, context, { $0.tables[name.name]?.isView == true }) {
        return
      }
      try alterView(name, options, context)
    case .createFunction(let definition): try reject(definition, context)
    case .trigger(let trigger): try reject(trigger, context)
    case .drop(let drop): try self.drop(drop, context)
    case .truncate(let name): try truncate(name, context)
    default: preconditionFailure("only statements that change the schema come here")
    }
  }

  // MARK: - Keyspaces

  private func createKeyspace(_ definition: KeyspaceDefinition) throws(EngineError) {
    let name = definition.name.text
    if VirtualTables.isSystem(name) { throw .systemKeyspace(name) }
    try ReplicationReader.checkForm(definition.properties, isNew: true)
    guard schema.catalog.keyspaces[name] == nil else {
      if definition.isTolerant { return }
      throw .alreadyExists("Cannot add existing keyspace \"\(name)\"")
    }
    try Self.checkName(name, "keyspace", at: definition.name.span)
    var keyspace = KeyspaceSchema(name: name, replication: Replication(strategy: "", options: []))
    try ReplicationReader.apply(definition.properties, to: &keyspace, dataCenters: node.dataCenters)
    try schema.replace(keyspace)
  }

  private func alterKeyspace(_ definition: KeyspaceDefinition) throws(EngineError) {
    let name = definition.name.text
    if VirtualTables.isSystem(name) { throw .systemKeyspace(name) }
    try ReplicationReader.checkForm(definition.properties, isNew: false)
    guard var keyspace = schema.catalog.keyspaces[name] else {
      if definition.isTolerant { return }
      throw .invalidRequest("Keyspace '\(name)' doesn't exist", at: definition.name.span)
    }
    try ReplicationReader.apply(definition.properties, to: &keyspace, dataCenters: node.dataCenters)
    try schema.replace(keyspace)
  }

  static let nameLengthMax = 48

  static func checkName(
    _ name: String, _ what: String, at span: SourceSpan
  ) throws(EngineError) {
    let isWord = name.utf8.allSatisfy { byte in
      byte == UInt8(ascii: "_") || byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
        || byte | 0x20 >= UInt8(ascii: "a") && byte | 0x20 <= UInt8(ascii: "z")
    }
    guard isWord, !name.isEmpty, name.utf8.count <= nameLengthMax else {
      let message =
        "\(what.prefix(1).uppercased() + what.dropFirst()) name must not be empty, more than"
        + " \(nameLengthMax) characters long, or contain non-alphanumeric-underscore characters"
        + " (got \"\(name)\")"
      throw what == "keyspace"
        ? .invalidRequest(message, at: span) : .configuration(message, at: span)
    }
  }

  // MARK: - Dropping

  private func drop(_ drop: DropStatement, _ context: StatementContext) throws(EngineError) {
    switch drop.kind {
    case .keyspace: try dropKeyspace(drop)
    case .table, .view: try dropTable(drop, context)
    case .type: try dropType(drop, context)
    case .index: try dropIndex(drop, context)
    case .function, .aggregate:
      guard let keyspace = drop.name.keyspace ?? context.evaluation.keyspace else {
        throw .noKeyspace(at: drop.name.span)
      }
      if drop.toleratesAbsence { return }
      let name = "\(keyspace).\(drop.name.name)"
      let arguments = drop.argumentTypes.map { "(\($0.map(\.text).joined(separator: ", ")))" }
      throw .invalidRequest(
        "\(drop.kind == .function ? "Function" : "Aggregate") '\(name)\(arguments ?? "")' doesn't"
          + " exist", at: drop.name.span)
    }
  }

  /// User-defined functions are disabled, so an aggregate can never resolve its state function.
  private func reject(
    _ definition: FunctionDefinition, _ context: StatementContext
  ) throws(EngineError) {
    guard !(definition.replaces && definition.toleratesExisting) else {
      throw .invalidRequest("Cannot use both 'OR REPLACE' and 'IF NOT EXISTS' directives")
    }
    guard let aggregate = definition.aggregate else {
      throw .invalidRequest(
        "User-defined functions are disabled in cassandra.yaml - set"
          + " enable_user_defined_functions=true to enable",
        at: definition.name.span, hint: "they would run Java or JavaScript inside the server")
    }
    let keyspace = try schema.keyspace(of: definition.name, context)
    let types = ([aggregate.stateType] + aggregate.arguments).map(\.text).joined(separator: ", ")
    throw .invalidRequest(
      "State function \(keyspace.name).\(aggregate.stateFunction.text)(\(types)) doesn't exist",
      at: aggregate.stateFunction.span)
  }

  /// Rejects a trigger statement. Triggers are Java classes, so none can exist.
  private func reject(
    _ trigger: TriggerStatement, _ context: StatementContext
  ) throws(EngineError) {
    guard let className = trigger.className else {
      guard let keyspace = trigger.table.keyspace ?? context.evaluation.keyspace else {
        throw .noKeyspace(at: trigger.table.span)
      }
      if trigger.isTolerant { return }
      throw .invalidRequest(
        "Trigger '\(trigger.name.text)' on '\(keyspace).\(trigger.table.name)' doesn't exist",
        at: trigger.name.span)
    }
    let keyspace = try schema.keyspace(of: trigger.table, context)
    guard let table = keyspace.tables[trigger.table.name] else {
      throw .invalidRequest("Table '\(trigger.table.name)' doesn't exist", at: trigger.table.span)
    }
    if table.isView { throw .invalidRequest("Cannot CREATE TRIGGER for a materialized view") }
    throw .invalidRequest("Trigger class '\(className)' couldn't be loaded")
  }

  private func dropKeyspace(_ drop: DropStatement) throws(EngineError) {
    let name = drop.name.name
    if VirtualTables.isSystem(name) { throw .systemKeyspace(name) }
    guard let keyspace = schema.catalog.keyspaces[name] else {
      if drop.toleratesAbsence { return }
      throw .invalidRequest("Keyspace '\(name)' doesn't exist", at: drop.name.span)
    }
    var changed = schema.catalog
    changed.keyspaces[name] = nil
    try schema.adopt(changed)
    for table in keyspace.tables.values.map(\.id).sorted() { store.dropTable(table) }
    for session in sessions where session.keyspace == name { session.keyspace = nil }
  }

  private func dropTable(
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

  private func dropIndex(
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

  /// Removes all rows from a table and its materialized views.
  private func truncate(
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

extension EngineError {
  static func systemKeyspace(_ name: String) -> EngineError {
    .unauthorized("system keyspace [\(name)] is not user-modifiable.")
  }
}
