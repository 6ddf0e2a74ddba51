import EngineAPI

/// The `explain` command, which reports a query's plan and execution statistics.
///
/// **Source:** MongoDB 7.0 manual, "Explain Results".
struct Explainer {
  enum Verbosity: String, CaseIterable { case queryPlanner, executionStats, allPlansExecution }

  private let command: Command
  private let verbosity: Verbosity
  private let report = PipelineReport()
  private let startMilliseconds: Int64

  private var runs: Bool { verbosity != .queryPlanner }

  init(_ command: Command, _ verbosity: Verbosity) {
    (self.command, self.verbosity) = (command, verbosity)
    startMilliseconds = command.engine.environment.time.readElapsedMilliseconds() ?? 0
    command.pipelineReport = report
  }

  @Sendable
  static func explain(_ command: Command) throws(EngineError) -> BSONDocument {
    guard let inner = command["explain"]?.document, let name = inner.names.first else {
      throw .server(.typeMismatch, "The 'explain' command requires an object argument")
    }
    let verbosity = try command.read { (options) throws(EngineError) in
      try options.choice("verbosity", among: Verbosity.allCases.map(\.rawValue))
    }
    command.context.countsIndexUse = false
    let explained = Command(command.engine, command.client, name: name, inner, command.context)
    let explainer = Explainer(explained, verbosity.flatMap(Verbosity.init) ?? .allPlansExecution)
    defer {
      command.trace = explained.trace
      command.trace.isPlanOnly = !explainer.runs
    }
    switch name {
    case "find": return try explainer.find()
    case "aggregate": return try explainer.aggregate(try AggregateRequest(explained))
    case "count", "distinct", "update", "delete", "findAndModify": return try explainer.selection()
    default:
      throw .server(.commandNotSupported, "Explain failed due to unknown command: \(name)")
    }
  }

  private func find() throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    let collection = command.catalog.collection(namespace)
    let request = try FindRequest(command, on: collection)
    let (stream, query) = try ReadCommands.prepareFind(request, command, namespace)
    if collection?.isView == true { return try pipeline(stream, query, namespace) }
    let shape = ExplainedPlan.Shape(
      filter: request.filter, sort: request.sort, projection: request.projection,
      skip: request.skip, limit: request.limit, returnsKey: request.returnsKey,
      isHinted: request.hint != nil)
    let count = runs ? try stream.all().count : 0
    return finished(sections(namespace, query, shape, returned: count))
  }

  func aggregate(_ request: AggregateRequest) throws(EngineError) -> BSONDocument {
    let read = request.isWriting ? Array(request.stages.dropLast()) : request.stages
    return try pipeline(read, on: request.namespace, lets: request.lets)
  }

  private func pipeline(_ stages: [BSONValue], on namespace: Namespace, lets: BSONDocument = [:])
    throws(EngineError) -> BSONDocument
  {
    let parser = PipelineParser(
      command.context, try Query.scope(lets, command.context), writer: nil, namespace)
    let (stream, query) = try parser.prepare(stages, command)
    return try pipeline(stream, query, namespace)
  }

  /// Reports a pipeline's query at the top level, and again under `stages` if other stages follow.
  private func pipeline(_ stream: DocumentStream, _ query: PreparedQuery?, _ namespace: Namespace)
    throws(EngineError) -> BSONDocument
  {
    func described(_ stage: BSONValue, _ count: Int?) -> BSONValue {
      guard runs, let count, let document = stage.document else { return stage }
      return .document(document.setting("nReturned", .integer(count)))
    }
    let count = runs ? try stream.all().count : 0
    guard let query else {
      return finished(["stages": .array(report.entries.map { described($0.stage, $0.outputCount) })]
      )
    }
    let (shape, last, rest) = report.split(query.plan)
    let source = query.collection?.namespace ?? namespace
    var reply = sections(source, query, shape, returned: count)
    guard !rest.isEmpty else { return finished(reply) }
    let read = last?.outputCount ?? query.counts.returned
    let cursor: BSONValue = ["$cursor": .document(sections(source, query, shape, returned: read))]
    let stages = [described(cursor, read)] + rest.map { described($0.stage, $0.outputCount) }
    reply.append("stages", .array(stages))
    return finished(reply)
  }

  /// Explains how `count`, `distinct` or a write selects its documents. Nothing is written.
  private func selection() throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    let collection = command.catalog.collection(namespace)
    var (shape, options, neededPaths) = (ExplainedPlan.Shape(), PlanOptions(), [String]?.none)
    var (hint, lets) = (BSONValue?.none, BSONDocument())
    if command.name == "count" || command.name == "distinct" {
      let request = try SummaryRequest(command, on: collection)
      (shape.filter, hint) = (request.filter, request.hint)
      if collection?.isView == true {
        command.hint = hint
        let counting: [BSONValue] = command.name == "count" ? [["$count": "n"]] : []
        return try pipeline([["$match": .document(request.filter)]] + counting, on: namespace)
      }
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
    return finished(sections(namespace, query, shape, returned: returned))
  }

  /// The `queryPlanner` section, and `executionStats` if the plan ran.
  private func sections(
    _ namespace: Namespace, _ query: PreparedQuery?, _ shape: ExplainedPlan.Shape, returned: Int
  ) -> BSONDocument {
    func plan(_ path: AccessPath?, _ counts: ExecutionCounts? = nil) -> ExplainedPlan {
      ExplainedPlan(
        shape: shape, collection: query?.collection, path: path ?? .nothing, counts: counts,
        sortSizeBytesMax: command.context.parameters[.sortSizeBytes])
    }
    let planner: BSONValue = [
      "namespace": .string(namespace.text), "indexFilterSet": false,
      "parsedQuery": .document(shape.filter), "winningPlan": .document(plan(query?.plan.path).tree),
      "rejectedPlans": .array((query?.plan.rejected ?? []).map { .document(plan($0).tree) }),
    ]
    guard runs else { return ["queryPlanner": planner] }
    let counts = query?.counts ?? ExecutionCounts()
    let now = command.engine.environment.time.readElapsedMilliseconds() ?? startMilliseconds
    var statistics: BSONDocument = [
      "executionSuccess": true, "nReturned": .integer(returned),
      "executionTimeMillis": .integer(Int(now - startMilliseconds)),
      "totalKeysExamined": .integer(counts.keysExamined),
      "totalDocsExamined": .integer(counts.documentsExamined),
      "executionStages": .document(plan(query?.plan.path, counts).tree),
    ]
    if verbosity == .allPlansExecution {
      let trials = (query?.plan.trials ?? []).map { trial -> BSONValue in
        var candidate = plan(trial.path, trial.counts)
        candidate.hasUnfinishedSort = trial.hasUnfinishedSort
        // The trial runs only the stages that find documents.
        candidate.shape.root = nil
        let tree = candidate.tree
        return [
          "nReturned": tree["nReturned"] ?? 0,
          "totalKeysExamined": .integer(trial.counts.keysExamined),
          "totalDocsExamined": .integer(trial.counts.documentsExamined),
          "executionStages": .document(tree),
        ]
      }
      statistics.append("allPlansExecution", .array(trials))
    }
    return ["queryPlanner": planner, "executionStats": .document(statistics)]
  }

  private func finished(_ sections: BSONDocument) -> BSONDocument {
    var reply: BSONDocument = ["explainVersion": "1"]
    for (name, value) in sections { reply.append(name, value) }
    reply.append("command", .document(command.document))
    reply.append("serverInfo", .document(Administration.serverInfo))
    return reply
  }
}
