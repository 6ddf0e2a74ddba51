import EngineAPI
import SQLSyntax

/// A query that stands in the body, or one that is made when it runs.
enum QuerySource {
  case fixed(PLpgSQLCode)
  case dynamic(PLpgSQLCode, using: [PLpgSQLCode])
}

extension PLpgSQLFrame {
  /// Begins to run a query that is read row by row while other statements run.
  func open(_ source: QuerySource) throws(EngineError) -> PreparedPlan.Cursor {
    switch source {
    case .fixed(let code):
      return try open(try code.plan(self), variables)
    case .dynamic(let text, let using):
      let (statement, values, types) = try dynamic(text, using)
      guard statement.isPlanned else {
        throw .sql("42P11", "cannot open \(statement.words) query as cursor")
      }
      let plan = try PreparedPlan(
        statement, session, scope: nil, parameterTypes: types.map { $0 })
      return try open(plan, values)
    }
  }

  func open(_ plan: PreparedPlan, _ parameters: [SQLValue]) throws(EngineError)
    -> PreparedPlan.Cursor
  {
    if plan.columns.isEmpty, !plan.isQuery {
      throw .sql("42P11", "cannot open \(plan.statement.words) query as cursor")
    }
    if sharedVisibility == nil { session.transaction?.commandID += 1 }
    do throws(EngineError) {
      if let sharedVisibility { return try plan.open(parameters, session, sharedVisibility) }
      return try plan.open(parameters, session, try session.freshVisibility())
    } catch {
      throw error.withoutPlace
    }
  }

  /// The one statement of a text, with the values of USING.
  func dynamic(_ text: PLpgSQLCode, _ using: [PLpgSQLCode]) throws(EngineError)
    -> (Statement, [SQLValue], [SQLType])
  {
    let (statements, values, types, _) = try dynamicStatements(text, using)
    guard statements.count == 1 else {
      throw .sql("42P11", "cannot open multi-query plan as cursor")
    }
    return (statements[0], values, types)
  }

  func dynamicStatements(_ text: PLpgSQLCode, _ using: [PLpgSQLCode]) throws(EngineError)
    -> (statements: [Statement], values: [SQLValue], types: [SQLType], text: String)
  {
    guard case .text(let bytes) = try value(text, as: .text) else {
      throw .sql("22004", "query string argument of EXECUTE is null")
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
