import EngineAPI

/// The read commands: `find`, `aggregate`, `count`, `distinct` and the cursor commands.
enum ReadCommands {
  @Sendable
  static func find(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    let collection = command.catalog.collection(namespace)
    let request = try FindRequest(command, on: collection)
    if request.isTailable, let collection {
      return try command.reply(
        try TailSource(collection, request, command), namespace, batchSize: request.batchSize)
    }
    if request.isPlain, let collection, let record = command.lookUp(request.filter, collection) {
      let batch = record.flatMap(collection.records.document).map { [BSONDocument(copying: $0)] }
      return command.cursorReply(batch ?? [], "firstBatch", 0, namespace, nil)
    }
    let prepared = try prepareFind(request, command, namespace)
    let reply = try command.reply(
      prepared.stream, namespace, batchSize: request.batchSize, isSingle: request.isSingleBatch)
    prepared.query?.traceCounts(command)
    return reply
  }

  /// Builds the stream that `find` runs. `explain` uses it too.
  static func prepareFind(_ request: FindRequest, _ command: Command, _ namespace: Namespace)
    throws(EngineError) -> (stream: DocumentStream, query: PreparedQuery?)
  {
    let context = command.context
    context.allowsDiskUse = request.allowsDiskUse
    let (filter, sort, projection) = (request.filter, request.sort, request.projection)
    let (skip, limit) = (request.skip, request.limit)
    let collection = command.catalog.collection(namespace)
    if let collection, collection.isView {
      return try viewStream(request, command, collection)
    }
    let scope = try Query.scope(request.lets, context)
    let results = ResultList()
    var next: any Stage = results
    if request.showsRecordID {
      next = MapStage(next) { (document, metadata, next) throws(EngineError) in
        var copy = BSONDocument(copying: document)
        copy.append("$recordId", .int64(Int64(metadata.record)))
        return try next.take(copy)
      }
    }
    let projector =
      projection.isEmpty ? nil : try FindProjection(projection, filter: filter, context, scope)
    if let projector, !request.returnsKey {
      next = MapStage(next) { (document, metadata, next) throws(EngineError) in
        try projector.project(document, metadata, next)
      }
    }
    func slicing(skip: Int, _ next: any Stage) -> any Stage {
      skip > 0 || limit != 0 ? SliceStage(skip: skip, limit: limit == 0 ? .max : limit, next) : next
    }
    if collection == nil, let documents = try command.engine.virtualDocuments(namespace) {
      let test = FilterCompiler(context, scope: scope.scope).compile(
        try FilterParser(context, scope.parser).parse(filter))
      let first = MatchStage(test, try sorting(sort, context, slicing(skip: skip, next)))
      let isBackward = sort["$natural"]?.double ?? 1 < 0
      let producer = ListProducer(isBackward ? documents.reversed() : documents)
      return (DocumentStream(producer, first, results), nil)
    }
    let options = PlanOptions(
      skip: skip, limit: limit == 0 ? .max : limit, min: request.minimum, max: request.maximum)
    let query = try PreparedQuery(
      collection, filter, sort: sort, hint: request.hint,
      neededPaths: request.returnsKey ? nil : neededPaths(projection), context, scope,
      options: options)
    if request.returnsKey, let collection { next = query.plan.returningKeys(of: collection, next) }
    next = slicing(skip: skip - query.plan.skip, next)
    if query.plan.needsSort {
      next = try sorting(sort, limit: limit == 0 ? .max : limit.saturatingAdd(skip), context, next)
    } else if !sort.isEmpty, sort["$natural"] == nil {
      _ = try SortPattern(sort)
      next = try query.checkingOrder(sort, next)
    }
    query.trace(command, filter)
    return (DocumentStream(try query.producer(), next, results), query)
  }

  private static func sorting(
    _ sort: BSONDocument, limit: Int = .max, _ context: CommandContext, _ next: any Stage
  ) throws(EngineError) -> any Stage {
    if sort.isEmpty || sort["$natural"] != nil { return next }
    return SortStage(try SortPattern(sort), limit: limit, context, next)
  }

  /// Returns the paths that an inclusion projection keeps, or nil if it excludes or computes
  /// fields.
  static func neededPaths(_ projection: BSONDocument) -> [String]? {
    guard !projection.isEmpty else { return nil }
    guard projection["_id"].map({ $0.isNumber || $0.type == .bool }) ?? true else { return nil }
    var paths = projection["_id"].map { $0.isTrue ? ["_id"] : [] } ?? ["_id"]
    var isInclusion = projection["_id"] == 1 || projection["_id"] == true
    for (name, value) in projection where name != "_id" {
      guard value.number != nil || value == true, value.isTrue, !name.hasSuffix(".$") else {
        return nil
      }
      isInclusion = true
      paths.append(name)
    }
    return isInclusion ? paths : nil
  }

  /// Runs `find` on a view by appending equivalent stages to the view's pipeline.
  private static func viewStream(_ request: FindRequest, _ command: Command, _ view: Collection)
    throws(EngineError) -> (stream: DocumentStream, query: PreparedQuery?)
  {
    guard !request.showsRecordID, !request.returnsKey, request.minimum == nil,
      request.maximum == nil
    else {
      throw .server(
        .invalidPipelineOperator, "min, max, returnKey and showRecordId are not supported on a view"
      )
    }
    let isNatural = request.sort["$natural"] != nil
    let parts: [(String, BSONValue)] = [
      ("$match", .document(request.filter)), ("$sort", isNatural ? [:] : .document(request.sort)),
      ("$skip", .integer(request.skip)), ("$limit", .integer(request.limit)),
      ("$project", .document(request.projection)),
    ]
    let stages = parts.filter { $0.1 != [:] && $0.1 != 0 }.map {
      BSONValue.document(BSONDocument([$0]))
    }
    command.hint = isNatural ? .document(request.sort) : request.hint
    let parser = PipelineParser(
      command.context, try Query.scope(request.lets, command.context), writer: nil, view.namespace)
    return try parser.prepare(stages, command)
  }

  // MARK: - Pipelines

  @Sendable
  static func aggregate(_ command: Command) throws(EngineError) -> BSONDocument {
    let request = try AggregateRequest(command)
    guard command["cursor"] != nil || command["explain"] != nil else {
      throw .server(
        .failedToParse,
        "The 'cursor' option is required, except for aggregate with the explain"
          + " argument")
    }
    if request.isExplained {
      command.trace.isPlanOnly = true
      command.context.countsIndexUse = false
      return try Explainer(command, .queryPlanner).aggregate(request)
    }
    if command.client.transaction != nil, command["autocommit"] != nil,
      request.isWriting || request.isWatching
    {
      throw .server(
        .operationNotSupportedInTransaction,
        "$out, $merge and $changeStream cannot be used in a transaction")
    }
    let namespace = request.namespace
    let parser = PipelineParser(
      command.context, try Query.scope(request.lets, command.context), writer: command.writer,
      namespace)
    if request.isWatching {
      let stream = try ChangeStream(request.stages, parser, command)
      return try command.reply(stream, namespace, batchSize: request.batchSize)
    }
    let aggregation = LastAggregation(request, command)
    let (stream, query) = try parser.prepare(request.stages, command)
    // A router's documents are gathered for one command, and cannot be read again.
    let isGathered = command.engine.interceptor != nil && command.catalog !== command.engine.catalog
    command.engine.lastAggregation = isGathered ? nil : aggregation
    command.engine.aggregationCount += 1
    command.trace.aggregationNumber = command.engine.aggregationCount
    // A pipeline that writes must run now, even if the first batch is empty, because `getMore` does
    // not write to the journal.
    let reply = try command.reply(
      stream, namespace, batchSize: request.isWriting ? nil : request.batchSize)
    query?.traceCounts(command)
    return reply
  }

  /// Whether the documents come from a view, the oplog or the profiler.
  private static func isComputed(
    _ collection: Collection?, _ namespace: Namespace, _ command: Command
  )
    throws(EngineError) -> Bool
  {
    if let collection { return collection.isView }
    return try command.engine.virtualDocuments(namespace) != nil
  }

  @Sendable
  static func count(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    let collection = command.catalog.collection(namespace)
    let request = try SummaryRequest(command, on: collection)
    let (filter, context) = (request.filter, command.context)
    let count: Int
    if try isComputed(collection, namespace, command) {
      command.hint = request.hint
      let parser = PipelineParser(context, try Query.scope([:], context), writer: nil, namespace)
      let stages: [BSONValue] = [["$match": .document(filter)], ["$count": "n"]]
      count = try parser.stream(stages, command).all().first?["n"]?.integer ?? 0
    } else if filter.isEmpty, request.hint == nil {
      count = collection?.records.count ?? 0
    } else {
      let counter = CountingStage()
      let query = try PreparedQuery(
        collection, filter, sort: [:], hint: request.hint, neededPaths: [], context,
        try Query.scope([:], context))
      query.trace(command, filter)
      _ = try query.producer().run(into: counter) { false }
      query.traceCounts(command)
      count = counter.count
    }
    let left = max(0, count - request.skip)
    return ["n": .integer(request.limit == 0 ? left : min(left, request.limit))]
  }

  @Sendable
  static func distinct(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    let collection = command.catalog.collection(namespace)
    let request = try SummaryRequest(command, on: collection)
    let (path, filter) = (request.key, request.filter)
    let steps = try FieldPath(path)
    let collation = command.context.collation
    var set = ValueSet([], collation)
    let collecting = MapStage(CountingStage()) { (document, _, _) throws(EngineError) in
      try steps.visitElements(in: document) { set.insert($0.value) }
      return true
    }
    if try isComputed(collection, namespace, command) {
      let parser = PipelineParser(
        command.context, try Query.scope([:], command.context), writer: command.writer, namespace)
      for document in try parser.stream([["$match": .document(filter)]], command).all() {
        _ = try collecting.take(document)
      }
    } else {
      let query = try PreparedQuery(
        collection, filter, sort: [:], hint: nil, neededPaths: [path], command.context,
        try Query.scope([:], command.context), options: PlanOptions(distinctPath: path))
      query.trace(command, filter)
      _ = try query.producer().run(into: collecting) { false }
      query.traceCounts(command)
    }
    let reply: BSONDocument = [
      "values": .array(ElementOrder.ascending.sorted(set.values, collation))
    ]
    if reply.sizeBytes > BSONDocument.sizeBytesMax {
      try command.context.budget.strictness.refuse(
        .server(17217, "distinct too big, 16mb cap", hint: "Use $group, which returns a cursor."))
    }
    return reply
  }

  // MARK: - Cursors

  @Sendable
  static func getMore(_ command: Command) throws(EngineError) -> BSONDocument {
    guard let id = command["getMore"]?.integer.map({ Int64($0) }) else {
      throw .server(.typeMismatch, "BSON field 'getMore.getMore' is the wrong type")
    }
    let (collection, countMax) = try command.read { (options) throws(EngineError) in
      (
        try options.requiredString("collection"),
        try options.integer("batchSize", atLeast: 0) ?? .max
      )
    }
    guard let cursor = command.engine.cursors[id] else {
      throw command.engine.cursorNotFound(id)
    }
    guard collection == cursor.namespace.collection else {
      throw .server(
        .unauthorized,
        "Requested getMore on '\(collection)', but the cursor belongs to \(cursor.namespace.text)")
    }
    try command.engine.resume(cursor, for: command)
    return try command.reply(continuing: cursor, countMax: countMax > 0 ? countMax : .max)
  }

  @Sendable
  static func killCursors(_ command: Command) throws(EngineError) -> BSONDocument {
    var (killed, missing): ([BSONValue], [BSONValue]) = ([], [])
    let cursors = try command.read { (options) throws(EngineError) in
      try options.requiredArray("cursors")
    }
    for value in cursors {
      let id = Int64(value.integer ?? 0)
      if command.engine.cursors[id] == nil {
        missing.append(value)
      } else {
        killed.append(value)
        command.engine.cursors.remove(id)
      }
    }
    return [
      "cursorsKilled": .array(killed), "cursorsNotFound": .array(missing), "cursorsAlive": [],
      "cursorsUnknown": [],
    ]
  }
}
