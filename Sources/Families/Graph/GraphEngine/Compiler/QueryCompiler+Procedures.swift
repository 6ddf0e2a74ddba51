import EngineAPI

extension QueryCompiler {
  /// Compiles a procedure call, `CALL name(…) YIELD …`.
  func call(_ call: ProcedureCall, in scope: Scope) throws(EngineError)
    -> (stages: [Stage], scope: Scope, columns: [CompiledQuery.Column]?)
  {
    let procedure = try procedure(for: call)
    let arguments = try arguments(of: call, procedure, in: scope)
    var next = scope
    var slots: [(column: Int, slot: Int)] = []
    var columns: [CompiledQuery.Column] = []
    for yield in try yields(of: call, procedure) {
      guard let column = procedure.columns.firstIndex(where: { $0.name == yield.column }) else {
        throw .syntax(
          "Unknown procedure output: `\(yield.column)`", at: yield.span,
          hint: NearestName.hint(yield.column, among: procedure.columns.map(\.name)))
      }
      guard next[yield.variable] == nil else {
        throw .syntax("Variable `\(yield.variable)` already declared", at: yield.span)
      }
      let slot = makeSlot()
      next.add(yield.variable, slot: slot, type: procedure.columns[column].type)
      slots.append((column, slot))
      columns.append(.init(name: yield.variable, slot: slot))
    }
    let condition = try call.condition.map { (part) throws(EngineError) in
      try filter(part, in: next)
    }
    let hasRows = !procedure.columns.isEmpty
    addLine("ProcedureCall", call.name, estimatedRows * (hasRows ? Self.assumedListLength : 1))
    let tuningKeys = IneffectiveSettings.keys(ofProcedure: call.name)
    let stage = rowStage { (frame, next) throws(EngineError) in
      let values = try arguments.map { (argument) throws(EngineError) in
        try frame.context.admit(try argument(frame))
      }
      if !tuningKeys.isEmpty, case .map(let configuration)? = values.last {
        for key in tuningKeys where configuration[key] != nil {
          frame.context.session?.ineffectiveSettings.add(key)
        }
      }
      var wantsMore = true
      try procedure.run(try procedure.arguments(from: values), frame) { (row) throws(EngineError) in
        for (column, slot) in slots { frame.slots[slot] = row[column] }
        if let condition, !(try condition(frame)) { return true }
        wantsMore = try next(frame)
        return wantsMore
      }
      // A void procedure passes each row on.
      return hasRows ? wantsMore : try next(frame)
    }
    return ([stage], next, call.isStandalone && !columns.isEmpty ? columns : nil)
  }

  private func procedure(for call: ProcedureCall) throws(EngineError) -> GraphProcedure {
    if let listing = Listing.all.first(where: { $0.procedure.name == call.name }) {
      if listing.readsServers { readsServers = true }
      return listing.procedure
    }
    if let procedure = GraphProcedure.all[call.name] { return procedure }
    if let procedure = GraphProcedure.routingProcedures.first(where: { $0.name == call.name }) {
      readsServers = true
      return procedure
    }
    throw EngineError.procedure(
      "There is no procedure with the name `\(call.name)` registered for this database instance"
        + MissingFeature.remark(about: call.name),
      at: call.span, hint: NearestName.hint(call.name, among: GraphProcedure.all.keys.sorted())
    ).because(.unknownProcedure)
  }

  private func yields(of call: ProcedureCall, _ procedure: GraphProcedure) throws(EngineError)
    -> [ProcedureCall.Yield]
  {
    if let yields = call.yields { return yields }
    guard call.isStandalone || procedure.columns.isEmpty else {
      throw .syntax(
        "Procedure call inside a query does not support naming results implicitly (name "
          + "explicitly using `YIELD` instead)", at: call.span,
        hint: "YIELD " + procedure.columns.map(\.name).joined(separator: ", "))
    }
    return procedure.columns.map { .init(column: $0.name, variable: $0.name, span: call.span) }
  }

  /// Without parentheses, each argument is the statement's parameter of the same name.
  private static func implicitArgument(_ parameter: GraphProcedure.Parameter) -> Evaluator {
    { (frame) throws(EngineError) in
      guard let value = frame.context.parameters[parameter.name] ?? parameter.defaultValue else {
        throw .missingParameter(parameter.name)
      }
      return value
    }
  }

  private func arguments(of call: ProcedureCall, _ procedure: GraphProcedure, in scope: Scope)
    throws(EngineError) -> [Evaluator]
  {
    guard let arguments = call.arguments else {
      guard call.isStandalone || procedure.parameters.isEmpty else {
        throw .syntax(
          "Procedure call inside a query does not support passing arguments implicitly",
          at: call.span, hint: "List the arguments in parentheses.")
      }
      return procedure.parameters.map(Self.implicitArgument)
    }
    if let first = arguments.first(where: \.hasAggregate) {
      throw .syntax("Invalid use of aggregating function in this context", at: first.span)
    }
    guard (procedure.requiredCount...procedure.parameters.count).contains(arguments.count) else {
      let expected = max(procedure.requiredCount, min(arguments.count, procedure.parameters.count))
      throw .syntax(
        "Procedure call does not provide the required number of arguments: got \(arguments.count), "
          + "expected \(expected)", at: call.span,
        hint: "\(procedure.name)(\(procedure.parameters.map(\.name).joined(separator: ", ")))")
    }
    return try arguments.map { (argument) throws(EngineError) in
      try compile(argument, in: scope).evaluate
    }
  }
}
