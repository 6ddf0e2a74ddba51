import EngineAPI

/// Measures a command with candidate indexes, on a copy of the engine. It runs under `explain`,
/// which reads a query to its end. For a write, it runs only the selection.
final class DocumentIndexTrial: IndexTrial {
  /// A command that examines fewer keys and documents needs no index.
  private static let readCountMin = 1000

  private let engine: DocumentEngine
  private let client: ClientSession
  private let request: (document: BSONDocument, database: String)
  private let indexes: [(collection: String, keys: BSONDocument)]
  private var built: Set<Int> = []
  private var visible: Set<Int> = []
  private var reads: CommandReads?

  var readCount: Int { reads?.count ?? 0 }

  static func search(for client: ClientSession, _ engine: DocumentEngine) -> IndexSearch? {
    guard case .traced? = client.lastCommand, let trace = client.trace, !trace.isPlanOnly,
      trace.reads?.count ?? 0 >= readCountMin, var request = trace.request,
      let namespace = Namespace(text: trace.namespace), request.document["autocommit"] == nil,
      engine.interceptor == nil
    else { return nil }
    let isWrite = ["update", "delete", "findAndModify"].contains(trace.command)
    if isWrite { request.document = selection(of: trace, in: namespace) }
    let candidates = IndexCandidates(trace, engine.catalog)
    let indexes = candidates.indexes.map { ($0.collection.namespace.collection, $0.keys) }
    var search = IndexSearch(
      unit: "key and document read", readCount: nil, readCountMin: readCountMin,
      candidates: candidates.all
    ) { (copy) throws(EngineError) in
      guard let copy = copy as? DocumentSession else {
        throw EngineError("usage", .usage, "not a session of doc")
      }
      return DocumentIndexTrial(copy, request, indexes)
    }
    // A script may have inserted the documents that its last query reads.
    if !isWrite { search.start = .copy }
    return search
  }

  /// The query with which a write has selected its documents.
  private static func selection(of trace: CommandTrace, in namespace: Namespace) -> BSONDocument {
    var query: BSONDocument = [
      "find": .string(namespace.collection), "filter": .document(trace.filter),
      "sort": .document(trace.sort),
    ]
    if trace.returned <= 1 || trace.command == "findAndModify" { query.append("limit", 1) }
    for name in ["collation", "let"] {
      if let value = trace.request?.document[name] { query.append(name, value) }
    }
    return query
  }

  private init(
    _ session: DocumentSession, _ request: (document: BSONDocument, database: String),
    _ indexes: [(collection: String, keys: BSONDocument)]
  ) {
    (engine, client) = (session.engine, session.engine.openClient(named: "trial"))
    (self.request, self.indexes) = (request, indexes)
  }

  func build(_ candidate: Int) throws(EngineError) {
    let (collection, keys) = indexes[candidate]
    var index: BSONDocument = ["key": .document(keys), "name": Self.name(of: candidate)]
    if let collation = request.document["collation"] { index.append("collation", collation) }
    try send(["createIndexes": .string(collection), "indexes": .array([.document(index)])])
    // The request does nothing if the index exists, as that on `_id` does.
    try setHidden(candidate, true)
    built.insert(candidate)
  }

  func run(with candidates: Set<Int>) throws(EngineError) -> Set<Int> {
    reads = nil
    for candidate in built.sorted()
    where visible.contains(candidate) != candidates.contains(candidate) {
      try setHidden(candidate, visible.contains(candidate))
    }
    visible = candidates
    let context = engine.context(for: request.database, engine.catalog)
    reads = context.reads
    let document: BSONDocument = [
      "explain": .document(request.document), "verbosity": "executionStats",
    ]
    _ = try Explainer.explain(Command(engine, client, name: "explain", document, context))
    return candidates
  }

  private static func name(of candidate: Int) -> BSONValue { .string("loupe_trial_\(candidate)") }

  private func setHidden(_ candidate: Int, _ isHidden: Bool) throws(EngineError) {
    let change: BSONDocument = ["name": Self.name(of: candidate), "hidden": .bool(isHidden)]
    try send(["collMod": .string(indexes[candidate].collection), "index": .document(change)])
  }

  private func send(_ command: BSONDocument) throws(EngineError) {
    _ = try engine.run(command, in: request.database, session: client)
  }
}
