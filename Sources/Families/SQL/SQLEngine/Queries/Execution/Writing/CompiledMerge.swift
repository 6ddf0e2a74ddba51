import EngineAPI
import SQLSyntax

/// The WHEN clauses of a MERGE, compiled against the joined row.
struct CompiledMerge {
  private enum Action {
    case nothing, delete
    case update([(attribute: Int, value: any Evaluator)])
    case insert([(attribute: Int, value: any Evaluator)])
  }

  private struct Branch {
    var isMatched: Bool
    var condition: (any Evaluator)?
    var action: Action
    var shared: SharedValues
  }

  private let version: ColumnID
  private var branches: [Branch] = []

  /// - Returns: nil if the statement is not a MERGE.
  init?(_ node: ModifyNode, _ outputs: [ColumnID], _ planner: Planner) throws(EngineError) {
    guard case .merge(let version, let branches) = node.action else { return nil }
    self.version = version
    let compiler = ExpressionCompiler(outputs, planner)
    for branch in branches {
      let action: Action =
        switch branch.action {
        case .nothing: .nothing
        case .delete: .delete
        case .update(let assignments): .update(try compiler.compile(assignments))
        case .insert(let values): .insert(try compiler.compile(values))
        }
      let condition = try compiler.compile(ifAny: branch.condition)
      self.branches.append(
        Branch(
          isMatched: branch.isMatched, condition: condition, action: action,
          shared: try SharedValues(branch.shared, compiler)))
    }
  }

  /// Executes the first WHEN clause that applies. A concurrently updated row is rechecked from the
  /// first clause. A row that was concurrently deleted or no longer joins is treated as NOT
  /// MATCHED.
  ///
  /// **Source:** PostgreSQL 15, `ExecMergeMatched`.
  /// - Parameter touched: the row versions that this MERGE has already updated or deleted.
  /// - Returns: the row that was written or deleted, or nil if no action was taken.
  func apply(_ source: ModifiedRow, _ writer: TableWriter, touched: inout Set<Int>)
    throws(EngineError) -> [SQLValue]?
  {
    var version = source.version(version)
    while let current = version {
      guard let branch = try branch(for: source, isMatched: true, writer) else { return nil }
      var changes: [(Int, SQLValue)]?
      switch branch.action {
      case .nothing, .insert: return nil
      case .update(let assignments):
        try writer.checkPolicies(of: current, .mergeUpdate)
        try branch.shared.compute(for: source.row, writer.context)
        changes = try evaluated(assignments, source, writer)
      case .delete: try writer.checkPolicies(of: current, .mergeDelete)
      }
      guard touched.insert(current).inserted else { throw .rowAffectedTwice }
      switch try writer.claim(current, toChange: changes) {
      case .current:
        guard let changes else { return try writer.delete(current) { _ in false } }
        return try writer.update(current, changes) { _ in nil }
      case .gone: version = nil
      case .changed(let newest):
        version = try source.advance(to: newest, self.version) ? source.version(self.version) : nil
      }
    }
    guard case .insert(let values)? = try branch(for: source, isMatched: false, writer)?.action
    else { return nil }
    var row = [SQLValue](repeating: .null, count: writer.relation.columns.count)
    for (attribute, value) in try evaluated(values, source, writer) { row[attribute] = value }
    return try writer.insert(row, conflict: nil)
  }

  private func branch(
    for source: ModifiedRow, isMatched: Bool, _ writer: TableWriter
  ) throws(EngineError) -> Branch? {
    for branch in branches where branch.isMatched == isMatched {
      guard let condition = branch.condition else { return branch }
      if try condition.isTrue(source.row, writer.context) { return branch }
    }
    return nil
  }

  private func evaluated(
    _ assignments: [(attribute: Int, value: any Evaluator)], _ source: ModifiedRow,
    _ writer: TableWriter
  ) throws(EngineError) -> [(Int, SQLValue)] {
    try assignments.map { (item) throws(EngineError) in
      (item.attribute, try item.value.value(source.row, writer.context))
    }
  }
}

extension EngineError {
  fileprivate static let rowAffectedTwice = EngineError.sql(
    .cardinalityViolation, "MERGE command cannot affect row a second time",
    hint: "Ensure that not more than one source row matches any one target row.")
}
