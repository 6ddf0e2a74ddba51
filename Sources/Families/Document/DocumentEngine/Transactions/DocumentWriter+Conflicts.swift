import EngineAPI

/// Detects write conflicts. Of two writers of one document or one unique key, the second fails.
extension DocumentWriter {
  static let conflict = EngineError.server(
    .writeConflict,
    "Caused by :: Write conflict during plan execution and yielding is disabled. :: Please retry"
      + " your operation or multi-document transaction.",
    hint: "another transaction has changed the document: retry after it commits or aborts")

  /// - Parameters:
  ///   - record: the document that is replaced or removed; nil for an insert.
  ///   - document: the new document; nil for a removal.
  /// - Throws: `WriteConflict`.
  func checkConflicts(_ record: Int?, _ document: UnsafeRawPointer?, in collection: Collection)
    throws(EngineError)
  {
    for client in engine.clients {
      guard let other = client.transaction, other !== transaction,
        other.written[collection.id] != nil
      else { continue }
      if transaction == nil, rollBack == nil {
        rollBack = engine.catalog.savepoint(of: collection.namespace)
      }
      let isTaken = try collection.hasChangedKey(
        of: document, record, in: other.catalog.collection(id: collection.id)
      ) { other.hasWritten($0, collection.id) }
      guard isTaken || record.map({ other.hasWritten($0, collection.id) }) == true else { continue }
      if transaction == nil { engine.blockingTransaction = other }
      throw Self.conflict
    }
    guard let transaction else { return }
    guard !collection.isCapped, collection.timeSeries == nil else {
      throw .server(
        .operationNotSupportedInTransaction,
        "Cannot write to the capped or time-series collection \(collection.name) in a transaction.")
    }
    // Changes that were committed after the transaction's snapshot.
    let main = engine.catalog.collection(id: collection.id)
    let isTaken = try collection.hasChangedKey(of: document, record, in: main) {
      !transaction.hasWritten($0, collection.id)
    }
    if isTaken { throw Self.conflict }
    guard let record, !transaction.hasWritten(record, collection.id) else { return }
    guard let current = main?.records.document(record),
      let seen = collection.records.document(record),
      BSONOrder.compare(BSONView(.document, current).bytes, BSONView(.document, seen).bytes) == 0
    else { throw Self.conflict }
  }
}

extension Collection {
  /// Whether a unique key of a document belongs to another record in another version of this
  /// collection, or is free in only one of the two.
  /// - Parameter counts: whether a change of that record matters.
  fileprivate func hasChangedKey(
    of document: UnsafeRawPointer?, _ record: Int?, in version: Collection?, counts: (Int) -> Bool
  ) throws(EngineError) -> Bool {
    guard let document, let version else { return false }
    var list = KeyList()
    for index in indexes where index.isUnique {
      guard let position = version.index(named: index.name) else { continue }
      try index.keys.make(document, into: &list)
      let owners = [index, version.indexes[position]].map {
        $0.conflict(list, record: record ?? -1)
      }
      if owners[0] != owners[1], owners.contains(where: { $0.map(counts) == true }) { return true }
    }
    return false
  }
}
