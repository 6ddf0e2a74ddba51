import EngineAPI
import SQLSyntax

/// A compiled PL/pgSQL function: a tree of steps in which variables are resolved to indices.
final class CompiledPLpgSQL: CompiledRoutine {
  /// The index of the FOUND variable, which every function has.
  static let foundVariable = 0

  let routine: Routine
  /// The result type, with polymorphic types resolved.
  let result: SQLType
  let conflict: VariableConflict
  private(set) var variables: [PLpgSQLVariable]
  let argumentVariables: [Int]
  /// The variables of OUT and INOUT parameters, in order.
  let outputVariables: [Int]
  /// The indices of NEW, OLD and the `TG_*` variables, in the order of ``TriggerCall/names``.
  let triggerVariables: [Int?]
  private let body: any PLpgSQLStep
  private let name: String

  init(_ routine: Routine, _ syntax: PLpgSQLFunction, _ types: CallTypes, _ session: SQLSession)
    throws(EngineError)
  {
    self.routine = routine
    let compiler = try PLpgSQLCompiler(routine, syntax, types, session)
    body = try compiler.compileBody()
    variables = compiler.variables
    argumentVariables = compiler.argumentVariables
    outputVariables = compiler.outputVariables
    triggerVariables = TriggerCall.names.map { compiler.triggerVariables[$0] }
    result = compiler.result
    conflict = compiler.conflict
    name = routine.id == 0 ? "inline_code_block" : session.routineCommands.signature(of: routine)
  }

  /// Sets the type of a CASE selector variable, which is known only once its expression first runs.
  func setType(of variable: Int, to type: SQLType) { variables[variable].type = type }

  var returnsTrigger: Bool { result.id == .trigger }

  func value(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> SQLValue
  {
    if returnsTrigger {
      throw .sql(.featureNotSupported, "trigger functions can only be called as triggers")
    }
    let frame = PLpgSQLFrame(session, self, arguments, visibility)
    try run(frame)
    if let returned = frame.returned { return returned }
    if !outputVariables.isEmpty { return outputs(frame) }
    // A void result is not NULL, and prints as an empty string.
    return result.id == .void ? .text([]) : .null
  }

  func rows(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> [SQLValue]
  {
    let frame = PLpgSQLFrame(session, self, arguments, visibility)
    try run(frame)
    return frame.rows
  }

  /// Runs the body as a trigger function.
  func fire(_ call: TriggerCall, _ session: SQLSession) throws(EngineError) -> SQLValue {
    let frame = PLpgSQLFrame(session, self, [], nil)
    frame.trigger = call
    for case (let index?, let value) in zip(triggerVariables, call.values) { frame[index] = value }
    try run(frame)
    return frame.returned ?? .null
  }

  /// The values of the output parameters, as a record if there are several.
  func outputs(_ frame: PLpgSQLFrame) -> SQLValue {
    if outputVariables.count == 1, routine.kind == .function {
      return frame[outputVariables[0]]
    }
    let fields = outputVariables.enumerated().map { index, variable in
      TypeInfo.Field(
        name: index < routine.outputs.count ? routine.outputs[index].name : "",
        type: variables[variable].type)
    }
    return .record(
      SQLRecord(type: .record, fields: fields, values: outputVariables.map { frame[$0] }))
  }

  private func run(_ frame: PLpgSQLFrame) throws(EngineError) {
    let runner = frame.session.routines
    runner.enter(frame)
    defer { runner.leave() }
    let flow: PLpgSQLFlow
    do throws(EngineError) { flow = try body.run(frame) } catch {
      runner.addErrorContext(contextLine(frame))
      throw error
    }
    switch flow {
    case .returned: return
    case .next, .leave:
      guard needsReturn else { return }
      throw .sql(
        .functionExecutedNoReturnStatement, "control reached end of function without RETURN")
    }
  }

  private var needsReturn: Bool {
    routine.kind == .function && !routine.returnsSet && result.id != .void
      && outputVariables.isEmpty
  }

  /// An error context line, such as `PL/pgSQL function f(integer) line 3 at RAISE`.
  func contextLine(_ frame: PLpgSQLFrame) -> String {
    let location = frame.line > 0 ? " line \(frame.line) at \(frame.activity)" : ""
    return "PL/pgSQL function \(name)\(location)"
  }
}

/// The control flow outcome of a step.
enum PLpgSQLFlow: Equatable {
  case next
  case returned
  /// An EXIT or CONTINUE that is unwinding to the loop or block with this number.
  case leave(Int, isExit: Bool)
}

/// An executable PL/pgSQL statement. It holds no execution state.
protocol PLpgSQLStep: AnyObject {
  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow
}

/// A list of statements that run in order.
final class PLpgSQLSequence {
  private let steps: [(step: any PLpgSQLStep, line: Int, activity: String)]

  init(_ steps: [(step: any PLpgSQLStep, line: Int, activity: String)]) { self.steps = steps }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    for item in steps {
      frame.line = item.line
      frame.activity = item.activity
      let flow = try item.step.run(frame)
      if flow != .next { return flow }
    }
    return .next
  }
}
