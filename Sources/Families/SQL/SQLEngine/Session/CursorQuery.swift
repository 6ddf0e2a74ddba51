import EngineAPI

/// Produces a cursor's rows over many statements.
///
/// A statement that has to wait is rerun from the start (see ``StatementJournal``), but a running
/// query cannot be rewound. The work that may wait or has side effects is therefore separated from
/// the rest, and repeated when the statement is rerun.
final class CursorQuery {
  enum Strategy {
    /// The query only reads, or locks rows, which can be resumed after a wait.
    case streamed
    /// Only the select list has side effects, so it is evaluated one row at a time.
    case projected(Projection)
    /// The first fetch computes all rows.
    case materialized

    init(_ plan: LogicalPlan, _ node: PlanNode) {
      if plan.isResumable {
        self = .streamed
      } else if case .project(let input, let items) = plan, input.isResumable,
        !items.contains(where: { $0.expression.hasSubquery }), let projection = node.projection
      {
        self = .projected(projection)
      } else {
        self = .materialized
      }
    }
  }

  let plan: PreparedPlan
  private let context: ExecutionContext
  /// The running query; nil after the last row, and for a materialized query.
  private var stream: BatchStream?
  /// The projection's input rows that were not computed before the checkpoint.
  private var inputs: ArraySlice<Batch> = []
  /// The number of rows since the checkpoint, which a rerun must compute again.
  private var repeatableCount = 0
  private var isMaterialized = false
  /// Whether the cursor was opened before the current statement.
  private var hasCheckpoint = false

  init(
    _ plan: PreparedPlan, _ parameters: [SQLValue], _ session: SQLSession, _ visibility: Visibility
  ) throws(EngineError) {
    try plan.authorizeAndLock(session)
    self.plan = plan
    context = plan.context(parameters, session, visibility)
    switch plan.cursorStrategy {
    case .streamed: stream = try plan.node.open(context)
    case .projected(let projection): stream = try projection.input.open(context)
    case .materialized: break
    }
    session.transaction?.heldSnapshots.append(visibility.snapshot)
  }

  var isFinished: Bool {
    if case .materialized = plan.cursorStrategy { return isMaterialized }
    return stream == nil && repeatableCount == inputs.count
  }

  /// - Returns: the next batch of rows; nil after the last one.
  func next() throws(EngineError) -> [[SQLValue]]? {
    switch plan.cursorStrategy {
    case .streamed: return try read().map { rows(of: $0) }
    case .projected(let projection):
      while repeatableCount == inputs.count {
        guard let batch = try read() else { return nil }
        inputs += (0..<batch.count).map { batch.slice($0..<$0 + 1) }
      }
      try context.checkInterrupt()
      let row = try inputs[inputs.startIndex + repeatableCount].computing(projection.items, context)
      repeatableCount += 1
      return rows(of: row)
    case .materialized:
      guard !isMaterialized else { return nil }
      // Use a fresh context, because the old one may hold subquery results from an earlier run.
      let fresh = plan.context(context.parameters, context.session, context.visibility)
      let all = try plan.node.open(fresh).collect(
        columnCount: plan.node.outputs.count, fresh.budget)
      (isMaterialized, repeatableCount) = (true, all.count)
      return rows(of: all)
    }
  }

  /// Marks the start of a statement, which makes the rows produced so far final.
  func checkpoint() {
    inputs = inputs.dropFirst(repeatableCount)
    if inputs.isEmpty { inputs = [] }
    (repeatableCount, hasCheckpoint) = (0, true)
  }

  /// Returns to the checkpoint, for a rerun of the statement.
  /// - Returns: the number of trailing rows that will be produced again.
  func rewind() -> Int {
    defer { (repeatableCount, isMaterialized) = (0, false) }
    return repeatableCount
  }

  private func read() throws(EngineError) -> Batch? {
    guard let stream else { return nil }
    // A rerun continues the stream of a cursor from an earlier statement, but reopens its own
    // cursors.
    let batch =
      hasCheckpoint
      ? try context.session.journal.bypassed { () throws(EngineError) in try stream.next() }
      : try stream.next()
    if batch == nil { self.stream = nil }
    return batch
  }

  private func rows(of batch: Batch) -> [[SQLValue]] {
    (0..<batch.count).map { row in plan.outputPositions.map { batch.columns[$0][row] } }
  }
}

extension LogicalPlan {
  /// Whether the plan can wait only for the row locks at its top.
  fileprivate var isResumable: Bool {
    switch self {
    case .project, .limit, .lockRows:
      !expressions.contains(where: \.mayWait) && inputs.allSatisfy(\.isResumable)
    default: !mayWait
    }
  }

  fileprivate var mayWait: Bool {
    switch self {
    case .modify, .lockRows: true
    default: expressions.contains(where: \.mayWait) || inputs.contains(where: \.mayWait)
    }
  }
}

extension BoundExpression {
  /// Whether evaluation may wait, or have an effect that the statement's journal records.
  fileprivate var mayWait: Bool {
    effectCount > 0
      || contains { part in
        if case .subquery(let subquery) = part { return subquery.plan.plan.mayWait }
        guard case .call(let call) = part else { return false }
        if case .routine = call.body { return true }
        return call.name.hasPrefix("pg_sleep")
      }
  }
}
