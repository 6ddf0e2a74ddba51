import EngineAPI

/// What the policies of a table ask of a row that a statement writes, or has found and must not
/// pass over in silence.
struct PolicyCheck: Sendable {
  enum Event: Int, Sendable {
    /// A new row.
    case inserted
    /// A changed row as it is afterwards.
    case updated
    /// The row that ON CONFLICT is about to change.
    case inTheWay
    /// The row that MERGE is about to change or delete.
    case mergedInto, mergedAway
  }

  var event: Event
  var condition: BoundExpression
}

/// Policies over finished rows of the table that a statement names.
struct CompiledPolicies {
  private let table: String
  /// Where the named table's columns are in the rows of a member of its family; nil if there.
  private var attributes: [Int?]?
  private var checks: [(event: PolicyCheck.Event, condition: any Evaluator)] = []

  /// - Returns: nil if no policy has a say.
  init?(_ node: ModifyNode, _ planner: Planner) throws(EngineError) {
    guard !node.policyChecks.isEmpty else { return nil }
    table = planner.session.catalog.relation(node.relation)?.name ?? ""
    let compiler = ExpressionCompiler(node.rowColumns, planner)
    for check in node.policyChecks {
      checks.append((check.event, try compiler.compile(check.condition)))
    }
  }

  func turned(_ attributes: [Int?]?) -> CompiledPolicies {
    var result = self
    result.attributes = attributes
    return result
  }

  /// - Throws: 42501.
  func check(_ row: [SQLValue], _ event: PolicyCheck.Event, _ context: ExecutionContext)
    throws(EngineError)
  {
    let row = attributes.map { $0.map { $0.map { row[$0] } ?? .null } } ?? row
    for check in checks where check.event == event {
      if case .bool(true) = try check.condition.value(row, context) { continue }
      let isNew = event == .inserted || event == .updated || event == .inTheWay
      let isUsing = event != .inserted && event != .updated
      throw .sql(
        "42501",
        "\(isNew ? "new" : "target") row violates row-level security policy"
          + "\(isUsing ? " (USING expression)" : "") for table \"\(table)\"")
    }
  }
}
