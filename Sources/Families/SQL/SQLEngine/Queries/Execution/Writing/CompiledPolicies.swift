import EngineAPI
import SQLSyntax

/// The compiled policy checks for complete rows of a statement's target table.
struct CompiledPolicies {
  private let table: String
  /// Maps the target table's columns to those of a partition or child table; nil for the target
  /// itself.
  private var attributes: [Int?]?
  private var checks: [(event: PolicyCheck.Event, condition: any Evaluator)] = []

  /// - Returns: nil if the statement has no policy checks.
  init?(_ node: ModifyNode, _ planner: Planner) throws(EngineError) {
    guard !node.policyChecks.isEmpty else { return nil }
    table = planner.session.catalog.relation(node.relation)?.name ?? ""
    let compiler = ExpressionCompiler(node.rowColumns, planner)
    for check in node.policyChecks {
      checks.append((check.event, try compiler.compile(check.condition)))
    }
  }

  func remapped(_ attributes: [Int?]?) -> CompiledPolicies {
    var result = self
    result.attributes = attributes
    return result
  }

  /// Runs the checks for an event. Throws 42501 if the row violates a policy.
  func check(_ row: [SQLValue], _ event: PolicyCheck.Event, _ context: ExecutionContext)
    throws(EngineError)
  {
    let row = attributes.map { $0.map { $0.map { row[$0] } ?? .null } } ?? row
    for check in checks where check.event == event {
      if case .bool(true) = try check.condition.value(row, context) { continue }
      let isNew = event == .inserted || event == .updated || event == .conflicting
      let isUsing = event != .inserted && event != .updated
      throw .sql(
        .insufficientPrivilege,
        "\(isNew ? "new" : "target") row violates row-level security policy"
          + "\(isUsing ? " (USING expression)" : "") for table \"\(table)\"")
    }
  }
}
