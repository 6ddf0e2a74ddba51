import EngineAPI

/// The WITH CHECK OPTION conditions of the target views, compiled against the final row.
struct CompiledChecks {
  private var checks: [(view: String, condition: any Evaluator)] = []

  /// - Returns: nil if no view has a check option.
  init?(_ node: ModifyNode, _ planner: Planner) throws(EngineError) {
    guard !node.viewChecks.isEmpty else { return nil }
    let compiler = ExpressionCompiler(node.rowColumns, planner)
    for check in node.viewChecks {
      checks.append((check.view, try compiler.compile(check.condition)))
    }
  }

  func run(_ row: [SQLValue], _ writer: TableWriter) throws(EngineError) {
    for check in checks {
      if case .bool(true) = try check.condition.value(row, writer.context) { continue }
      throw .viewCheck(check.view, row: try writer.describe(row))
    }
  }
}
