import EngineAPI

/// A tailable cursor, which returns the documents of a capped collection and then any that are
/// added later.
final class TailSource: BatchSource {
  private unowned let engine: DocumentEngine
  private let namespace: Namespace
  private let test: DocumentTest
  private let first: any Stage
  private let results = ResultList()
  private var nextRecord = 0
  private var isAtLimit = false
  /// Whether the collection was dropped or the limit was reached.
  private(set) var isExhausted = false

  let resumeToken: BSONDocument? = nil

  /// - Throws: `BadValue` for a collection that is not capped.
  init(_ collection: Collection, _ request: FindRequest, _ command: Command) throws(EngineError) {
    guard collection.isCapped else {
      throw .server(
        .badValue,
        "error processing query: ns=\(collection.name): tailable cursor requested on non capped"
          + " collection")
    }
    (engine, namespace) = (command.engine, collection.namespace)
    let context = command.context
    let scope = try Query.scope(request.lets, context)
    let filter = request.filter
    test = FilterCompiler(context, scope: scope.scope).compile(
      try FilterParser(context, scope.parser).parse(filter))
    let projection = request.projection
    let limit = request.limit == 0 ? .max : request.limit
    let last = SliceStage(skip: request.skip, limit: limit, results)
    if projection.isEmpty {
      first = last
    } else {
      let found = try FindProjection(projection, filter: filter, context, scope)
      first = MapStage(last) { (document, metadata, next) throws(EngineError) in
        try found.project(document, metadata, next)
      }
    }
  }

  func next(countMax: Int) throws(EngineError) -> [BSONDocument] {
    guard let collection = engine.catalog.collection(namespace) else {
      isExhausted = true
      return []
    }
    if nextRecord > 0, !isAtLimit, collection.records.document(nextRecord - 1) == nil {
      try engine.environment.strictness.refuse(
        .server(
          .cappedPositionLost,
          "CollectionScan died due to position in capped collection being deleted.",
          hint: "Inserts overwrote the cursor's position. Read faster, or enlarge the collection."))
    }
    while !isAtLimit, results.count < countMax, results.sizeBytes <= BSONDocument.sizeBytesMax,
      let (record, document) = collection.records.next(from: nextRecord)
    {
      nextRecord = record + 1
      if try test(document), try !first.take(document, DocumentMetadata()) { isAtLimit = true }
    }
    defer { isExhausted = isAtLimit && results.count == 0 }
    return results.takeBatch(countMax: countMax)
  }
}
