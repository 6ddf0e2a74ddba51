import EngineAPI

/// A running command: its request document, its client and its execution context.
final class Command {
  let engine: DocumentEngine
  let client: ClientSession
  let name: String
  let document: BSONDocument
  let context: CommandContext
  let writer: DocumentWriter
  /// The plan and execution statistics of the last query, for views and the profiler.
  var trace = CommandTrace()
  /// The `hint` of `aggregate`, for the query that feeds its pipeline.
  var hint: BSONValue?
  /// Set by `explain`, to learn how a pipeline is compiled and what its stages emit.
  var pipelineReport: PipelineReport?
  /// The number of documents in the reply's cursor batch.
  var batchCount: Int?

  init(
    _ engine: DocumentEngine, _ client: ClientSession, name: String, _ document: BSONDocument,
    _ context: CommandContext
  ) {
    self.engine = engine
    self.client = client
    self.name = name
    self.document = document
    self.context = context
    writer = DocumentWriter(engine, client.transaction, context)
  }

  var database: String { context.database }
  var catalog: Catalog { context.catalog }

  subscript(field: String) -> BSONValue? { document[field] }

  /// Returns the namespace of the collection named in the command's first field.
  func namespace() throws(EngineError) -> Namespace {
    guard let text = document[name]?.text else {
      throw .server(
        .invalidNamespace,
        "collection name has invalid type "
          + (document[name]?.type.name ?? "missing"))
    }
    let namespace = Namespace(database: database, collection: text)
    if !text.hasPrefix("$cmd") { try namespace.check() }
    return namespace
  }

  /// Returns the command's collection, or throws `NamespaceNotFound`.
  func existingCollection() throws(EngineError) -> Collection {
    let namespace = try namespace()
    guard let found = catalog.collection(namespace) else {
      throw .server(
        .namespaceNotFound, "ns does not exist: \(namespace.text)",
        hint: NearestName.hint(
          namespace.collection,
          among: catalog.collections(of: database).map(\.namespace.collection)))
    }
    return found
  }

  /// Whether the write concern requires the change to be synced to disk before the reply.
  var isDurable: Bool {
    guard let concern = document["writeConcern"]?.document else { return true }
    if let journaled = concern["j"] { return journaled.isTrue }
    return concern["w"].map { $0.text != nil } ?? true
  }
}

/// A command's plan and execution statistics, for `\why`, `doc.plan` and the profiler.
struct CommandTrace {
  var command = ""
  var namespace = ""
  var filter = BSONDocument.empty
  var parsedFilter: Filter?
  /// The chosen plan; nil for an insert.
  var plan: QueryPlan?
  var keysExamined = 0
  var documentsExamined = 0
  var returned = 0
  var collectionCount = 0
  /// The query's own counters, which keep growing while its cursor is read.
  var counts: ExecutionCounts?
  /// The collection name in the command, if no such collection exists.
  var missingCollection: String?
  var isHinted = false
  var hasUpserted = false
  /// Whether the query sorts by `$natural`.
  var isNaturalOrder = false
  var collation: Collation?
  /// Whether `explain` chose a plan without running it.
  var isPlanOnly = false
  /// All reads of a query, including those in other collections.
  var reads: CommandReads?
  var sort = BSONDocument.empty
  /// The command that has run the query.
  var request: (document: BSONDocument, database: String)?
  /// The ``DocumentEngine/aggregationCount`` of an aggregation.
  var aggregationNumber: Int?

  /// The names of the plan's stages, outermost first.
  var stages: [String] { plan.map(ExplainedPlan.stageNames) ?? ["INSERT"] }

  /// The index scan, if the plan uses one.
  var scan: IndexScan? { if case .index(let scan)? = plan?.path { scan } else { nil } }
  var indexName: String? {
    switch plan?.path {
    case .identity?: "_id_"
    case .area(_, _, let name)?: name
    default: scan?.name
    }
  }
}
