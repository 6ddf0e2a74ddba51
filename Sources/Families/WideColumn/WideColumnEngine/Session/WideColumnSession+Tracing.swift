import EngineAPI

/// The trace of a session's last statement, for `\why`.
enum StatementTrace {
  case read(ReadTrace)
  case write(WriteTrace)
  /// A schema change or TRUNCATE, with its statement text.
  case definition(String)
  case other(String)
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
  static func tracingNotices(_ steps: [String]) -> [String] { steps.map { "Tracing: \($0)" } }

  /// The outcome of a write at the prompt.
  /// - Parameter rows: the `[applied]` result of a lightweight transaction.
  func outcome(ofWrite rows: TypedRows?) -> Outcome {
    if let rows { return .rows(rows.list) }
    guard isTracing, engine.node.coordinator == nil, case .write(let trace)? = lastTrace else {
      return .tag("", notices: [])
    }
    return .tag("", notices: Self.tracingNotices(engine.explainer.steps(of: trace)))
  }
}
