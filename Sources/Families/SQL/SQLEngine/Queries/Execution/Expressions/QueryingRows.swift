import EngineAPI
import SQLSyntax

/// The rows of a set-returning function that runs queries. They are computed after the function's
/// body has returned, because the queries need the ``EvaluationContext`` that the body borrows.
struct QueryingRows: RowProducer {
  let compute: (InnerQueries) throws(EngineError) -> [[SQLValue]]

  func rows(in context: ExecutionContext) throws(EngineError) -> [[SQLValue]] {
    try compute(InnerQueries(context: context))
  }

  func next(count: Int, _ context: inout EvaluationContext) throws(EngineError) -> [[SQLValue]] {
    throw .internalError("a function ran a query outside a statement")
  }
}

/// Runs read-only queries that a function receives as text, with the snapshot of its caller.
struct InnerQueries {
  let context: ExecutionContext

  var session: any RunContext { context.session }

  func plan(_ text: [UInt8]) throws(EngineError) -> PreparedPlan {
    do throws(EngineError) {
      let statements = try SQLParser.parse(text.span).map(\.statement)
      guard statements.count == 1, statements[0].isQuery else {
        throw .sql(.featureNotSupported, "the function's argument must be one SELECT statement")
      }
      let plan = try PreparedPlan(statements[0], session)
      guard !plan.writes else {
        throw .sql(
          .featureNotSupported, "a query that writes is not allowed in a non-volatile function")
      }
      return plan
    } catch {
      throw error.inInternalQuery(String(decoding: text, as: UTF8.self))
    }
  }

  /// Runs a plan and returns all rows, with each value in its text form.
  func texts(_ plan: PreparedPlan) throws(EngineError) -> [[[UInt8]?]] {
    try session.checkStack()
    let cursor = try plan.open([], session, context.visibility)
    var rows: [[[UInt8]?]] = []
    while let row = try cursor.row() {
      try session.evaluation.budget.check(taking: 64 * row.count)
      rows.append(
        try zip(row, plan.columns).map { (value, column) throws(EngineError) in
          value.isNull ? nil : try TextForm.printed(value, as: column.type, &session.evaluation)
        })
    }
    return rows
  }
}
