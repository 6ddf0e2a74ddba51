import EngineAPI
import SQLSyntax

/// An INTO clause, such as `INTO STRICT a, b`.
struct IntoCode {
  var targets: [PLpgSQLTargetCode]
  var isStrict: Bool

  /// Assigns a statement's first row to the targets. A query stops there; DML runs to completion.
  /// - Returns: the row count to report for the statement.
  func take(_ cursor: PreparedPlan.Cursor, _ frame: PLpgSQLFrame, isDynamic: Bool = false)
    throws(EngineError) -> Int
  {
    let row = try cursor.row()
    if row == nil, isStrict { throw .sql(.noDataFound, "query returned no rows") }
    if isStrict || !cursor.isQuery && !isDynamic, try cursor.row() != nil {
      throw .sql(.tooManyRows, "query returned more than one row")
        .withHint("Make sure the query returns a single row, or use LIMIT 1.")
    }
    if !cursor.isQuery { _ = try cursor.drain() }
    try frame.assign(row, cursor.columns, to: targets)
    return cursor.isQuery ? (row == nil ? 0 : 1) : cursor.affectedCount
  }
}

extension EngineError {
  static func noDestination(_ hint: String? = nil) -> EngineError {
    .sql(.syntaxError, "query has no destination for result data").withHint(
      hint ?? "If you want to discard the results of a SELECT, use PERFORM instead.")
  }
}

/// A static query or DML statement in the function body.
final class QueryStep: PLpgSQLStep {
  private let code: PLpgSQLCode
  private let into: IntoCode?

  init(_ code: PLpgSQLCode, into: IntoCode?) {
    self.code = code
    self.into = into
    code.stopsEarly = into != nil
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let plan = try code.plan(frame)
    if into == nil, !plan.columns.isEmpty {
      throw .noDestination(
        plan.isQuery ? nil : "Use INTO, or leave RETURNING out.")
    }
    let rowCount = plan.isQuery && into?.isStrict == false ? 1 : 2
    frame.rowCount = try frame.run(plan, reading: rowCount) { (cursor) throws(EngineError) in
      if let into { return try into.take(cursor, frame) }
      let count = try cursor.drain()
      return cursor.isQuery ? count : cursor.affectedCount
    }
    frame.setFound(frame.rowCount > 0)
    return .next
  }
}

/// A PERFORM statement, which runs a query and discards its rows.
final class PerformStep: PLpgSQLStep {
  private let code: PLpgSQLCode

  init(_ code: PLpgSQLCode) { self.code = code }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let plan = try code.plan(frame)
    frame.rowCount = try frame.run(plan, reading: .max) { (cursor) throws(EngineError) in
      try cursor.drain()
    }
    frame.setFound(frame.rowCount > 0)
    return .next
  }
}
