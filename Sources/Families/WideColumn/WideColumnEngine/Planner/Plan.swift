import EngineAPI

/// A statement that reads or writes rows, checked.
enum Plan {
  case select(SelectPlan)
  case modification(ModificationPlan)
}

/// Plans, kept and new.
extension WideColumnEngine {
  /// The plan of a statement that differs from an earlier one in its values alone.
  /// - Parameter parser: at the statement's beginning.
  func keptPlan(_ parser: CQLParser, _ context: StatementContext) throws(EngineError) -> Plan? {
    try plans.find(parser, context)?.filled(from: parser, context)
  }

  /// Plans a SELECT, and keeps the plan for statements like it.
  /// - Parameter parser: at the statement's beginning.
  func plan(
    _ statement: SelectStatement, _ parser: CQLParser, _ context: StatementContext
  ) throws(EngineError) -> SelectPlan {
    let plan = try SelectPlan(
      statement, table: try table(statement.table, context), context: context)
    plans.keep(parser, context) { KeptPlan(plan, of: statement, parser) }
    return plan
  }

  /// The same for a modification.
  func plan(
    _ modification: Modification, _ parser: CQLParser, _ context: StatementContext
  ) throws(EngineError) -> ModificationPlan {
    let plan = try plan(modification, context: context)
    plans.keep(parser, context) { KeptPlan(plan, of: modification, parser) }
    return plan
  }
}
