import EngineAPI

/// The definition of a shard's collection, with the documents that a router fetched for a query.
package struct GatheredCollection {
  private let source: Collection
  package var documents: [BSONDocument] = []

  /// The options of `create`.
  package let options: BSONDocument
  /// The index specifications, as `listIndexes` returns them.
  package let indexes: [BSONDocument]

  init(_ source: Collection) {
    (self.source, options) = (source, source.options)
    indexes = source.indexes.map(\.definition.document)
  }

  /// The number of documents on the shard.
  package var storedCount: Int { source.records.count }

  /// Builds a collection with the same indexes, so that hints, `$text` and `$near` work.
  ///
  /// There is no global insertion order across shards. Documents are stored in `_id` order, which
  /// is the insertion order for generated and ascending IDs.
  func build(in engine: DocumentEngine) throws(EngineError) -> Collection {
    let collection = Collection(
      id: source.id, source.namespace, uuid: source.uuid, options: options)
    let sorted = documents.map { (id: $0["_id"] ?? .null, document: $0) }
      .sorted { BSONOrder.compare($0.id, $1.id) < 0 }
    for (_, document) in sorted {
      let record = collection.records.allocateRecord()
      document.withView { collection.records.put($0.start, at: record) }
    }
    // An `_id` is unique only within a shard.
    let hasDuplicates = zip(sorted, sorted.dropFirst()).contains {
      BSONOrder.compare($0.id, $1.id) == 0
    }
    for index in indexes where !hasDuplicates || index["name"] != "_id_" {
      collection.indexes.append(try Definitions(engine, engine.catalog).index(index))
    }
    try collection.rebuildIndexes()
    return collection
  }
}
