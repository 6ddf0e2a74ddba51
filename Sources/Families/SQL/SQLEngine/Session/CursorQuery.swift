import EngineAPI

/// Produces a cursor's rows over many statements.
final class CursorQuery {
  enum Strategy {
    /// The query only reads, or locks the rows that it returns.
    case streamed
    /// Only the select list has side effects, so it is evaluated one row at a time.
    case projected(Projection)
    /// The query has other side effects, so it starts at the first fetch.
    case deferred

    init(_ plan: LogicalPlan, _ node: PlanNode) {
      if plan.onlyLocksItsRows {
        self = .streamed
      } else if case .project(let input, let items) = plan, input.onlyLocksItsRows,
        !items.contains(where: { $0.expression.hasSubquery }), let projection = node.projection
      {
        self = .projected(projection)
      } else {
        self = .deferred
      }
    }
  }

  let plan: PreparedPlan
  private let context: ExecutionContext
  /// The running query; nil until it starts.
  private var stream: BatchStream?
  /// The projection's input rows that have not been computed yet.
  private var inputs: ArraySlice<Batch> = []

  init(
    _ plan: PreparedPlan, _ parameters: [SQLValue], _ session: SQLSession, _ visibility: Visibility
  ) throws(EngineError) {
    try plan.authorize(session)
    self.plan = plan
    context = plan.context(parameters, session, visibility)
    switch plan.cursorStrategy {
    case .streamed: stream = try plan.node.open(context)
    case .projected(let projection): stream = try projection.input.open(context)
    case .deferred: break
    }
    session.transaction?.heldSnapshots.append(visibility.snapshot)
  }

  /// - Returns: the next batch of rows; nil after the last one.
  func next() throws(EngineError) -> [[SQLValue]]? {
    if stream == nil { stream = try plan.node.open(context) }
    guard case .projected(let projection) = plan.cursorStrategy else {
      return try stream?.next().map { rows(of: $0) }
    }
    while inputs.isEmpty {
      guard let batch = try stream?.next() else { return nil }
      inputs = (0..<batch.count).map { batch.slice($0..<$0 + 1) }[...]
    }
    try context.checkInterrupt()
    return rows(of: try inputs.removeFirst().computing(projection.items, context))
  }

  private func rows(of batch: Batch) -> [[SQLValue]] {
    (0..<batch.count).map { row in plan.outputPositions.map { batch.columns[$0][row] } }
  }
}

extension LogicalPlan {
  /// Whether the plan has no effects but the row locks at its top.
  fileprivate var onlyLocksItsRows: Bool {
    switch self {
    case .project, .limit, .lockRows:
      !expressions.contains(where: \.mayHaveEffects) && inputs.allSatisfy(\.onlyLocksItsRows)
    default: !mayHaveEffects
    }
  }

  fileprivate var mayHaveEffects: Bool {
    switch self {
    case .modify, .lockRows: true
    default:
      expressions.contains(where: \.mayHaveEffects) || inputs.contains(where: \.mayHaveEffects)
    }
  }
}

extension BoundExpression {
  /// Whether evaluation may sleep, run a routine or have another side effect.
  fileprivate var mayHaveEffects: Bool {
    effectCount > 0
      || contains { part in
        if case .subquery(let subquery) = part { return subquery.plan.plan.mayHaveEffects }
        guard case .call(let call) = part else { return false }
        if case .routine = call.body { return true }
        return call.name.hasPrefix("pg_sleep")
      }
  }
}
