import EngineAPI

/// The trace of a session's last statement, for `\why`.
enum StatementTrace {
  case read(ReadTrace)
  case write(WriteTrace)
  /// A schema change or TRUNCATE, with its statement text.
  case definition(String)
  case other(String)
  case failed(EngineError)
}

extension WideColumnSession {
  /// Runs a write and records its trace.
  func tracingWrite<Result>(_ run: () throws(EngineError) -> Result) throws(EngineError) -> Result {
    engine.activity.beginWrite()
    let result = try run()
    lastTrace = .write(engine.activity.lastWrite ?? WriteTrace())
    return result
  }

  /// Formats trace steps as TRACING notices.
  static func tracingNotices(_ steps: [String]) -> [Notice] { steps.map { "Tracing: \($0)" } }

  /// The outcome of a write at the prompt.
  /// - Parameter rows: the `[applied]` result of a lightweight transaction.
  func outcome(ofWrite rows: TypedRows?, warnings: [Notice] = []) -> Outcome {
    var notices = warnings
    if isTracing, engine.node.coordinator == nil, case .write(let trace)? = lastTrace {
      notices += Self.tracingNotices(engine.explainer.steps(of: trace))
    }
    guard let list = rows?.list else { return .tag("", notices: notices) }
    list.notices = notices
    return .rows(list)
  }
}

/// The rows of a SELECT with its trace as notices. The trace is complete only after the last row,
/// so all rows are read at once.
final class TracedRows: RowSource {
  let columns: [Column]
  let tag: String? = nil
  let notices: [Notice]
  private var batches: ArraySlice<RowBatch> = []

  init(
    _ rows: SelectRows, _ explainer: TraceExplainer, _ budget: StatementBudget
  ) throws(EngineError) {
    while let batch = try rows.nextBatch() {
      if !batches.isEmpty { try budget.checkLimits(taking: StatementBudget.batchSizeBytes) }
      batches.append(batch)
    }
    columns = rows.columns
    notices = rows.notices + WideColumnSession.tracingNotices(explainer.steps(of: rows.trace))
  }

  func nextBatch() throws(EngineError) -> RowBatch? { batches.popFirst() }
}
