import EngineAPI

/// One command while it runs: what was asked, by whom, and what it may use.
final class Command {
  let engine: DocumentEngine
  let client: ClientSession
  let name: String
  let document: BSONDocument
  let context: CommandContext
  let writer: DocumentWriter
  /// The plan and work of the last query, for views and the profiler.
  var trace = CommandTrace()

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

  /// The collection that the command names in its first field.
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

  /// - Throws: `NamespaceNotFound`.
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

  // MARK: - Fields of the command

  private func wrong(_ field: String, _ value: BSONValue, _ due: String) -> EngineError {
    .server(
      .typeMismatch,
      "BSON field '\(name).\(field)' is the wrong type '\(value.type.name)', expected"
        + " type '\(due)'")
  }

  /// A document, or an empty one.
  func documentField(_ field: String) throws(EngineError) -> BSONDocument {
    guard let value = document[field], !value.isNull else { return [:] }
    guard let found = value.document else { throw wrong(field, value, "object") }
    return found
  }

  func integerField(_ field: String) throws(EngineError) -> Int? {
    guard let value = document[field], !value.isNull else { return nil }
    guard let number = value.double else { throw wrong(field, value, "long") }
    guard let whole = Int(exactly: number.rounded(.towardZero)) else {
      throw .server(.badValue, "'\(field)' is out of range")
    }
    return whole
  }

  func listField(_ field: String) throws(EngineError) -> [BSONValue] {
    try withList(field) { (list) throws(EngineError) in list.value.array ?? [] }
  }

  /// Lets somebody look at a list where it lies.
  func withList<Result>(
    _ field: String, _ body: (BSONView) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    try document.withView { (view) throws(EngineError) in
      guard let found = view.field(field) else {
        throw .server(
          40414, "BSON field '\(name).\(field)' is missing but a required field")
      }
      guard found.type == .array else { throw wrong(field, found.value, "array") }
      return try body(found)
    }
  }

  func textField(_ field: String) throws(EngineError) -> String {
    guard let value = document[field] else {
      throw .server(40414, "BSON field '\(name).\(field)' is missing but a required field")
    }
    guard let text = value.text else { throw wrong(field, value, "string") }
    return text
  }

  /// Whether the answer waits until the disk has the change.
  var isDurable: Bool {
    guard let concern = document["writeConcern"]?.document else { return true }
    if let journaled = concern["j"] { return journaled.isTrue }
    return concern["w"].map { $0.text != nil } ?? true
  }
}

/// What a command did to the data: for `\why`, `doc.plan` and the profiler.
struct CommandTrace {
  var command = ""
  var namespace = ""
  var filter = BSONDocument()
  /// The chosen plan; nil for an insert.
  var way: QueryPlan?
  var keysExamined = 0
  var documentsExamined = 0
  var returned = 0
  var collectionCount = 0
  /// The query's own counters, which keep growing while its cursor is read.
  var counts: ReadingCounts?
  /// The name that the command gave, if there is no such collection.
  var missingCollection: String?
  var isHinted = false
  /// The query sorts by `$natural`.
  var isNaturalOrder = false
  var hasCollation = false
  /// `explain` chose a plan without running it.
  var isPlanOnly = false

  /// The stages, from the outermost in.
  var stages: [String] { way.map(ExplainedPlan.stageNames) ?? ["INSERT"] }

  /// The index that was read.
  var scan: IndexScan? { if case .index(let scan)? = way?.path { scan } else { nil } }
  var indexName: String? { if case .identity? = way?.path { "_id_" } else { scan?.name } }
}
