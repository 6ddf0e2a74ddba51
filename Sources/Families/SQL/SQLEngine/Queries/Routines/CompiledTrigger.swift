import EngineAPI
import SQLSyntax

/// A trigger with its function, and the variables that are the same for all its calls.
final class CompiledTrigger {
  let definition: Trigger
  /// The WHEN condition, over the columns of OLD followed by those of NEW.
  var condition: (any Evaluator)?
  /// Whether it fires before a row's foreign keys are handled. PostgreSQL does that in triggers,
  /// which take part in the order by name.
  let precedesForeignKeys: Bool
  /// A rule has actions instead of a function.
  let actions: [Statement]
  private let routine: Routine?
  let rowType: TypeID
  private let liveColumns: [Int]
  private let template: TriggerCall

  init(_ trigger: Trigger, of relation: Relation, _ session: any RunContext) throws(EngineError) {
    let routine = session.catalog.routine(trigger.routine)
    guard routine != nil || trigger.rule != nil else {
      throw .sql(.undefinedFunction, "function with OID \(trigger.routine) does not exist")
    }
    (definition, self.routine) = (trigger, routine)
    actions = trigger.rule == nil ? [] : try SQLParser.parse(trigger.rule ?? "").map(\.statement)
    precedesForeignKeys = trigger.name.utf8.lexicographicallyPrecedes("RI_ConstraintTrigger".utf8)
    rowType = session.names.rowType(of: relation).id
    let live = relation.liveColumns
    liveColumns = live.map(\.index)
    let arguments = trigger.arguments.map { SQLValue.text($0) }
    var list = SQLArray(arguments, of: .text)
    if !arguments.isEmpty { list.dimensions[0].lowerBound = 0 }
    template = TriggerCall(
      fields: live.map { TypeInfo.Field(name: $0.column.name, type: $0.column.type) },
      values: [
        .null, .null, .null, .text(trigger.name), .text(trigger.timing.keyword),
        .text(trigger.isForEachRow ? "ROW" : "STATEMENT"), session.oids.value(of: relation.id),
        .text(relation.name), .text(relation.name),
        .text(session.catalog.schemaName(relation.schema)), .int(arguments.count), .array(list),
      ])
  }

  /// - Returns: the function's result: a record or NULL.
  func fire(_ event: TriggerEvent, _ tables: TransitionTables?, _ session: any RunContext)
    throws(EngineError) -> SQLValue
  {
    guard let routine else { throw .internalError("a rule was fired as a trigger") }
    var call = template
    (call.values[0], call.values[1]) = (record(event.new), record(event.old))
    call.values[2] = .text(event.operation.rawValue)
    return try session.indirectWork.measure(
      .trigger, definition.id, named: definition.name, on: event.relation, session
    ) { () throws(EngineError) in try session.routineCalls.fire(routine, call, tables) }
  }

  var isRule: Bool { definition.rule != nil }

  var fields: [TypeInfo.Field] { template.fields }

  func record(_ row: [SQLValue]?) -> SQLValue {
    guard let row else { return .null }
    let values = liveColumns.count == row.count ? row : liveColumns.map { row[$0] }
    return .record(SQLRecord(type: rowType, fields: template.fields, values: values))
  }
}

/// Prepares triggers to be fired.
struct TriggerCompiler {
  let session: any RunContext

  /// The enabled triggers of a table, in name order.
  func compile(_ relation: Relation) throws(EngineError) -> [CompiledTrigger] {
    try relation.triggers.filter { $0.isEnabled(in: session) }
      .sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
      .map { (trigger) throws(EngineError) in
        let compiled = try CompiledTrigger(trigger, of: relation, session)
        guard let condition = trigger.condition else { return compiled }
        let compiler = ExpressionCompiler(
          Array(0..<relation.columns.count * 2), session.plainPlanner())
        compiled.condition = try compiler.compile(bindCondition(condition, relation))
        return compiled
      }
  }

  /// Binds a WHEN condition over the columns of OLD followed by those of NEW.
  func bindCondition(_ condition: Expression, _ relation: Relation)
    throws(EngineError) -> BoundExpression
  {
    let count = relation.columns.count
    func table(_ alias: String, from first: Int) -> SourceTable {
      var table = SourceTable(
        alias: alias,
        columns: relation.liveColumns.map { index, column in
          SourceColumn(name: column.name, expression: .column(first + index, column.type))
        })
      table.rowType = session.names.rowType(of: relation)
      return table
    }
    let binder = Binder(session: session, firstColumn: count * 2)
    binder.level.clause = Clause(name: "trigger WHEN conditions")
    binder.level.source = Source(tables: [table("old", from: 0), table("new", from: count)])
    return try binder.asBoolean(try binder.bind(condition), of: "WHEN", at: condition.span)
  }
}

extension Trigger {
  func isEnabled(in session: any BindingContext) -> Bool {
    let isReplica = session.setting("session_replication_role") == "replica"
    return state == .always || state == (isReplica ? .replica : .enabled)
  }
}
