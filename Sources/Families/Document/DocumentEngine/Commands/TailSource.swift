import EngineAPI

/// `find` with `tailable`: the documents of a capped collection, and those that will be added.
final class TailSource: BatchSource {
  private let engine: DocumentEngine
  private let namespace: Namespace
  private let test: DocumentTest
  private let first: any Stage
  private let results = ResultList()
  private var nextRecord = 0
  /// The collection is gone.
  private(set) var isExhausted = false

  let resumeToken: BSONDocument? = nil

  /// - Throws: `BadValue` for a collection that is not capped.
  init(_ collection: Collection, _ command: Command) throws(EngineError) {
    guard collection.isCapped else {
      throw .server(
        .badValue,
        "error processing query: ns=\(collection.name): tailable cursor requested on non capped"
          + " collection")
    }
    (engine, namespace) = (command.engine, collection.namespace)
    let context = command.context
    let scope = try Query.scope(try command.documentField("let"), context)
    let filter = try command.documentField("filter")
    test = FilterCompiler(context, scope: scope.scope).compile(
      try FilterParser(context, scope.parser).parse(filter))
    let projection = try command.documentField("projection")
    if projection.isEmpty {
      first = results
    } else {
      let found = try FindProjection(projection, filter: filter, context, scope)
      first = MapStage(results) { (document, metadata, next) throws(EngineError) in
        try found.project(document, metadata, next)
      }
    }
  }

  func next(countMax: Int) throws(EngineError) -> [BSONDocument] {
    guard let collection = engine.catalog.collection(namespace) else {
      isExhausted = true
      return []
    }
    while results.count < countMax, results.sizeBytes <= BSONDocument.sizeBytesMax,
      let (record, document) = collection.records.next(from: nextRecord)
    {
      nextRecord = record + 1
      if try test(document) { _ = try first.take(document, DocumentMetadata()) }
    }
    return results.takeBatch(countMax: countMax)
  }
}
