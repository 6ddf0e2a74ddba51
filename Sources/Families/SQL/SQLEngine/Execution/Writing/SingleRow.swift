import EngineAPI

/// A plan that always produces exactly one row: a one-row VALUES list with an optional projection.
struct SingleRow {
  let outputs: [ColumnID]
  private let cells: [any Evaluator]
  private let items: [any Evaluator]?

  init?(_ plan: LogicalPlan, _ planner: Planner) throws(EngineError) {
    var values = plan
    var computed: [LogicalPlan.Computed]?
    if case .project(let input, let items) = plan {
      values = input
      computed = items
    }
    var ids: [ColumnID] = []
    var row: [BoundExpression] = []
    switch values {
    case .values(let columns, let rows):
      guard rows.count == 1 else { return nil }
      ids = columns
      row = rows[0]
    case .single: break
    default: return nil
    }
    guard !row.contains(where: \.hasSubquery),
      computed?.contains(where: { $0.expression.hasSubquery }) != true
    else { return nil }
    cells = try ExpressionCompiler([], planner).compile(row)
    items = try computed.map { (items) throws(EngineError) in
      try ExpressionCompiler(ids, planner).compile(items.map(\.expression))
    }
    outputs = computed?.map(\.id) ?? ids
  }

  func values(_ context: ExecutionContext) throws(EngineError) -> [SQLValue] {
    let values = try cells.values([], context)
    return try items?.values(values, context) ?? values
  }
}
