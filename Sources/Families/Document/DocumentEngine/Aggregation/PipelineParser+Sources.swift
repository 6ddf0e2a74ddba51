import EngineAPI

/// Chooses and opens the source of a pipeline's documents.
extension PipelineParser {
  /// Prepares a pipeline over the collection for execution.
  ///
  /// After ``PipelineOptimizer``, leading `$match` and `$sort` stages determine the access path.
  /// - Parameter command: records the chosen access path. Nil for a subpipeline.
  func stream(_ stages: [BSONValue], _ command: Command?) throws(EngineError) -> DocumentStream {
    try prepare(stages, command).stream
  }

  /// - Parameter end: receives the results instead of the stream.
  func prepare(_ stages: [BSONValue], _ command: Command?, into end: (any Stage)? = nil)
    throws(EngineError) -> (stream: DocumentStream, query: PreparedQuery?)
  {
    var stages = PipelineOptimizer.optimized(stages)
    let report = command?.pipelineReport
    let results = ResultList()
    let last = end ?? results
    if let first = stages.first {
      let (name, value) = try Self.stage(first)
      if let producer = try sourceProducer(name, value) {
        let entry = report?.add([first]).first
        let rest = try build(Array(stages.dropFirst()), into: last, report: report)
        return (DocumentStream(producer, entry?.counting(rest) ?? rest, results), nil)
      }
    }
    let collection = context.catalog.collection(namespace)
    if let collection, collection.isView {
      return try prepare(view: collection, stages, command, into: end)
    }
    if collection == nil, let documents = try context.engine?.virtualDocuments(namespace) {
      let first = try build(stages, into: last, report: report)
      return (DocumentStream(ListProducer(documents), first, results), nil)
    }
    var (filter, used, sort) = (BSONDocument(), 0, BSONDocument())
    while used < stages.count, let match = stages[used].document?["$match"]?.document,
      !filter.names.contains(where: { match[$0] != nil })
    {
      filter = BSONDocument(filter.map { ($0.name, $0.value) } + match.map { ($0.name, $0.value) })
      used += 1
    }
    if used < stages.count, let order = stages[used].document?["$sort"]?.document, !order.isEmpty {
      _ = try SortPattern(order)
      sort = order
    }
    let rest = sort.isEmpty ? used : used + 1
    let limit = stages.dropFirst(rest).first?.document?["$limit"]?.integer
    var options = PlanOptions(limit: max(1, limit ?? .max))
    if rest < stages.count, let group = DistinctGroup(stages[rest], after: sort),
      try isUsable(group, on: collection, filter, hint: command?.hint)
    {
      options.groupPath = group.path
      if let reversed = group.reversed {
        (sort, stages[rest]) = reversed
        stages[used] = ["$sort": .document(sort)]
      }
    }
    // The later stages are parsed before any document is read, so their errors do not depend on the
    // collection's contents.
    let query = try PreparedQuery(
      collection, filter, sort: sort, hint: command?.hint,
      neededPaths: neededPaths(stages, from: rest), context, (expressions, scope),
      options: options)
    if !context.parsesStoredDefinition { try query.filter.checkIsPlain(allowsText: true) }
    if !sort.isEmpty, !query.plan.needsSort { used += 1 }
    if let report { (report.filter, report.sort) = (filter, sort) }
    let first = try query.checkingOrder(
      sort, try build(Array(stages[used...]), into: last, report: report))
    if let command { query.trace(command, filter) } else { context.reads.add(query) }
    return (DocumentStream(try query.producer(), first, results), query)
  }

  /// A sort is reversed only if that gives a `DISTINCT_SCAN`, whose field holds no arrays.
  private func isUsable(
    _ group: DistinctGroup, on collection: Collection?, _ filter: BSONDocument, hint: BSONValue?
  )
    throws(EngineError) -> Bool
  {
    guard let collection else { return false }
    guard let sort = group.reversed?.sort else { return true }
    let planner = Planner(
      collection: collection, context: context,
      filter: try FilterParser(context, expressions, scope: scope).parse(filter), sort: sort,
      hint: hint, options: PlanOptions(groupPath: group.path))
    return try planner.plan().path.scans.first?.distinctPosition != nil
  }

  /// Returns the paths that the pipeline reads, if the stage at `index` determines them.
  private func neededPaths(_ stages: [BSONValue], from index: Int) -> [String]? {
    guard index < stages.count else { return nil }
    if let projection = stages[index].document?["$project"]?.document {
      return ReadCommands.neededPaths(projection)
    }
    // Drivers implement `countDocuments` as a `$group` with a constant key.
    let isCounting =
      stages[index].document?["$count"] != nil
      || stages[index] == ["$group": ["_id": 1, "n": ["$sum": 1]]]
    return isCounting ? [] : nil
  }

  /// Prepares a pipeline over a view by prepending the view's own pipeline.
  private func prepare(
    view: Collection, _ stages: [BSONValue], _ command: Command?, into end: (any Stage)?
  )
    throws(EngineError) -> (stream: DocumentStream, query: PreparedQuery?)
  {
    try context.checkDepth()
    if !context.parsesStoredDefinition { try view.checkCollation(context.collation) }
    let source = Namespace(
      database: view.namespace.database, collection: view.options["viewOn"]?.text ?? "")
    let inner = PipelineParser(context, (expressions, scope), writer: writer, source)
    // Validate the caller's stages strictly. Only the view's stored stages may use syntax that
    // earlier releases accepted.
    if stages.first?.document?.firstName != "$geoNear" { _ = try build(stages, into: ResultList()) }
    return try context.parsingStoredDefinition { () throws(EngineError) in
      try inner.prepare((view.options["pipeline"]?.array ?? []) + stages, command, into: end)
    }
  }

  /// Returns the producer for a source stage, which generates its own documents.
  /// - Returns: nil if `name` is not a source stage.
  private func sourceProducer(_ name: String, _ value: BSONValue) throws(EngineError)
    -> (any DocumentProducer)?
  {
    switch name {
    case "$documents":
      let expression = try expressions.parse(value)
      guard let values = try expression.evaluate(scope)?.array else {
        throw .server(5_858_203, "$documents must evaluate to an array of objects")
      }
      for value in values {
        try context.admit(value)
        guard value.type != .document else { continue }
        throw .server(
          40228, "$documents must evaluate to an array of objects, found \(value.type.name)")
      }
      return ListProducer(values.compactMap(\.document))
    case "$geoNear": return try geoNear(value)
    default: return try statistics(name, value).map { ListProducer($0) }
    }
  }
}
