import EngineAPI

/// APOC procedures that run queries conditionally or in batches.
extension GraphProcedure {
  /// - Parameter choose: picks the query. The last argument holds its parameters.
  private static func running(
    _ name: String, _ summary: String, _ parameters: [Parameter], isWriting: Bool,
    _ choose: @escaping @Sendable ([GraphValue]) throws(EngineError) -> GraphValue
  ) -> GraphProcedure {
    GraphProcedure(
      name: name, summary: summary, parameters: parameters + [.map("params")],
      columns: [("value", .map)], isWriting: isWriting
    ) { (arguments, frame, emit) throws(EngineError) in
      let parameters = GraphMap(arguments.last)
      let chosen = try choose(arguments)
      guard let text = Options.text(chosen) else {
        throw .type("A query must be a String, not \(chosen.typeNameWithArticle)")
      }
      // An empty branch returns one empty map, so that the outer query keeps its row.
      guard !text.allSatisfy(\.isWhitespace) else {
        _ = try emit([.map([:])])
        return
      }
      let query = try NestedQuery(
        .text(NestedQuery.binding(parameters.entries.map(\.name), from: "$") + text),
        mayWrite: isWriting, frame.context)
      for row in try query.maps(parameters, frame.context) { guard try emit([row]) else { return } }
    }
  }

  private static let elseQuery = Parameter("elseQuery", .text, or: .text(""))

  private static func when(_ name: String, isWriting: Bool) -> GraphProcedure {
    running(
      name, "runs one of two queries", [.init("condition", .boolean), .text("ifQuery"), elseQuery],
      isWriting: isWriting
    ) { (arguments) throws(EngineError) in arguments[arguments[0].isTrue ? 1 : 2] }
  }

  private static func choice(_ name: String, isWriting: Bool) -> GraphProcedure {
    running(
      name, "runs the query of the first true condition", [.list("conditionals"), elseQuery],
      isWriting: isWriting
    ) { (arguments) throws(EngineError) in
      let parts = try Lists.values(of: arguments[0]) ?? []
      guard parts.count.isMultiple(of: 2) else {
        throw .argument("Conditionals must be an even-sized collection of boolean, query entries")
      }
      for index in stride(from: 0, to: parts.count, by: 2) {
        guard parts[index].isNull || parts[index].typeName == "Boolean" else {
          throw .type("A condition must be a Boolean, not \(parts[index].typeNameWithArticle)")
        }
        if parts[index].isTrue { return parts[index + 1] }
      }
      return arguments[1]
    }
  }

  static let runningProcedures: [GraphProcedure] = [
    running("apoc.cypher.run", "runs a query that reads", [.text("statement")], isWriting: false) {
      (arguments) throws(EngineError) in arguments[0]
    },
    running(
      "apoc.cypher.doIt", "runs a query that may write", [.text("statement")], isWriting: true
    ) { (arguments) throws(EngineError) in arguments[0] },
    when("apoc.when", isWriting: false), when("apoc.do.when", isWriting: true),
    choice("apoc.case", isWriting: false), choice("apoc.do.case", isWriting: true), iterate,
    commit,
  ]

  private static let iterate = GraphProcedure(
    name: "apoc.periodic.iterate",
    summary: "runs a second query for each row of the first, one transaction per batch",
    parameters: [.text("cypherIterate"), .text("cypherAction"), .map("config")],
    columns: BatchIteration.columns, isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    var iteration = try Options.readAPOC(
      arguments[2], of: "apoc.periodic.iterate", frame.context, BatchIteration.init)
    try iteration.run(arguments[0], action: ValueText.plain(arguments[1]), frame.context)
    _ = try emit(iteration.row)
  }

  private static let commit = GraphProcedure(
    name: "apoc.periodic.commit",
    summary: "repeats a query in separate transactions until it returns 0",
    parameters: [.text("statement"), .map("params")],
    columns: [("updates", .integer), ("executions", .integer), ("batches", .integer)],
    isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let query = try NestedQuery(arguments[0], mayWrite: true, frame.context)
    guard query.columns.count <= 1 else {
      throw .procedure("The query must return one column, with the number of updates")
    }
    let commitsBatches = frame.context.beginBatches(of: "apoc.periodic.commit")
    var (updateCount, runCount): (Int64, Int64) = (0, 0)
    while true {
      try frame.context.poll()
      let rows = try query.rows(GraphMap(arguments[1]), frame.context)
      if commitsBatches { try frame.context.transaction.commitBatchIfAutoCommit() }
      var count: Int64 = 0
      for case .integer(let part) in rows.joined() { count &+= part }
      guard count > 0 else { break }
      runCount += 1
      updateCount &+= count
    }
    _ = try emit([.integer(updateCount), .integer(runCount), .integer(runCount + 1)])
  }
}
