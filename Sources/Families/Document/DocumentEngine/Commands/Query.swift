import EngineAPI

/// The parts of a query on one collection: filter, sort, projection, skip and limit.
struct Query {
  var filter: BSONDocument = [:]
  var sort: BSONDocument = [:]
  var projection: BSONDocument = [:]
  var skip = 0
  var limit = Int.max
  var hint: BSONValue?
  var lets: BSONDocument = [:]

  /// Evaluates a command's `let` variables, and returns a parser and scope in which they are
  /// defined.
  static func scope(_ lets: BSONDocument, _ context: CommandContext) throws(EngineError)
    -> (parser: ExpressionParser, scope: ExpressionScope)
  {
    var parser = ExpressionParser(context)
    let scope = ExpressionScope(context)
    for (name, value) in lets {
      try ExpressionParser.checkName(name)
      // Each variable can refer to the earlier ones.
      let found = try parser.parse(value).evaluate(scope)
      scope.set(parser.define(name), found)
    }
    return (parser, scope)
  }

  /// Replaces variables with their values, so that a `$rand` is the same for all documents.
  static func evaluated(_ lets: BSONDocument, _ context: CommandContext) throws(EngineError)
    -> BSONDocument
  {
    guard !lets.isEmpty else { return lets }
    let (parser, scope) = try scope(lets, context)
    var result = BSONDocument()
    for name in lets.names {
      let value = try parser.parse(.string("$$" + name)).evaluate(scope)
      result.append(name, value.map { ["$literal": $0] } ?? "$$REMOVE")
    }
    return result
  }
}

extension Collection {
  fileprivate func countUse(of path: AccessPath) {
    for (position, index) in indexes.enumerated() {
      let isUsed =
        switch path {
        case .identity: index.definition.isID
        case .text: index.definition.isText
        case .near(_, let name), .area(_, _, let name): index.name == name
        default: path.scans.contains { $0.index == position }
        }
      if isUsed { index.definition.useCount += 1 }
    }
  }
}

/// A query that is ready to run, with the plan that was chosen.
struct PreparedQuery {
  let collection: Collection?
  let plan: QueryPlan
  let filter: Filter
  let sort: BSONDocument
  let test: DocumentTest?
  let counts = ExecutionCounts()
  let context: CommandContext
  let isHinted: Bool
  let isNaturalOrder: Bool

  init(
    _ collection: Collection?, _ document: BSONDocument, sort: BSONDocument, hint: BSONValue?,
    neededPaths: [String]? = nil, _ context: CommandContext,
    _ scope: (parser: ExpressionParser, scope: ExpressionScope), details: MatchDetails? = nil,
    options: PlanOptions = PlanOptions()
  ) throws(EngineError) {
    self.collection = collection
    (self.context, self.sort) = (context, sort)
    isHinted = hint != nil
    isNaturalOrder = !sort.isEmpty && sort["$natural"] != nil
    filter = try FilterParser(context, scope.parser, scope: scope.scope).parse(
      ExpressionBound.splittingAlternatives(in: document))
    if let collection {
      plan = try Planner(
        collection: collection, context: context, filter: filter, sort: sort, hint: hint,
        neededPaths: neededPaths, options: options
      ).plan()
    } else {
      plan = QueryPlan(path: .nothing, needsSort: false)
    }
    if context.countsIndexUse { collection?.countUse(of: plan.path) }
    if document.isEmpty || plan.isIdentity {
      test = nil
    } else {
      test = FilterCompiler(context, details: details, scope: scope.scope).compile(filter)
    }
  }

  /// Returns a producer of the matching documents, in plan order.
  func producer() throws(EngineError) -> any DocumentProducer {
    guard let collection else { return ListProducer([]) }
    let producer = try producer(of: collection)
    guard context.countsIndexUse, context.engine?.itemRecorder != nil else { return producer }
    return ReportingProducer(producer, collection, plan.path, context, counts)
  }

  private func producer(of collection: Collection) throws(EngineError) -> any DocumentProducer {
    let probe = HashProbe(collection: collection, context: context)
    if let records = try probe.candidates(for: filter, replacing: plan.path) {
      return CandidateProducer(collection, records, context, test, counts)
    }
    switch plan.path {
    case .nothing: return ListProducer([])
    case .scan(let isForward):
      return ScanProducer(collection, context, test, counts, isForward: isForward)
    case .index, .union: return IndexProducer(collection, plan.path.scans, context, test, counts)
    case .identity(let record): return RecordProducer(collection, counted(record))
    case .text(let query):
      let others = RecordCollector(limit: .max)
      if !query.alternatives.isEmpty {
        let producer = IndexProducer(collection, query.alternatives, context, test, counts)
        _ = try producer.run(into: others) { false }
      }
      let found = try query.matcher?.search(
        collection, context, test, counts, others: others.records)
      let version = collection.records.version
      return RecordProducer(collection, found ?? []) { [test] (document) throws(EngineError) in
        guard collection.records.version != version, let test else { return true }
        return try test(document)
      }
    case .near(let query, _): return try NearProducer(query, collection, context, test, counts)
    case .area(let records, let keysExamined, _):
      counts.keysExamined = keysExamined
      return CandidateProducer(collection, records, context, test, counts)
    }
  }

  /// Adds a single-document lookup to the execution statistics, and returns its record.
  private func counted(_ record: Int?) -> [(record: Int, metadata: DocumentMetadata)] {
    guard let record else { return [] }
    counts.keysExamined += 1
    counts.documentsExamined += 1
    counts.returned += 1
    return [(record, DocumentMetadata(record: record))]
  }

  /// Collects all matching record numbers up front, so that the caller can then modify them.
  func records(limit: Int) throws(EngineError) -> [Int] {
    if case .identity(let record) = plan.path { return counted(record).map(\.record) }
    let collector = RecordCollector(limit: limit)
    _ = try producer().run(into: collector) { false }
    return collector.records
  }

  /// Records the plan in the command's trace, for `\why` and views.
  func trace(_ command: Command, _ filterDocument: BSONDocument) {
    command.trace.namespace = collection?.name ?? command.database
    command.trace.filter = filterDocument
    command.trace.parsedFilter = filter
    command.trace.collectionCount = collection?.records.count ?? 0
    command.trace.plan = plan
    command.trace.counts = counts
    context.reads.own = counts
    (command.trace.reads, command.trace.sort) = (context.reads, sort)
    command.trace.request = (command.document, command.database)
    command.trace.missingCollection = collection == nil ? command[command.name]?.text : nil
    command.trace.isHinted = isHinted
    command.trace.isNaturalOrder = isNaturalOrder
    command.trace.collation = context.collation
  }

  func traceCounts(_ command: Command) {
    command.trace.keysExamined = counts.keysExamined
    command.trace.documentsExamined = counts.documentsExamined
    command.trace.returned = counts.returned
  }
}

/// Collects the record numbers of documents.
private final class RecordCollector: Stage {
  var records: [Int] = []
  let limit: Int

  init(limit: Int) { self.limit = limit }

  func take(_: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool {
    records.append(metadata.record)
    return records.count < limit
  }

  func finish() throws(EngineError) {}
}
