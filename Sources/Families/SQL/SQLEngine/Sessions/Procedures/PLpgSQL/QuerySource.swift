import EngineAPI
import SQLSyntax

/// A static query in the function body, or a dynamic one built at run time.
enum QuerySource {
  case fixed(PLpgSQLCode)
  case dynamic(PLpgSQLCode, using: [PLpgSQLCode])
}

extension PLpgSQLFrame {
  /// Opens a query whose rows are fetched one at a time while other statements run.
  func open(_ source: QuerySource) throws(EngineError) -> PreparedPlan.Cursor {
    let (plan, parameters) = try plan(of: source)
    return try open(plan, parameters)
  }

  func open(_ plan: PreparedPlan, _ parameters: [SQLValue]) throws(EngineError)
    -> PreparedPlan.Cursor
  {
    let visibility = try visibility(for: plan)
    do throws(EngineError) {
      let cursor = try plan.open(parameters, session, visibility)
      if plan.locks.contains(where: { $0.mode > .rowShare }) {
        // The loop's body sees all of the statement's writes.
        try cursor.readAll()
        session.transaction?.commandID += 1
      }
      return cursor
    } catch {
      throw error.withoutPosition
    }
  }

  /// Starts the query of a cursor, which may outlive the function.
  func cursorQuery(_ source: QuerySource) throws(EngineError) -> CursorQuery {
    let (plan, parameters) = try plan(of: source)
    let visibility = try visibility(for: plan)
    do throws(EngineError) { return try CursorQuery(plan, parameters, session, visibility) } catch {
      throw error.withoutPosition
    }
  }

  private func plan(of source: QuerySource) throws(EngineError) -> (PreparedPlan, [SQLValue]) {
    switch source {
    case .fixed(let code):
      if case .explain = code.syntax.statement {
        return try lines(
          ofExplain: code.syntax.statement, variables, self.code.variables.map(\.type),
          scope: PLpgSQLScope(code.namespace, self))
      }
      return (try code.plan(self), variables)
    case .dynamic(let text, let using):
      let (statement, values, types) = try dynamic(text, using)
      if case .explain = statement { return try lines(ofExplain: statement, values, types) }
      guard statement.isPlanned else {
        throw .sql(.invalidCursorDefinition, "cannot open \(statement.commandName) query as cursor")
      }
      let plan = try PreparedPlan(
        statement, session, parameterTypes: types, values: values)
      return (plan, values)
    }
  }

  private func visibility(for plan: PreparedPlan) throws(EngineError) -> Visibility {
    if plan.columns.isEmpty, !plan.isQuery {
      throw .sql(
        .invalidCursorDefinition, "cannot open \(plan.statement.commandName) query as cursor")
    }
    if let sharedVisibility {
      try plan.refuseWrites()
      return sharedVisibility
    }
    session.transaction?.commandID += 1
    return session.freshVisibility()
  }

  /// Parses a dynamic query, which must be a single statement, and evaluates its USING values.
  func dynamic(_ text: PLpgSQLCode, _ using: [PLpgSQLCode]) throws(EngineError)
    -> (Statement, [SQLValue], [SQLType])
  {
    let (statements, values, types, _) = try dynamicStatements(text, using)
    guard statements.count == 1 else {
      throw .sql(.invalidCursorDefinition, "cannot open multi-query plan as cursor")
    }
    return (statements[0], values, types)
  }

  func dynamicStatements(_ text: PLpgSQLCode, _ using: [PLpgSQLCode]) throws(EngineError)
    -> (statements: [Statement], values: [SQLValue], types: [SQLType], text: String)
  {
    guard case .text(let bytes) = try value(text, as: .text) else {
      throw .sql(.nullValueNotAllowed, "query string argument of EXECUTE is null")
    }
    var values: [SQLValue] = []
    var types: [SQLType] = []
    for code in using {
      let (value, type) = try typedValue(code)
      values.append(value)
      types.append(type)
    }
    do throws(EngineError) {
      let statements = try SQLParser.parse(bytes.span).map(\.statement)
      return (statements, values, types, String(decoding: bytes, as: UTF8.self))
    } catch {
      throw error.inInternalQuery(String(decoding: bytes, as: UTF8.self))
    }
  }
}
