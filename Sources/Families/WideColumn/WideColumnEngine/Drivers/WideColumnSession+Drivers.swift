import EngineAPI

/// Executes driver requests, whose values and rows use the protocol's binary encoding.
///
/// | outcome | meaning |
/// | --- | --- |
/// | an empty tag | success without a result |
/// | the tag `USE shop` | the current keyspace has changed |
/// | the tag `CREATED TABLE shop users` | a ``SchemaChange`` |
/// | an array: columns and rows, then warnings | rows |
/// | an array: result metadata ID, markers and columns | a prepared statement |
///
/// The notices of a tag are warnings.
extension WideColumnSession {
  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    lastTrace = nil
    return try execute(request: try CQLRequest(storedWords: words))
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    guard let request = request as? CQLRequest else {
      return try execute(words: request.storedWords)
    }
    return try tracingFailure { () throws(EngineError) in try run(request) }
  }

  private func run(_ request: CQLRequest) throws(EngineError) -> Outcome {
    if request.kind == .registration {
      (isListening, engine.node.serverAddress) = (true, InetEndpoint(request.serverAddress))
      return .tag("", notices: [])
    }
    if request.kind == .prompt, let statement = request.statement {
      return try execute(prompt: statement, request)
    }
    if engine.node.cluster?.hasPorts == false { engine.node.cluster = nil }
    engine.node.serverAddress = InetEndpoint(request.serverAddress)
    keyspace = request.keyspace.isEmpty ? nil : request.keyspace
    (consistency, serialConsistency) = (request.consistency, request.serialConsistency)
    hasChosenConsistency = true
    let started = engine.environment.time.monotonicNanoseconds
    var context = engine.context(for: self, text: request.text, .bound(request.values))
    context.timestamp = request.timestamp
    if let seconds = request.nowSeconds {
      context.evaluation.nowMilliseconds = Int64(seconds) * 1000
    }
    let outcome =
      switch (request.kind, request.statement) {
      case (.preparation, let statement?): try prepare(statement, context, request)
      case (_, let statement?): try execute(statement, context, request)
      case (_, nil): try execute(batch: request, context)
      }
    trace(request, context.text, startedNanoseconds: started)
    return outcome
  }

  private func execute(
    _ statement: CQLStatement, _ context: StatementContext, _ request: CQLRequest
  ) throws(EngineError) -> Outcome {
    let (parser, parsed) = (statement.parser, try statement.parsed.get())
    guard request.values.values.count == parsed.markers.count else { throw .missingValue() }
    switch parsed.statement {
    case .select(let select): return try read(select, parser, context, request)
    case .insert(let insert): return try write(.insert(insert), parser, context, request)
    case .update(let update): return try write(.update(update), parser, context, request)
    case .delete(let delete): return try write(.delete(delete), parser, context, request)
    case .batch(let batch):
      try checkWriteConsistency()
      let (rows, warnings) = try tracingWrite { () throws(EngineError) in
        try engine.modifications.execute(batch, context: context, requiring: replicaRequirement)
      }
      return response(rows, batch.modifications.first, context, request, warnings: warnings)
    case .use(let name):
      try engine.schema.checkKeyspace(name)
      keyspace = name.text
      lastTrace = .other(context.summary)
      return .tag("USE \(name.text)", notices: [])
    case .shell(.describe(let description, let hasInternals)):
      lastTrace = .other(context.summary)
      let rows = try engine.describer.rows(of: description, hasInternals: hasInternals, context)
      return response(rows, of: SchemaDescriber.describedTable, request, isFixed: false)
    // cqlsh commands are available only at the prompt.
    case .shell: throw parser.noViableAlternative(among: [])
    case .authorization(let what):
      lastTrace = .other(context.summary)
      return .tag(
        "", notices: ["\(what): ignored, because Loupe has no authorization"])
    case .unsupported(let what, let span): throw .unsupportedStatement(what, at: span)
    default:
      let change = try engine.changeSchemaAndNotify(parsed.statement, context)
      lastTrace = .definition(context.summary)
      return .tag(change?.text ?? "", notices: [])
    }
  }

  // MARK: - Reading

  private func read(
    _ statement: SelectStatement, _ parser: CQLParser, _ context: StatementContext,
    _ request: CQLRequest
  ) throws(EngineError) -> Outcome {
    guard consistency != .any else {
      throw .invalidRequest("ANY ConsistencyLevel is only supported for writes")
    }
    let plan =
      if case .select(let kept) = try engine.planner.cachedPlan(parser, context) { kept } else {
        try engine.planner.plan(statement, parser, context)
      }
    let isPaged = request.pageSize.map { $0 < plan.limit } ?? false
    var warnings = plan.warnings
    if plan.nearest != nil, isPaged, let pageSize = request.pageSize {
      warnings.append(
        "Top-K queries do not support paging and the page size is set to \(pageSize), which is less"
          + " than LIMIT \(plan.limit). The page size has been set to \(plan.limit)"
          + " to match the LIMIT."
      )
    }
    guard !isPaged || plan.sorting.isEmpty else {
      throw .invalidRequest(
        "Cannot page queries with both ORDER BY and a IN restriction on the partition key; you must"
          + " either remove the ORDER BY or the IN and sort client side, or disable paging for this"
          + " query")
    }
    let state = try request.pagingState.map { (bytes) throws(EngineError) in
      try PagingState(bytes)
    }
    let rows = try open(plan, context, after: state, pageSize: request.pageSize ?? .max)
    let page = try ResultPage(
      rows, size: plan.nearest == nil ? request.pageSize : nil, engine.environment.budget)
    let columns = ColumnSpecifications(
      plan.selection.outputs, of: plan.table, version: request.version)
    return Self.response(
      page.body(columns, for: request), warnings: warnings + rows.notices.map(\.message))
  }

  // MARK: - Writing

  /// - Throws: `InvalidRequestException` if the consistency levels are invalid for a write.
  private func checkWriteConsistency() throws(EngineError) {
    guard !consistency.isSerial else {
      throw .invalidRequest("You must use conditional updates for serializable writes")
    }
    guard serialConsistency.isSerial else {
      throw .invalidRequest(
        "Invalid consistency for conditional update. Must be one of SERIAL or LOCAL_SERIAL")
    }
  }

  private func write(
    _ modification: Modification, _ parser: CQLParser, _ context: StatementContext,
    _ request: CQLRequest
  ) throws(EngineError) -> Outcome {
    try checkWriteConsistency()
    let plan =
      if case .modification(let kept) = try engine.planner.cachedPlan(parser, context) {
        kept
      } else {
        try engine.planner.plan(modification, parser, context)
      }
    let rows = try tracingWrite { () throws(EngineError) in
      try engine.modifications.execute(plan, requiring: replicaRequirement)
    }
    return response(rows, modification, context, request)
  }

  private func execute(
    batch request: CQLRequest, _ context: StatementContext
  ) throws(EngineError) -> Outcome {
    try checkWriteConsistency()
    var batch = BatchStatement(
      kind: request.batchKind, attributes: Attributes(), modifications: [])
    var contexts: [StatementContext] = []
    for part in request.parts {
      let parsed = try part.statement.parsed.get()
      guard let modification = parsed.statement.modification else {
        throw .invalidRequest(
          "Invalid statement in batch: only UPDATE, INSERT and DELETE statements are allowed.")
      }
      guard part.values.values.count == parsed.markers.count else { throw .missingValue() }
      batch.modifications.append(modification)
      var own = context
      own.text = part.statement.text
      own.evaluation.keyspace = part.keyspace ?? context.evaluation.keyspace
      own.evaluation.markers = .bound(part.values)
      contexts.append(own)
    }
    let (rows, warnings) = try tracingWrite { () throws(EngineError) in
      try engine.modifications.execute(
        batch, context: context, contexts: contexts, requiring: replicaRequirement)
    }
    return response(
      rows, batch.modifications.first, contexts.first ?? context, request, warnings: warnings)
  }

  /// - Parameter rows: the `[applied]` result of a lightweight transaction.
  private func response(
    _ rows: TypedRows?, _ modification: Modification?, _ context: StatementContext,
    _ request: CQLRequest, warnings: [Notice] = []
  ) -> Outcome {
    guard let rows, let modification,
      let table = try? engine.schema.table(modification.table, context)
    else { return .tag("", notices: warnings) }
    return response(rows, of: table, request, isFixed: true)
  }

  private func response(
    _ rows: TypedRows, of table: TableSchema, _ request: CQLRequest, isFixed: Bool
  ) -> Outcome {
    let columns = ColumnSpecifications(rows.columns, of: table, version: request.version)
    return Self.response(ResultPage(rows).body(columns, for: request, isFixed: isFixed))
  }

  private static func response(_ body: [UInt8], warnings: [String] = []) -> Outcome {
    .reply(.array([.bulk(body)] + warnings.map { .text($0) }))
  }

  // MARK: - Tracing

  private func trace(
    _ request: CQLRequest, _ text: [UInt8], startedNanoseconds: UInt64
  ) {
    guard let (id, clientAddress) = request.trace else { return }
    let steps =
      switch (lastTrace, engine.node.coordinator) {
      case (_, let coordinator?): coordinator.traceSteps
      case (.read(let trace)?, nil): engine.explainer.steps(of: trace)
      case (.write(let trace)?, nil): engine.explainer.steps(of: trace)
      default: [String]()
      }
    let time = engine.environment.time
    let duration = (time.monotonicNanoseconds &- startedNanoseconds) / 1000
    engine.activity.record(
      QueryTrace(
        id: id, request: String(decoding: text, as: UTF8.self),
        consistency: consistency.rawValue, client: InetEndpoint(clientAddress),
        server: engine.node.serverAddress,
        startedMilliseconds: time.nowMilliseconds, durationMicroseconds: Int32(clamping: duration),
        steps: steps))
  }
}

extension Statement {
  /// The statement as a modification; nil if it is not allowed in a batch.
  var modification: Modification? {
    switch self {
    case .insert(let insert): .insert(insert)
    case .update(let update): .update(update)
    case .delete(let delete): .delete(delete)
    default: nil
    }
  }
}

extension Modification {
  var table: QualifiedName {
    switch self {
    case .insert(let insert): insert.table
    case .update(let update): update.table
    case .delete(let delete): delete.table
    }
  }
}

extension SelectPlan {
  /// The warnings that Cassandra returns for this query.
  var warnings: [String] {
    guard selection.isAggregate || isGrouped else { return [] }
    if restrictions.partition.isEmpty { return ["Aggregation query used without partition key"] }
    return restrictions.partitionIsOneOf
      ? ["Aggregation query used on multiple partition keys (IN restriction)"] : []
  }
}
