import EngineAPI

/// The rows of the volatile subqueries in `SET (a, b) = (SELECT …)`, for ON CONFLICT and MERGE.
struct SharedValues {
  private var ids: [ColumnID] = []
  private var values: [any Evaluator] = []

  init() {}

  init(_ items: [LogicalPlan.Computed], _ compiler: ExpressionCompiler) throws(EngineError) {
    (ids, values) = (items.map(\.id), try compiler.compile(items.map(\.expression)))
  }

  /// Call before the assignments of a row are evaluated.
  func compute(for row: [SQLValue], _ context: ExecutionContext) throws(EngineError) {
    for (id, value) in zip(ids, values) { context.setOuter(id, to: try value.value(row, context)) }
  }
}
