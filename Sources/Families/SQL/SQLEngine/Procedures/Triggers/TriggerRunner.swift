import EngineAPI
import SQLSyntax

/// Binds a trigger's WHEN condition, and calls its function with NEW, OLD and the `TG_` variables.
struct TriggerRunner {
  let session: SQLSession

  /// Runs a trigger's function.
  /// - Returns: the function's result: a record or NULL.
  func fire(_ trigger: Trigger, _ event: TriggerEvent, _ relation: Relation)
    throws(EngineError) -> SQLValue
  {
    let routine =
      trigger.rule == nil
      ? session.catalog.routine(trigger.routine) : try RuleDefinition.routine(of: trigger)
    guard let routine else {
      throw .sql(.undefinedFunction, "function with OID \(trigger.routine) does not exist")
    }
    let type = session.names.rowType(of: relation).id
    let live = relation.columns.indices.filter { !relation.columns[$0].isDropped }
    let fields = live.map {
      TypeInfo.Field(name: relation.columns[$0].name, type: relation.columns[$0].type)
    }
    func record(_ row: [SQLValue]?) -> SQLValue {
      guard let row else { return .null }
      return .record(
        SQLRecord(
          type: type, fields: fields, values: live.count == row.count ? row : live.map { row[$0] }))
    }
    let when = trigger.timing.keyword
    let arguments = trigger.arguments.map { SQLValue.text($0) }
    let list = SQLArray(
      arguments,
      dimensions: arguments.isEmpty
        ? [] : [SQLArray.Dimension(lowerBound: 0, count: arguments.count)], of: .text)
    let call = TriggerCall(
      fields: fields,
      variables: [
        ("new", record(event.new)), ("old", record(event.old)), ("tg_name", .text(trigger.name)),
        ("tg_when", .text(when)), ("tg_level", .text(trigger.isForEachRow ? "ROW" : "STATEMENT")),
        ("tg_op", .text(event.operation.rawValue)),
        ("tg_relid", session.oids.value(of: relation.id)),
        ("tg_relname", .text(relation.name)), ("tg_table_name", .text(relation.name)),
        ("tg_table_schema", .text(session.catalog.schemaName(relation.schema))),
        ("tg_nargs", .int(arguments.count)), ("tg_argv", .array(list)),
      ])
    return try session.routines.fire(
      routine, call,
      ruleOwner: trigger.rule == nil ? nil : session.privileges.owner(of: relation.id))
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
