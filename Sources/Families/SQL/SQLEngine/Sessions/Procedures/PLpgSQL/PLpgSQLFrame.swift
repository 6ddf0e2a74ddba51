import EngineAPI
import SQLSyntax

/// One invocation of a PL/pgSQL function: its variables and the results produced so far.
final class PLpgSQLFrame {
  let session: SQLSession
  let code: CompiledPLpgSQL
  /// The caller's snapshot, which a non-volatile function uses.
  let sharedVisibility: Visibility?
  /// The context for evaluating expressions. Its parameters are the function's variables.
  private var context: ExecutionContext
  private var contextCommand: UInt32
  /// The value of RETURN.
  var returned: SQLValue?
  /// The rows produced by RETURN NEXT and RETURN QUERY.
  var rows: [SQLValue] = []
  /// The last statement's row count, for GET DIAGNOSTICS.
  var rowCount = 0
  /// The errors that are being handled, innermost last.
  var handled: [HandledError] = []
  /// The number of active blocks with exception handlers. COMMIT is not allowed inside them.
  var subtransactionCount = 0
  /// Each reads the remaining rows of an open FOR loop.
  var loopReaders: [() throws(EngineError) -> Void] = []
  /// The event that fired the trigger; nil unless this is a trigger function.
  var trigger: TriggerCall?
  /// The current statement's line, for error context. `activity` is the statement's name.
  var line = 0
  var activity = ""

  /// An error that an EXCEPTION clause is handling.
  struct HandledError {
    var error: EngineError
    /// The context lines from the statements and functions that this function had called.
    var innerContext: [String]
    /// The line and statement at which the error occurred in this function.
    var location: (line: Int, activity: String)
    var context: String
  }

  init(
    _ session: SQLSession, _ code: CompiledPLpgSQL, _ arguments: [SQLValue],
    _ visibility: Visibility?
  ) {
    self.session = session
    self.code = code
    sharedVisibility = visibility
    var values = [SQLValue](repeating: .null, count: code.variables.count)
    for (variable, value) in zip(code.argumentVariables, arguments) { values[variable] = value }
    values[CompiledPLpgSQL.foundVariable] = .bool(false)
    context = ExecutionContext(
      session: session, visibility: visibility ?? session.visibility(), parameters: values)
    contextCommand = session.transaction?.commandID ?? 0
  }

  subscript(variable: Int) -> SQLValue {
    get { context.parameters[variable] }
    set { context.parameters[variable] = newValue }
  }

  var variables: [SQLValue] { context.parameters }

  func setFound(_ flag: Bool) { self[CompiledPLpgSQL.foundVariable] = .bool(flag) }

  /// Whether a record variable still has these fields.
  func hasShape(_ variable: Int, _ fields: [TypeInfo.Field]) -> Bool {
    self.fields(ofRecord: variable) == fields
  }

  /// The fields of a record variable's value; nil while it is unassigned. The OLD of an INSERT and
  /// the NEW of a DELETE are NULL but still have the table's fields.
  func fields(ofRecord variable: Int) -> [TypeInfo.Field]? {
    if case .record(let record) = self[variable] { return record.fields }
    return code.triggerVariables[..<2].contains(variable) ? trigger?.fields : nil
  }

  // MARK: - Evaluating expressions

  /// Evaluates an expression and converts it to `target` by assignment rules.
  func value(_ code: PLpgSQLCode, as target: SQLType? = nil) throws(EngineError) -> SQLValue {
    try typedValue(code, as: target).value
  }

  func typedValue(_ code: PLpgSQLCode, as target: SQLType? = nil) throws(EngineError)
    -> (value: SQLValue, type: SQLType)
  {
    switch try code.body(self, as: target) {
    case .expression(let evaluator, let type, _):
      do throws(EngineError) { return (try evaluator.value([], freshContext()), type) } catch {
        throw error.withoutPosition
      }
    case .plan(let plan):
      guard plan.columns.count == 1 else {
        throw .syntax("query returned \(plan.columns.count) columns")
      }
      let values = try run(plan, isExpression: true, reading: 2) { (cursor) throws(EngineError) in
        let first = try cursor.row()
        if first != nil, try cursor.row() != nil {
          throw .sql(.cardinalityViolation, "query returned more than one row")
        }
        return first
      }
      return (values?[0] ?? .null, plan.columns[0].type)
    }
  }

  func isTrue(_ code: PLpgSQLCode) throws(EngineError) -> Bool {
    if case .bool(true) = try value(code, as: .bool) { return true }
    return false
  }

  /// The current context with its cached constants cleared, because variables may have changed.
  func freshContext() -> ExecutionContext {
    let context = currentContext()
    if !context.operatorState.constants.isEmpty { context.operatorState.constants = [:] }
    if !context.operatorState.lists.isEmpty { context.operatorState.lists = [:] }
    return context
  }

  /// The execution context, refreshed after each statement so that functions see its writes.
  func currentContext() -> ExecutionContext {
    let command = session.transaction?.commandID ?? 0
    guard command != contextCommand, sharedVisibility == nil else { return context }
    contextCommand = command
    let values = context.parameters
    context.parameters = []
    context = ExecutionContext(
      session: session, visibility: session.visibility(), parameters: values)
    return context
  }

  /// Forces a new context, so that the first expression after COMMIT takes a new snapshot.
  func invalidateContext() { contextCommand = UInt32.max }

  /// Evaluates an expression that was bound for this frame.
  func evaluate(_ bound: BoundExpression) throws(EngineError) -> SQLValue {
    let evaluator = try ExpressionCompiler([], session.plainPlanner()).compile(bound)
    return try evaluator.value([], freshContext())
  }

  /// Runs a plan as a separate command.
  func run<T>(
    _ plan: PreparedPlan, isExpression: Bool = false, reading rowCount: Int? = nil,
    _ work: (PreparedPlan.Cursor) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    do throws(EngineError) {
      if sharedVisibility != nil { try plan.refuseWrites() }
      return try session.nested(sharedVisibility) { (visibility) throws(EngineError) in
        try work(try plan.open(variables, session, visibility, reading: rowCount))
      }
    } catch {
      if let text = plan.text {
        session.routines.addErrorContext(
          "SQL \(isExpression ? "expression" : "statement") \"\(text)\"")
      }
      throw error.withoutPosition
    }
  }

  /// Checks for cancellation. Every loop calls this on each iteration.
  func checkInterrupt() throws(EngineError) { try context.checkInterrupt() }
}
