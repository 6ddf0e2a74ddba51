import EngineAPI

/// Produces a cursor's rows over many statements.
final class CursorQuery {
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
