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
  private func outcome(of statement: Statement, _ values: [SQLValue]) throws(EngineError) -> Outcome
  {
    if sharedVisibility != nil {
      throw .sql(
        .featureNotSupported, "\(statement.commandName) is not allowed in a non-volatile function")
    }
    do throws(EngineError) {
      return try session.nested(nil) { (_) throws(EngineError) in
        try session.perform(statement, values)
      }
    } catch {
      throw error.withoutPosition
    }
  }

  /// Runs an EXPLAIN, and returns a query that produces its lines, with that query's parameters.
  func lines(ofExplain statement: Statement) throws(EngineError) -> (PreparedPlan, [SQLValue]) {
    guard case .rows(let source) = try outcome(of: statement, []) else {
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

  /// Runs a utility statement. Only CREATE TABLE AS can use the parameters.
  func performUtility(
    _ statement: Statement, _ values: [SQLValue], _ types: [SQLType], scope: PLpgSQLScope? = nil,
    into: IntoCode?
  ) throws(EngineError) {
    var parameters: [SQLValue] = []
    if case .createTableAs(let table) = statement, case .query = table.source,
      !table.isMaterializedView
    {
      parameters = values
      session.routines.tableQueryInputs = (types, scope)
    }
    defer { session.routines.tableQueryInputs = nil }
    let outcome = try outcome(of: statement, parameters)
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

extension Outcome {
  /// The row count at the end of a command tag, as in `SELECT 3`.
  fileprivate var affectedCount: Int {
    guard case .tag(let tag, _) = self else { return 0 }
    return tag.split(separator: " ").last.flatMap { Int($0) } ?? 0
  }
}
