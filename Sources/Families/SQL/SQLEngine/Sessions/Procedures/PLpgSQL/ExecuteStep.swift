import EngineAPI
import SQLSyntax

/// An EXECUTE statement, which runs dynamic SQL.
final class ExecuteStep: PLpgSQLStep {
  private let text: PLpgSQLCode
  private let into: IntoCode?
  private let using: [PLpgSQLCode]

  init(_ text: PLpgSQLCode, into: IntoCode?, using: [PLpgSQLCode]) {
    self.text = text
    self.into = into
    self.using = using
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let (statements, values, types, text) = try frame.dynamicStatements(text, using)
    for (index, statement) in statements.enumerated() {
      let into = index == statements.count - 1 ? self.into : nil
      if case .transaction = statement {
        throw .sql(.featureNotSupported, "EXECUTE of transaction commands is not implemented")
      }
      guard statement.isPlanned else {
        try frame.performUtility(statement, values, types, into: into)
        continue
      }
      do throws(EngineError) { try run(statement, values, types, into, frame) } catch {
        // An error with a position reports the statement as its internal query, not as a context
        // line.
        guard error.span == nil else { throw error.inInternalQuery(text) }
        frame.session.routines.addErrorContext("SQL statement \"\(text)\"")
        throw error
      }
    }
    return .next
  }

  private func run(
    _ statement: Statement, _ values: [SQLValue], _ types: [SQLType], _ into: IntoCode?,
    _ frame: PLpgSQLFrame
  ) throws(EngineError) {
    let plan = try PreparedPlan(
      statement, frame.session, parameterTypes: types, values: values)
    if frame.sharedVisibility != nil { try plan.refuseWrites() }
    frame.rowCount = try frame.session.nested(frame.sharedVisibility) {
      (visibility) throws(EngineError) in
      let cursor = try plan.open(values, frame.session, visibility)
      if let into {
        guard !plan.columns.isEmpty else {
          throw .sql(.syntaxError, "INTO used with a command that cannot return data")
        }
        return try into.take(cursor, frame, isDynamic: true)
      }
      let count = try cursor.drain()
      return cursor.isQuery ? count : cursor.affectedCount
    }
  }
}
