import EngineAPI
import SQLSyntax

/// A session's named prepared statements, from PREPARE or from a driver's Parse message. EXECUTE
/// plans a statement on first use and keeps the plan while it is valid.
final class PreparedStatements {
  struct Entry {
    var statement: Statement
    var types: [SQLType?]
    /// The statement text as received, in UTF-8.
    var text: [UInt8]
    /// Whether it was created by PREPARE rather than by a driver's Parse message.
    var isFromSQL = true
    /// The prepare time in microseconds since 2000-01-01 UTC; nil in sessions saved in the first
    /// format.
    var preparedAt: Int64?
    /// The result columns at prepare time. A schema change must not alter them.
    var result: [ResultColumn]?
    /// The cached plan, created by the first EXECUTE.
    var plan: StatementPlan?
    /// The number of times that EXECUTE has run it, always with a generic plan.
    var executionCount = 0

    /// The statement text without its PREPARE prefix.
    var innerText: [UInt8] {
      isFromSQL ? Array((Deparser.text(statement, style: .pretty) ?? "").utf8) : text
    }
  }

  private unowned let session: SQLSession
  private var byName: [String: Entry] = [:]

  init(session: SQLSession) { self.session = session }

  subscript(name: String) -> Entry? {
    get { byName[name] }
    set { byName[name] = newValue }
  }

  /// All statements, ordered by name.
  var sorted: [(key: String, value: Entry)] { byName.sorted { $0.key < $1.key } }

  func removeAll() { byName = [:] }

  func forgetPlans() { for name in byName.keys { byName[name]?.plan = nil } }

  func prepare(_ statement: PrepareStatement) throws(EngineError) -> Outcome {
    guard byName[statement.name.text] == nil else {
      throw .sql(
        .duplicatePreparedStatement, "prepared statement \"\(statement.name.text)\" already exists",
        at: statement.name.span)
    }
    var types: [SQLType?] = []
    for type in statement.types { types.append(try session.names.resolve(type)) }
    let binder = Binder(session: session, parameterTypes: types)
    binder.infersParameters = true
    let bound = try binder.bindStatement(statement.statement)
    for (index, type) in binder.parameterTypes.enumerated() where type == nil {
      throw .sql(.indeterminateDatatype, "could not determine data type of parameter $\(index + 1)")
    }
    let source = session.run?.source ?? Deparser.text(statement.statement, style: .pretty)
    byName[statement.name.text] = Entry(
      statement: statement.statement, types: binder.parameterTypes,
      text: Array((source ?? "").utf8), preparedAt: session.evaluation.statementTime,
      result: bound.columns.map { ResultColumn(session.results.column($0.name, $0.type)) })
    return session.tag("PREPARE")
  }

  func execute(_ statement: ExecuteStatement) throws(EngineError) -> Outcome {
    // Take a strong reference, to avoid a check and a retain on each use of the unowned one.
    let session = session
    let (found, values) = try resolve(statement)
    if let plan = found.plan {
      for lock in plan.locks { try session.lockWithIndexes(lock.relation, lock.mode) }
      if plan.isCurrent(for: session) {
        session.recorder.noteCachedPlan()
        return try run(plan, values, named: statement.name.text)
      }
    }
    let plan = try StatementPlan(found.statement, session, parameterTypes: found.types)
    if let result = found.result, plan.displayColumns.map(ResultColumn.init) != result {
      throw .changedResultType()
    }
    byName[statement.name.text]?.plan = plan
    return try run(plan, values, named: statement.name.text)
  }

  private func run(_ plan: StatementPlan, _ values: [SQLValue], named name: String)
    throws(EngineError) -> Outcome
  {
    let outcome = try plan.run(values, session)
    byName[name]?.executionCount += 1
    return outcome
  }

  /// Looks up the prepared statement of an EXECUTE and evaluates its arguments.
  func resolve(_ statement: ExecuteStatement) throws(EngineError) -> (Entry, [SQLValue]) {
    guard let found = byName[statement.name.text] else {
      throw .missingPreparedStatement(statement.name.text)
    }
    guard found.types.count == statement.arguments.count else {
      throw .sql(
        .syntaxError,
        "wrong number of parameters for prepared statement \"\(statement.name.text)\"",
        at: statement.name.span,
        detail: "Expected \(found.types.count) parameters but got \(statement.arguments.count).")
    }
    let session = session
    let binder = Binder(session: session)
    binder.level.clause = .execute
    var values: [SQLValue] = []
    for (index, (argument, type)) in zip(statement.arguments, found.types).enumerated() {
      let bound = try binder.bind(argument)
      guard let value = try binder.coerced(bound, to: type ?? .text, in: .assignment) else {
        throw .mismatch(
          "parameter $\(index + 1) of type \(session.access.displayName(of: bound.type)) cannot be "
            + "coerced to the expected type \(session.access.displayName(of: type ?? .text))",
          at: argument.span, hint: "You will need to rewrite or cast the expression.")
      }
      values.append(try session.evaluate(value))
    }
    return (found, values)
  }

  func deallocate(_ name: Identifier?) throws(EngineError) -> Outcome {
    guard let name else {
      byName = [:]
      return session.tag("DEALLOCATE ALL")
    }
    guard byName.removeValue(forKey: name.text) != nil else {
      throw .missingPreparedStatement(name.text)
    }
    return session.tag("DEALLOCATE")
  }

  func prepare(_ name: String, _ text: [UInt8], _ types: [UInt32]) throws(EngineError) {
    guard byName[name] == nil else {
      throw .sql(.duplicatePreparedStatement, "prepared statement \"\(name)\" already exists")
    }
    let known = try session.driver.describe(text.span, types)
    guard let statement = known.statement else { return }
    byName[name] = Entry(
      statement: statement, types: known.types, text: text, isFromSQL: false,
      preparedAt: session.engine.environment.time.nowMicroseconds - SQLSession.epochMicroseconds,
      result: known.outline.columns?.map(ResultColumn.init) ?? [])
  }
}
