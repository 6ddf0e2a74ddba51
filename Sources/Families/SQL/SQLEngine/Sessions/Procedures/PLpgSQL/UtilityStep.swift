import EngineAPI
import SQLSyntax

/// A utility statement: any SQL statement that has no dedicated step.
final class UtilityStep: PLpgSQLStep {
  private let statement: Statement
  private let namespace: Namespace
  private let into: IntoCode?

  init(_ statement: Statement, _ namespace: Namespace, into: IntoCode?) {
    self.namespace = namespace
    self.statement = statement
    self.into = into
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    try frame.performUtility(
      statement, frame.variables, frame.code.variables.map(\.type),
      scope: PLpgSQLScope(namespace, frame), into: into)
    return .next
  }
}

extension PLpgSQLFrame {
  /// Only CREATE TABLE AS and EXPLAIN can use the parameters.
  private func outcome(
    of statement: Statement, _ values: [SQLValue], _ types: [SQLType], _ scope: PLpgSQLScope?
  ) throws(EngineError) -> Outcome {
    if sharedVisibility != nil {
      throw .sql(
        .featureNotSupported, "\(statement.commandName) is not allowed in a non-volatile function")
    }
    if statement.takesParameters { session.routines.utilityInputs = (types, scope) }
    defer { session.routines.utilityInputs = nil }
    do throws(EngineError) {
      return try session.nested(nil) { (_) throws(EngineError) in
        try session.perform(statement, statement.takesParameters ? values : [])
      }
    } catch {
      throw error.withoutPosition
    }
  }

  /// Runs an EXPLAIN, and returns a query that produces its lines, with that query's parameters.
  func lines(
    ofExplain statement: Statement, _ values: [SQLValue], _ types: [SQLType],
    scope: PLpgSQLScope? = nil
  ) throws(EngineError) -> (PreparedPlan, [SQLValue]) {
    guard case .rows(let source) = try outcome(of: statement, values, types, scope) else {
      throw .internalError("EXPLAIN returned no rows")
    }
    var lines: [SQLValue] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        lines.append(batch.cell(row: row, column: 0).map { .text(Array($0)) } ?? .null)
      }
    }
    let type = source.columns[0].type
    let text = Array("SELECT pg_catalog.unnest($1)::\(type) AS \"QUERY PLAN\"".utf8)
    let query = try SQLParser.parse(text.span)[0].statement
    return (
      try PreparedPlan(query, session, parameterTypes: [SQLType(.textArray)]),
      [.array(SQLArray(lines, of: .text))]
    )
  }

  /// Runs a utility statement.
  func performUtility(
    _ statement: Statement, _ values: [SQLValue], _ types: [SQLType], scope: PLpgSQLScope? = nil,
    into: IntoCode?
  ) throws(EngineError) {
    let outcome = try outcome(of: statement, values, types, scope)
    guard case .rows(let source) = outcome else {
      rowCount = outcome.affectedCount
      return
    }
    guard let into else { throw .noDestination() }
    let columns = source.columns.map { PlanColumn(id: 0, name: $0.name, type: .text) }
    var row: [SQLValue]?
    if let batch = try source.nextBatch(), batch.rowCount > 0 {
      row = columns.indices.map { index in
        batch.cell(row: 0, column: index).map { .text(Array($0)) } ?? .null
      }
    }
    rowCount = row == nil ? 0 : 1
    try assign(row, columns, to: into.targets)
  }
}

extension Statement {
  fileprivate var takesParameters: Bool {
    switch self {
    case .createTableAs(let table): table.source.isQuery && !table.isMaterializedView
    case .explain(let explain): explain.statement.isPlanned || explain.statement.takesParameters
    default: false
    }
  }
}

extension Outcome {
  /// The row count at the end of a command tag, as in `SELECT 3`.
  fileprivate var affectedCount: Int {
    guard case .tag(let tag, _) = self else { return 0 }
    return tag.split(separator: " ").last.flatMap { Int($0) } ?? 0
  }
}
