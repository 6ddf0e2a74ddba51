import EngineAPI

/// A procedure that CALL runs: values in, rows out.
struct GraphProcedure: Sendable {
  typealias Emit = ([GraphValue]) throws(EngineError) -> Bool

  var name: String
  /// One line.
  var summary: String
  /// Names of what it takes; those from ``requiredCount`` on may be left out.
  var parameters: [String] = []
  var requiredCount = 0
  var columns: [(name: String, type: ValueType)]
  var isWriting = false
  /// False for what looks at files and arguments alone.
  var readsGraph = true
  var run: @Sendable ([GraphValue], Frame, Emit) throws(EngineError) -> Void

  /// Every procedure, by its name.
  static let all: [String: GraphProcedure] = {
    let list =
      catalogProcedures + indexProcedures + algorithmProcedures + creatingProcedures
      + runningProcedures + pathProcedures + fileProcedures + virtualProcedures
      + refactoringProcedures + projectionProcedures
    return Dictionary(list.map { ($0.name, $0) }) { first, _ in first }
  }()
}

extension QueryCompiler {
  /// `CALL name(…) YIELD …`
  func call(_ call: ProcedureCall, in scope: Scope) throws(EngineError)
    -> (stages: [Stage], scope: Scope, columns: [CompiledQuery.Column]?)
  {
    guard let procedure = GraphProcedure.all[call.name] ?? clusterProcedure(call.name) else {
      throw .procedure(
        "There is no procedure with the name `\(call.name)` registered for this database instance",
        at: call.place, hint: NearestName.hint(call.name, among: GraphProcedure.all.keys.sorted()))
    }
    if let first = call.arguments?.first(where: \.hasAggregate) {
      throw .syntax("Invalid use of aggregating function in this context", at: first.place)
    }
    let isAlone = scope.names.isEmpty && call.yields == nil
    let arguments = try arguments(of: call, procedure, in: scope, isAlone)
    var next = scope
    var slots: [(column: Int, slot: Int)] = []
    var columns: [CompiledQuery.Column] = []
    let yields =
      call.yields
      ?? procedure.columns.map { .init(column: $0.name, variable: $0.name, place: call.place) }
    for yield in yields {
      guard let column = procedure.columns.firstIndex(where: { $0.name == yield.column }) else {
        throw .syntax("Unknown procedure output: `\(yield.column)`", at: yield.place)
      }
      guard next[yield.variable] == nil else {
        throw .syntax("Variable `\(yield.variable)` already declared", at: yield.place)
      }
      let slot = makeSlot()
      next.add(yield.variable, slot: slot, type: procedure.columns[column].type)
      slots.append((column, slot))
      columns.append(.init(name: yield.variable, slot: slot))
    }
    let condition = try call.condition.map { (part) throws(EngineError) in
      try filter(part, in: next)
    }
    addLine("ProcedureCall", call.name, 10)
    let hasRows = !procedure.columns.isEmpty
    let stage = rowStage { (frame, next) throws(EngineError) in
      let values = try arguments.map { (argument) throws(EngineError) in
        try frame.context.admit(try argument(frame))
      }
      var wantsMore = true
      try procedure.run(values, frame) { (row) throws(EngineError) in
        for (column, slot) in slots { frame.slots[slot] = row[column] }
        if let condition, !(try condition(frame)) { return true }
        wantsMore = try next(frame)
        return wantsMore
      }
      // One that gives nothing leaves the rows as they are.
      return hasRows ? wantsMore : try next(frame)
    }
    return ([stage], next, isAlone && hasRows ? columns : nil)
  }

  private func clusterProcedure(_ name: String) -> GraphProcedure? {
    let all = GraphProcedure.routingProcedures + ClusterListing.all.map(\.procedure)
    guard let procedure = all.first(where: { $0.name == name }) else { return nil }
    readsServers = true
    return procedure
  }

  private func arguments(
    of call: ProcedureCall, _ procedure: GraphProcedure, in scope: Scope, _ isAlone: Bool
  ) throws(EngineError) -> [Evaluator] {
    guard let arguments = call.arguments else {
      guard isAlone || procedure.parameters.isEmpty else {
        throw .syntax(
          "Procedure call inside a query does not support passing arguments implicitly",
          at: call.place,
          hint: "List the arguments in parentheses.")
      }
      return try procedure.parameters.map { (name) throws(EngineError) in
        try compile(Expression(.parameter(name), at: call.place), in: scope).evaluate
      }
    }
    guard
      (procedure.requiredCount...max(procedure.requiredCount, procedure.parameters.count))
        .contains(arguments.count)
    else {
      throw .syntax(
        "Procedure call does not provide the required number of arguments: got \(arguments.count), "
          + "expected \(procedure.requiredCount)", at: call.place,
        hint: "\(procedure.name)(\(procedure.parameters.joined(separator: ", ")))")
    }
    return try arguments.map { (argument) throws(EngineError) in
      try compile(argument, in: scope).evaluate
    }
  }
}
