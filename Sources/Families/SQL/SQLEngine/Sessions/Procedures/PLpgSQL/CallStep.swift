import EngineAPI
import SQLSyntax

/// A CALL statement, which assigns output parameters to the variables passed as their arguments.
final class CallStep: PLpgSQLStep {
  private let call: FunctionCall
  private let namespace: Namespace
  /// The arguments that are variables, keyed by position.
  private let writable: [Int: PLpgSQLTargetCode]

  init(_ call: FunctionCall, _ namespace: Namespace, _ writable: [Int: PLpgSQLTargetCode]) {
    self.call = call
    self.namespace = namespace
    self.writable = writable
  }

  /// The position of a parameter's argument in the call; nil if it takes its default.
  private func position(of name: String, at index: Int) -> Int? {
    if index < call.arguments.count, call.arguments[index].name == nil { return index }
    return call.arguments.firstIndex { $0.name?.text == name }
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    guard frame.sharedVisibility == nil else {
      throw .sql(.featureNotSupported, "CALL is not allowed in a non-volatile function")
    }
    let binder = Binder(
      session: frame.session, parameterTypes: frame.code.variables.map { Optional($0.type) })
    binder.variables = PLpgSQLScope(namespace, frame)
    binder.level.clause = .execute
    let bound = try binder.calls.bindProcedure(call)
    guard case .routine(let id, _) = bound.body, let routine = frame.session.catalog.routine(id)
    else { throw .internalError("a procedure without a body") }
    var inputs: [SQLValue] = []
    var targets: [PLpgSQLTargetCode] = []
    for (index, (parameter, argument)) in zip(routine.arguments, bound.arguments).enumerated() {
      if parameter.isInput { inputs.append(try frame.evaluate(argument)) }
      guard parameter.isOutput else { continue }
      guard let position = position(of: parameter.name, at: index), let target = writable[position]
      else {
        let name = parameter.name.isEmpty ? "$\(index + 1)" : parameter.name
        throw .sql(
          .syntaxError,
          "procedure parameter \"\(name)\" is an output parameter but corresponding argument is "
            + "not writable")
      }
      targets.append(target)
    }
    let result = try frame.session.routines.call(routine, bound.types, inputs)
    frame.invalidateContext()
    guard !targets.isEmpty, case .record(let record) = result else { return .next }
    let columns = record.fields.map { PlanColumn(id: 0, name: $0.name, type: $0.type) }
    try frame.assign(record.values, columns, to: targets)
    return .next
  }
}

extension ColumnReference {
  /// The column reference as an assignment target.
  var target: PLpgSQLTarget {
    PLpgSQLTarget(path: [table?.schema, table?.name].compactMap { $0 } + [column])
  }
}
