import EngineAPI

/// `explain`: the plan of a query, and what running it cost.
///
/// **Source:** MongoDB 7.0 manual, "Explain Results".
enum Explaining {
  @Sendable
  static func explain(_ command: Command) throws(EngineError) -> BSONDocument {
    guard let inner = command["explain"]?.document, let name = inner.names.first else {
      throw .server(.typeMismatch, "The 'explain' command requires an object argument")
    }
    let verbosity = command["verbosity"]?.text ?? "allPlansExecution"
    guard ["queryPlanner", "executionStats", "allPlansExecution"].contains(verbosity) else {
      throw .server(
        .badValue,
        "verbosity string must be one of {'queryPlanner', 'executionStats',"
          + " 'allPlansExecution'}")
    }
    let told = Command(command.engine, command.client, name: name, inner, command.context)
    let runs = verbosity != "queryPlanner"
    defer { command.trace.isPlanOnly = !runs }
    switch name {
    case "find":
      let namespace = try told.namespace()
      let (stream, query) = try Reading.prepareFind(told, namespace)
      let count = runs ? try stream.all().count : 0
      command.trace = told.trace
      let shape = ExplainedPlan.Shape(
        filter: inner["filter"]?.document ?? [:], sort: inner["sort"]?.document ?? [:],
        projection: inner["projection"]?.document ?? [:], skip: inner["skip"]?.integer ?? 0,
        limit: inner["limit"]?.integer ?? 0, returnsKey: inner["returnKey"]?.isTrue ?? false)
      return reply(told, namespace, query, shape, returned: runs ? count : nil)
    case "aggregate":
      defer { command.trace = told.trace }
      return try aggregate(told, runs: runs)
    case "count", "distinct", "update", "delete", "findAndModify":
      defer { command.trace = told.trace }
      return try selection(told, runs: runs)
    default:
      throw .server(.commandNotSupported, "Explain failed due to unknown command: \(name)")
    }
  }

  static func aggregate(_ command: Command, runs: Bool = false) throws(EngineError) -> BSONDocument
  {
    let namespace = try command.namespace()
    let parser = PipelineParser(
      command.context, try Query.scope([:], command.context), writer: nil, namespace)
    let stages = try command.listField("pipeline")
    let last = stages.last?.document?.names.first
    let isWriting = last == "$out" || last == "$merge"
    let read = isWriting ? Array(stages.dropLast()) : stages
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
    let statement = (command["updates"] ?? command["deletes"])?.array?.first?.document
    let fields = statement ?? command.document
    var shape = ExplainedPlan.Shape(
      filter: (fields["q"] ?? fields["query"])?.document ?? [:],
      sort: fields["sort"]?.document ?? [:])
    let lets = command["let"]?.document ?? [:]
    if let update = command.name == "findAndModify" ? fields["update"] : fields["u"] {
      _ = try UpdatePlan(
        update, arrayFilters: fields["arrayFilters"]?.array ?? [], lets: lets, command.context)
    }
    var (options, neededPaths) = (PlanOptions(), [String]?.none)
    switch command.name {
    case "count": (shape.root, neededPaths) = ("COUNT", [])
    case "distinct":
      let path = fields["key"]?.text ?? ""
      (options.distinctPath, neededPaths) = (path, [path])
      shape.projection = BSONDocument([("_id", 0), (path, 1)])
    case "update": (shape.root, options.limit) = ("UPDATE", fields["multi"] == true ? .max : 1)
    case "delete":
      let isSingle = fields["limit"]?.integer == 1
      (shape.root, options.limit) = isSingle ? ("DELETE", 1) : ("BATCHED_DELETE", .max)
    default: (shape.root, options.limit) = (fields["remove"] == true ? "DELETE" : "UPDATE", 1)
    }
    if !shape.sort.isEmpty { shape.limit = 1 }
    let query = try PreparedQuery(
      command.catalog.collection(namespace), shape.filter, sort: shape.sort, hint: fields["hint"],
      neededPaths: neededPaths, command.context, try Query.scope(lets, command.context),
      options: options)
    query.trace(command, shape.filter)
    let count =
      runs ? try query.records(limit: query.plan.needsSort ? .max : options.limit).count : 0
    let returned = command.name == "findAndModify" ? min(count, 1) : shape.root == nil ? count : 0
    return reply(command, namespace, query, shape, returned: runs ? returned : nil)
  }

  /// - Parameter returned: nil if the plan did not run.
  private static func reply(
    _ command: Command, _ namespace: Namespace, _ query: PreparedQuery?,
    _ shape: ExplainedPlan.Shape, returned: Int?
  ) -> BSONDocument {
    func tree(_ path: AccessPath?, _ counts: ReadingCounts? = nil) -> BSONValue {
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
      let counts = query?.counts ?? ReadingCounts()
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
