import EngineAPI

/// The `explain` command, which reports a query's plan and execution statistics.
///
/// **Source:** MongoDB 7.0 manual, "Explain Results".
enum Explainer {
  @Sendable
  static func explain(_ command: Command) throws(EngineError) -> BSONDocument {
    guard let inner = command["explain"]?.document, let name = inner.names.first else {
      throw .server(.typeMismatch, "The 'explain' command requires an object argument")
    }
    let verbosity = try command.read { (options) throws(EngineError) in
      try options.choice(
        "verbosity", among: ["queryPlanner", "executionStats", "allPlansExecution"])
    }
    command.context.countsIndexUse = false
    let explained = Command(command.engine, command.client, name: name, inner, command.context)
    let runs = verbosity != "queryPlanner"
    defer { command.trace.isPlanOnly = !runs }
    switch name {
    case "find":
      let namespace = try explained.namespace()
      let request = try FindRequest(explained, on: explained.catalog.collection(namespace))
      let (stream, query) = try ReadCommands.prepareFind(request, explained, namespace)
      let count = runs ? try stream.all().count : 0
      command.trace = explained.trace
      let shape = ExplainedPlan.Shape(
        filter: request.filter, sort: request.sort, projection: request.projection,
        skip: request.skip, limit: request.limit, returnsKey: request.returnsKey,
        isHinted: request.hint != nil)
      return reply(explained, namespace, query, shape, returned: runs ? count : nil)
    case "aggregate":
      defer { command.trace = explained.trace }
      return try aggregate(try AggregateRequest(explained), explained, runs: runs)
    case "count", "distinct", "update", "delete", "findAndModify":
      defer { command.trace = explained.trace }
      return try selection(explained, runs: runs)
    default:
      throw .server(.commandNotSupported, "Explain failed due to unknown command: \(name)")
    }
  }

  static func aggregate(_ request: AggregateRequest, _ command: Command, runs: Bool = false)
    throws(EngineError) -> BSONDocument
  {
    let namespace = request.namespace
    let parser = PipelineParser(
      command.context, try Query.scope(request.lets, command.context), writer: nil, namespace)
    let read = request.isWriting ? Array(request.stages.dropLast()) : request.stages
    let (stream, query) = try parser.prepare(read, command)
    let count = runs ? try stream.all().count : 0
    let shape = shape(ofPipeline: read.compactMap(\.document))
    return reply(command, namespace, query, shape, returned: runs ? count : nil)
  }

  /// The first stages of a pipeline, which become part of the query's plan.
  private static func shape(ofPipeline pipeline: [BSONDocument]) -> ExplainedPlan.Shape {
    var (shape, rest) = (ExplainedPlan.Shape(), pipeline[...])
    func take(_ name: String) -> BSONValue? {
      rest.first?[name] == nil ? nil : rest.popFirst()?[name]
    }
    while let match = take("$match")?.document {
      for (name, value) in match { shape.filter.append(name, value) }
    }
    shape.sort = take("$sort")?.document ?? [:]
    shape.skip = take("$skip")?.integer ?? 0
    shape.limit = take("$limit")?.integer ?? 0
    shape.projection = take("$project")?.document ?? [:]
    return shape
  }

  /// Explains how `count`, `distinct` or a write selects its documents. Nothing is written.
  private static func selection(_ command: Command, runs: Bool) throws(EngineError) -> BSONDocument
  {
    let namespace = try command.namespace()
    let collection = command.catalog.collection(namespace)
    var (shape, options, neededPaths) = (ExplainedPlan.Shape(), PlanOptions(), [String]?.none)
    var (hint, lets) = (BSONValue?.none, BSONDocument())
    if command.name == "count" || command.name == "distinct" {
      let request = try SummaryRequest(command, on: collection)
      (shape.filter, hint) = (request.filter, request.hint)
      if command.name == "count" {
        (shape.root, neededPaths) = ("COUNT", [])
        if request.limit > 0 { options.limit = request.limit.saturatingAdd(request.skip) }
      } else {
        (options.distinctPath, neededPaths) = (request.key, [request.key])
        shape.projection = BSONDocument([("_id", 0), (request.key, 1)])
      }
    } else {
      let request = try WriteRequest(command)
      let statement = request.statements[0]
      (shape.filter, shape.sort, hint) = (statement.filter, request.sort, statement.hint)
      lets = try WriteCommands.begin(statement, of: request, collection, command)
      let plan = try WriteCommands.plan(statement, lets: lets, command)
      shape.root = plan != nil ? "UPDATE" : statement.isMulti ? "BATCHED_DELETE" : "DELETE"
      options.limit = statement.isMulti ? .max : 1
    }
    if !shape.sort.isEmpty { shape.limit = 1 }
    shape.isHinted = hint != nil
    let query = try PreparedQuery(
      collection, shape.filter, sort: shape.sort, hint: hint,
      neededPaths: neededPaths, command.context, try Query.scope(lets, command.context),
      options: options)
    query.trace(command, shape.filter)
    let count =
      runs && !shape.isFastCount
      ? try query.records(limit: query.plan.needsSort ? .max : options.limit).count : 0
    let returned = command.name == "findAndModify" ? min(count, 1) : shape.root == nil ? count : 0
    return reply(command, namespace, query, shape, returned: runs ? returned : nil)
  }

  /// - Parameter returned: the number of documents returned, or nil if the plan did not run.
  private static func reply(
    _ command: Command, _ namespace: Namespace, _ query: PreparedQuery?,
    _ shape: ExplainedPlan.Shape, returned: Int?
  ) -> BSONDocument {
    func tree(_ path: AccessPath?, _ counts: ExecutionCounts? = nil) -> BSONValue {
      let plan = ExplainedPlan(
        shape: shape, collection: query?.collection, path: path ?? .nothing, counts: counts)
      return .document(plan.tree)
    }
    let planner: BSONValue = [
      "namespace": .string(namespace.text), "indexFilterSet": false,
      "parsedQuery": .document(shape.filter), "winningPlan": tree(query?.plan.path),
      "rejectedPlans": .array((query?.plan.rejected ?? []).map { tree($0) }),
    ]
    var reply: BSONDocument = ["explainVersion": "1", "queryPlanner": planner]
    if let returned {
      let counts = query?.counts ?? ExecutionCounts()
      reply.append(
        "executionStats",
        [
          "executionSuccess": true, "nReturned": .integer(returned), "executionTimeMillis": 0,
          "totalKeysExamined": .integer(counts.keysExamined),
          "totalDocsExamined": .integer(counts.documentsExamined),
          "executionStages": tree(query?.plan.path, counts),
        ])
    }
    reply.append("command", .document(command.document))
    reply.append("serverInfo", .document(Administration.serverInfo))
    return reply
  }
}
