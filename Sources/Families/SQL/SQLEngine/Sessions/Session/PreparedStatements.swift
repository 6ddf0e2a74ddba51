import EngineAPI
import SQLSyntax

/// A session's named prepared statements, from PREPARE or from a driver's Parse message.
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
    /// The settings at prepare time that decide what its date and time literals mean; nil in
    /// sessions that an earlier release saved.
    var literalSettings: [String: String]?
    /// Created by the first EXECUTE.
    var cached: CachedStatement<StatementPlan>?
    var genericPlanCount = 0
    var customPlanCount = 0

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

  func forgetPlans() { for name in byName.keys { byName[name]?.cached = nil } }

  func prepare(_ statement: PrepareStatement) throws(EngineError) -> Outcome {
    guard byName[statement.name.text] == nil else {
      throw .sql(
        .duplicatePreparedStatement, "prepared statement \"\(statement.name.text)\" already exists",
        at: statement.name.span)
    }
    var types: [SQLType?] = []
    for type in statement.types { types.append(try session.names.resolve(type)) }
    let binder = Binder(session: session, parameterTypes: types)
    binder.inputs.infersParameters = true
    let bound = try binder.bindStatement(statement.statement)
    for (index, type) in binder.inputs.parameterTypes.enumerated() where type == nil {
      throw .sql(.indeterminateDatatype, "could not determine data type of parameter $\(index + 1)")
    }
    let source = session.run?.source ?? Deparser.text(statement.statement, style: .pretty)
    byName[statement.name.text] = Entry(
      statement: statement.statement, types: binder.inputs.parameterTypes,
      text: Array((source ?? "").utf8), preparedAt: session.evaluation.statementTime,
      result: bound.columns.map { ResultColumn(session.columnDescriber.column($0.name, $0.type)) },
      literalSettings: session.settings.values.filter {
        ["timezone", "datestyle", "intervalstyle"].contains($0.key)
      })
    return session.tag("PREPARE")
  }

  func execute(_ statement: ExecuteStatement) throws(EngineError) -> Outcome {
    let (plan, values) = try self.plan(statement)
    return try plan.run(values, session)
  }

  /// The plan for an EXECUTE, and its parameters.
  func plan(_ statement: ExecuteStatement) throws(EngineError) -> (StatementPlan, [SQLValue]) {
    // Take a strong reference, to avoid a check and a retain on each use of the unowned one.
    let (session, name) = (session, statement.name.text)
    var (entry, values) = try resolve(statement)
    let plan: StatementPlan
    if let known = try entry.cached?.planIfCurrent(for: values, session) {
      session.recorder.noteCachedPlan()
      plan = known
    } else {
      let cached = CachedStatement<StatementPlan>(try bind(entry))
      plan = try cached.plan(for: values, session)
      if let result = entry.result, plan.displayColumns.map(ResultColumn.init) != result {
        throw .changedResultType()
      }
      entry.cached = cached
    }
    if entry.cached?.isGeneric(plan) == true {
      entry.genericPlanCount += 1
    } else {
      entry.customPlanCount += 1
    }
    byName[name]? = entry
    return (plan, values)
  }

  private func bind(_ entry: Entry) throws(EngineError) -> BoundStatement {
    let binder = Binder(session: session, parameterTypes: entry.types)
    if let settings = entry.literalSettings, let time = entry.preparedAt {
      binder.inputs.literalInput = (SQLSettings { settings[$0] ?? SettingNames.defaults[$0] }, time)
    }
    return try BoundStatement(entry.statement, binder)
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
      guard let value = try binder.coercion.coerced(bound, to: type ?? .text, in: .assignment)
      else {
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
      preparedAt: session.engine.environment.time.nowMicroseconds - DateTimeText.epochMicroseconds,
      result: known.outline.columns?.map(ResultColumn.init) ?? [])
  }
}
