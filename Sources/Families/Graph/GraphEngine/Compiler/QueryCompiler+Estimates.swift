import EngineAPI

/// Plan lines and their row estimates. Each estimate derives from that of the operator's input,
/// and those of scans, seeks and expansions from the graph's counts.
///
/// **Source:** Neo4j 5, `StatisticsBackedCardinalityModel`, for the factors.
extension QueryCompiler {
  /// The assumed length of a list, and number of a procedure's rows, if the query does not show it.
  static let assumedListLength = 10.0

  /// - Parameter rows: the estimated output; nil if the operator passes each input row on.
  func addLine(_ operation: String, _ details: String = "", _ rows: Double? = nil) {
    estimatedRows = min(1e15, rows ?? estimatedRows)
    plan.append(PlanLine(operation: operation, details: details, estimatedRows: estimatedRows))
  }

  /// Adds a plan line for some stages, and meters them.
  func line(_ operation: String, _ details: String = "", rows: Double? = nil, _ stages: [Stage])
    -> [Stage]
  {
    addLine(operation, details, rows)
    return metered(stages)
  }

  /// Completes an operator whose line precedes its subplan.
  /// - Parameter rows: the estimated output.
  func endBranch(at line: Int, rows: Double, _ stages: [Stage]) -> [Stage] {
    (estimatedRows, plan[line].estimatedRows) = (rows, rows)
    let end = plan.count
    branches.append(PlanBranch(lines: line..<end, operatorLine: line, subplans: [line + 1..<end]))
    return metered(stages, as: line)
  }

  /// The estimated rows after a SKIP or a LIMIT. A count that is not a literal changes nothing.
  func estimate(skip: Expression? = nil, limit: Expression? = nil) -> Double {
    var rows = estimatedRows
    if case .integer(let count)? = skip?.kind { rows = max(0, rows - Double(count) * runCount) }
    if case .integer(let count)? = limit?.kind { rows = min(rows, Double(count) * runCount) }
    return rows
  }
}

extension Expression {
  /// The length of a list literal or of a `range` of literals, or else an assumed length.
  var estimatedLength: Double {
    if case .list(let elements) = kind { return Double(elements.count) }
    guard case .function(let name, let arguments, _) = kind, name.lowercased() == "range",
      arguments.count == 2, case .integer(let first) = arguments[0].kind,
      case .integer(let last) = arguments[1].kind
    else { return QueryCompiler.assumedListLength }
    return max(0, Double(last) - Double(first) + 1)
  }

  /// The assumed fraction of rows that satisfy this condition.
  var selectivity: Double {
    guard case .comparison(_, let others) = kind else { return 0.5 }
    return others.first?.operation == .equal ? 0.1 : 0.4
  }
}
