import EngineAPI

/// Passes each CREATE, ALTER, DROP or TRUNCATE statement to the type that implements it, and
/// rejects those for functions and triggers. It changes only this node.
struct DDLExecutor {
  let schema: SchemaManager
  let keyspaces: KeyspaceDDL
  let tables: TableDDL
  let types: TypeDDL
  let indexes: IndexDDL
  let views: ViewDDL

  func execute(
    _ statement: Statement, _ context: StatementContext
  ) throws(EngineError) {
    switch statement {
    case .createKeyspace(let definition): try keyspaces.create(definition)
    case .alterKeyspace(let definition): try keyspaces.alter(definition)
    case .createTable(let definition): try tables.create(definition, context)
    case .alterTable(let alteration): try tables.alter(alteration, context)
    case .createType(let definition): try types.create(definition, context)
    case .alterType(let alteration): try types.alter(alteration, context)
    case .createIndex(let definition): try indexes.create(definition, context)
    case .createView(let definition): try views.create(definition, context)
    case .alterView(let name, let options, let toleratesAbsence):
      if toleratesAbsence, schema.lacks(name, context, { $0.tables[name.name]?.isView == true }) {
        return
      }
      try views.alter(name, options, context)
    case .createFunction(let definition): try reject(definition, context)
    case .trigger(let trigger): try reject(trigger, context)
    case .drop(let drop): try self.drop(drop, context)
    case .truncate(let name): try tables.truncate(name, context)
    default: preconditionFailure("only statements that change the schema come here")
    }
  }

  private func drop(_ drop: DropStatement, _ context: StatementContext) throws(EngineError) {
    switch drop.kind {
    case .keyspace: try keyspaces.drop(drop)
    case .table, .view: try tables.drop(drop, context)
    case .type: try types.drop(drop, context)
    case .index: try indexes.drop(drop, context)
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
}

extension EngineError {
  static func systemKeyspace(_ name: String) -> EngineError {
    .unauthorized("system keyspace [\(name)] is not user-modifiable.")
  }
}
