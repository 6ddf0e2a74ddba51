import EngineAPI

/// Plans the statements that read or write rows, and owns the plan cache.
///
/// Invariant: a cached plan is used only with the schema for which it was made.
final class StatementPlanner {
  private(set) var cache = PlanCache()
  /// The ``SchemaManager/changeCount`` for which the cached plans were made.
  private var schemaChangeCount = 0
  private let schema: SchemaManager
  private let budget: StatementBudget

  init(schema: SchemaManager, budget: StatementBudget) {
    (self.schema, self.budget) = (schema, budget)
  }

  /// The cached plan for a statement that differs from an earlier one only in its values.
  /// - Parameter parser: positioned at the start of the statement.
  func cachedPlan(_ parser: CQLParser, _ context: StatementContext) throws(EngineError) -> Plan? {
    if budget.forces(.general) { return nil }
    discardOutdatedPlans()
    return try cache.find(parser, context)?.instantiated(from: parser, context)
  }

  /// Plans a SELECT, and caches the plan for statements of the same shape.
  /// - Parameter parser: positioned at the start of the statement.
  func plan(
    _ statement: SelectStatement, _ parser: CQLParser, _ context: StatementContext
  ) throws(EngineError) -> SelectPlan {
    let plan = try SelectPlan(
      statement, table: try schema.table(statement.table, context), context: context)
    discardOutdatedPlans()
    cache.insert(parser, context) { CachedPlan(plan, of: statement, parser) }
    if budget.forces(.cachedPlans), case .select(let cached)? = try cachedPlan(parser, context) {
      return cached
    }
    return plan
  }

  /// Plans a modification, and caches the plan for statements of the same shape.
  func plan(
    _ modification: Modification, _ parser: CQLParser, _ context: StatementContext
  ) throws(EngineError) -> ModificationPlan {
    let plan = try plan(modification, context: context)
    discardOutdatedPlans()
    cache.insert(parser, context) { CachedPlan(plan, of: modification, parser) }
    if budget.forces(.cachedPlans),
      case .modification(let cached)? = try cachedPlan(parser, context)
    {
      return cached
    }
    return plan
  }

  /// Plans one modification without the cache.
  func plan(
    _ modification: Modification, context: StatementContext
  ) throws(EngineError) -> ModificationPlan {
    switch modification {
    case .insert(let statement):
      return try ModificationPlan(
        statement, table: try schema.table(statement.table, context), context: context)
    case .update(let statement):
      return try ModificationPlan(
        statement, table: try schema.table(statement.table, context), context: context)
    case .delete(let statement):
      return try ModificationPlan(
        statement, table: try schema.table(statement.table, context), context: context)
    }
  }

  func clearCache() { cache.removeAll() }

  private func discardOutdatedPlans() {
    guard schemaChangeCount != schema.changeCount else { return }
    schemaChangeCount = schema.changeCount
    clearCache()
  }
}
