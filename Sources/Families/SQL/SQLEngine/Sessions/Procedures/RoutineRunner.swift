import EngineAPI
import SQLSyntax

/// Executes user-defined routines and caches their compiled bodies.
///
/// Invariants:
/// 1. A body is cached for the ``PlanContext`` in which it is called. It may change that context
///    itself, so each of its statements checks the context again.
/// 2. In a volatile routine, each statement is a separate command and sees earlier writes. A
///    non-volatile routine uses its caller's snapshot.
/// 3. An error loses its source position when it leaves a routine, because the position does not
///    refer to the caller's text.
final class RoutineRunner: RoutineCaller {
  /// The parameters of the CREATE TABLE AS or EXPLAIN that a routine is about to run. Binding
  /// clears them.
  var utilityInputs: (types: [SQLType?], scope: (any VariableScope)?)?
  /// The maximum number of context lines in an error.
  static let contextMax = 120
  /// The maximum number of cached compiled bodies.
  static let compiledCountMax = 512

  /// The owning session, which has the same lifetime as the runner.
  unowned let session: SQLSession
  private var compiled: [Key: any CompiledRoutine] = [:]
  private var catalogVersion = -1
  private(set) var depth = 0
  /// The PL/pgSQL call stack, outermost first.
  fileprivate var frames: [PLpgSQLFrame] = []
  /// The context lines of the error being propagated, innermost first.
  fileprivate(set) var errorContext: [String] = []
  /// The trigger nesting depth, as returned by pg_trigger_depth().
  private(set) var triggerDepth = 0
  /// The transition tables named in the running trigger's REFERENCING clause.
  private(set) var transitionTables: TransitionTables?
  fileprivate var portalCount = 0
  /// Whether COMMIT is allowed here, which requires that all callers up to the client are
  /// procedures.
  private(set) var mayEndTransaction = false

  init(session: SQLSession) { self.session = session }

  /// The cache key. A polymorphic routine is compiled once for each list of actual types.
  private struct Key: Hashable {
    var id: ObjectID
    var types: [SQLType]
    var collation: Collation?
    var context: PlanContext
  }

  /// Calls a function that returns a single value.
  func value(
    of id: ObjectID, _ types: CallTypes, _ arguments: [SQLValue], _ caller: ExecutionContext
  ) throws(EngineError) -> SQLValue {
    try function(id, types, caller) { (body, visibility) throws(EngineError) in
      try body.value(arguments, session, visibility)
    }
  }

  /// Calls a set-returning function. Each row is one value, a record if there are several columns.
  func rows(
    of id: ObjectID, _ types: CallTypes, _ arguments: [SQLValue], _ caller: ExecutionContext
  ) throws(EngineError) -> [[SQLValue]] {
    try function(id, types, caller) { (body, visibility) throws(EngineError) in
      try body.rows(arguments, session, visibility).map { [$0] }
    }
  }

  /// Runs a procedure for CALL.
  func call(_ routine: Routine, _ types: CallTypes, _ arguments: [SQLValue])
    throws(EngineError) -> SQLValue
  {
    // A DO block (ID 0) is anonymous and needs no EXECUTE privilege.
    if routine.id != 0 { try session.privileges.require(.execute, on: .routine(routine)) }
    return try running(routine) { () throws(EngineError) in
      try compile(routine, types).value(arguments, session, nil)
    }
  }

  /// Runs a trigger function. The EXECUTE privilege was checked when the trigger was created.
  func fire(_ routine: Routine, _ call: TriggerCall, _ tables: TransitionTables?)
    throws(EngineError) -> SQLValue
  {
    let before = (mayEndTransaction, transitionTables)
    (mayEndTransaction, transitionTables) = (false, tables)
    triggerDepth += 1
    defer {
      (mayEndTransaction, transitionTables) = before
      triggerDepth -= 1
    }
    if case .builtin(let trigger) = routine.body { return try trigger.fire(call, session) }
    if routine.isNative { return try LargeObjectExtension.fire(call, session) }
    return try running(routine) { () throws(EngineError) in
      let types = CallTypes(arguments: [], result: routine.result)
      guard let body = try compile(routine, types) as? CompiledPLpgSQL else {
        throw .sql(.featureNotSupported, "trigger functions in this language")
      }
      return try body.fire(call, session)
    }
  }

  /// Runs `work`, allowing it to end transactions if the client called it outside a transaction
  /// block.
  func fromClient<T>(_ work: () throws(EngineError) -> T) throws(EngineError) -> T {
    let before = mayEndTransaction
    mayEndTransaction =
      frames.isEmpty && depth == 0 && session.transaction?.isExplicit == false
      && !session.isGrouping
    defer { mayEndTransaction = before }
    return try work()
  }

  private func function<T>(
    _ id: ObjectID, _ types: CallTypes, _ caller: ExecutionContext,
    _ work: (any CompiledRoutine, Visibility?) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    guard let routine = session.catalog.routine(id) else {
      throw .sql(.undefinedFunction, "function with OID \(id) does not exist")
    }
    try caller.checkInterrupt()
    try session.privileges.require(.execute, on: .routine(routine))
    let before = mayEndTransaction
    mayEndTransaction = false
    defer { mayEndTransaction = before }
    return try running(routine) { () throws(EngineError) in
      let body = try compile(routine, types)
      let seesLatest = routine.volatility == .volatile && !routine.isNative
      return try session.indirectWork.measure(.function, id, named: routine.name, session) {
        () throws(EngineError) in try work(body, seesLatest ? nil : caller.visibility)
      }
    }
  }

  private func running<T>(
    _ routine: Routine, _ work: () throws(EngineError) -> T
  ) throws(EngineError) -> T {
    try checkDepth()
    depth += 1
    let outer = (session.security.ruleOwner, session.security.isValidatingOnly)
    (session.security.ruleOwner, session.security.isValidatingOnly) = (nil, false)
    defer {
      (session.security.ruleOwner, session.security.isValidatingOnly) = outer
      depth -= 1
    }
    // Ending the transaction would also reset the procedure's settings and privileges.
    let couldEndTransaction = mayEndTransaction
    if routine.isSecurityDefiner || !routine.settings.isEmpty { mayEndTransaction = false }
    defer { mayEndTransaction = couldEndTransaction }
    if routine.isSecurityDefiner {
      session.security.definers.append(session.privileges.owner(of: routine.id))
    }
    defer { if routine.isSecurityDefiner { session.security.definers.removeLast() } }
    do throws(EngineError) {
      if routine.settings.isEmpty { return try work() }
      return try session.settingCommands.applying(routine.settings, work)
    } catch {
      throw error.withoutPosition
    }
  }

  func checkDepth() throws(EngineError) {
    guard depth < session.engine.environment.callDepthMax else { throw .stackExhausted() }
    try session.checkStack()
  }

  /// The compiled body of a routine for the given actual types, from the cache if possible.
  func compile(_ routine: Routine, _ types: CallTypes) throws(EngineError)
    -> any CompiledRoutine
  {
    if routine.id == 0 || session.security.isValidatingOnly { return try makeBody(routine, types) }
    if session.catalogVersion != catalogVersion || compiled.count >= Self.compiledCountMax {
      (compiled, catalogVersion) = ([:], session.catalogVersion)
    }
    let key = Key(
      id: routine.id, types: routine.isPolymorphic ? types.arguments + [types.result] : [],
      collation: types.collation,
      context: session.planContext)
    if let found = compiled[key] { return found }
    let body = try makeBody(routine, types)
    // Compilation can evaluate constant expressions, which may change the catalog version.
    if session.catalogVersion == catalogVersion { compiled[key] = body }
    return body
  }

  private func makeBody(_ routine: Routine, _ types: CallTypes) throws(EngineError)
    -> any CompiledRoutine
  {
    switch routine.body {
    case .statements where routine.isNative: return NativeRoutine(routine)
    case .statements(let statements):
      return try CompiledSQLFunction(routine, statements, types, session)
    case .plpgsql(let syntax):
      return try CompiledPLpgSQL(routine, syntax, types, session)
    case .builtin:
      throw .sql(.featureNotSupported, "trigger functions can only be called as triggers")
    case .aggregate: throw .internalError("an aggregate is no function")
    case .invalid(let error): throw error
    }
  }
}

/// The call stack and error context of running PL/pgSQL functions.
extension RoutineRunner {
  func enter(_ frame: PLpgSQLFrame) { frames.append(frame) }

  func leave() { frames.removeLast() }

  /// Prepares for a COMMIT or ROLLBACK, which releases the snapshots and locks of open FOR loops.
  ///
  /// **Source:** PostgreSQL 15, `HoldPinnedPortals`.
  func materializeLoops() throws(EngineError) {
    for frame in frames {
      for readAll in frame.loopReaders { try readAll() }
      frame.invalidateContext()
    }
  }

  /// The number of active blocks with exception handlers, across all frames.
  var subtransactionCount: Int { frames.reduce(0) { $0 + $1.subtransactionCount } }

  /// The call stack, innermost first, with one line per function.
  var callStack: String {
    frames.reversed().map { $0.code.contextLine($0) }.joined(separator: "\n")
  }

  /// Adds a context line to the error being propagated.
  func addErrorContext(_ line: String) {
    if errorContext.count < Self.contextMax { errorContext.append(line) }
  }

  /// Removes and returns the context lines after the first `count`, when an error is caught.
  func takeErrorContext(from count: Int) -> [String] {
    let start = min(count, errorContext.count)
    defer { errorContext.removeLast(errorContext.count - start) }
    return Array(errorContext[start...])
  }

  /// Attaches the collected context lines to an error that ends the statement.
  func withErrorContext(_ error: EngineError) -> EngineError {
    guard !errorContext.isEmpty else { return error }
    var error = error
    error.context = ([error.context].compactMap { $0 } + errorContext).joined(separator: "\n")
    return error
  }

  func newPortalName() -> String {
    portalCount += 1
    return "<unnamed portal \(portalCount)>"
  }

  /// Clears the per-statement state at the start of a client statement.
  func reset() {
    if !errorContext.isEmpty { errorContext = [] }
  }
}

/// An executable routine body. It holds no execution state.
protocol CompiledRoutine: AnyObject {
  /// - Parameter visibility: the caller's snapshot for a non-volatile routine; otherwise nil.
  func value(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> SQLValue

  /// Runs a set-returning routine and returns each row as one value.
  func rows(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> [SQLValue]
}
