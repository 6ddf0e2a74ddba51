import EngineAPI

/// A validated plan for a statement that reads or writes rows.
enum Plan {
  case select(SelectPlan)
  case modification(ModificationPlan)
}

/// Planning with the plan cache.
extension WideColumnEngine {
  /// The cached plan for a statement that differs from an earlier one only in its values.
  /// - Parameter parser: positioned at the start of the statement.
  func cachedPlan(_ parser: CQLParser, _ context: StatementContext) throws(EngineError) -> Plan? {
    try plans.find(parser, context)?.instantiated(from: parser, context)
  }

  /// Plans a SELECT, and caches the plan for statements of the same shape.
  /// - Parameter parser: positioned at the start of the statement.
  func plan(
    _ statement: SelectStatement, _ parser: CQLParser, _ context: StatementContext
  ) throws(EngineError) -> SelectPlan {
    let plan = try SelectPlan(
      statement, table: try table(statement.table, context), context: context)
    plans.insert(parser, context) { CachedPlan(plan, of: statement, parser) }
    return plan
  }

  /// Plans a modification, and caches the plan for statements of the same shape.
  func plan(
    _ modification: Modification, _ parser: CQLParser, _ context: StatementContext
  ) throws(EngineError) -> ModificationPlan {
    let plan = try plan(modification, context: context)
    plans.insert(parser, context) { CachedPlan(plan, of: modification, parser) }
    return plan
  }
}
