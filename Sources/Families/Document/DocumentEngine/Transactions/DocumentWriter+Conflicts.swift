import EngineAPI

/// Detects write conflicts. When two writers touch the same document or unique key, the second
/// fails.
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
    /// Whether a unique key of the document belongs to a different record in another version of the
    /// collection.
    func hasChangedKey(in version: Collection?, by counts: (Int) -> Bool) throws(EngineError)
      -> Bool
    {
      guard let document, let version else { return false }
      var list = KeyList()
      for index in collection.indexes where index.isUnique {
        guard let position = version.index(named: index.name) else { continue }
        try index.keys.make(document, into: &list)
        let seen = index.conflict(list, record: record ?? -1)
        let other = version.indexes[position].conflict(list, record: record ?? -1)
        // A key that is visible to the writer is a duplicate key error, not a write conflict.
        if seen != nil { return false }
        if let other, counts(other) { return true }
      }
      return false
    }
    for client in engine.clients {
      guard let other = client.transaction, other !== transaction,
        other.written[collection.id] != nil
      else { continue }
      if transaction == nil, rollBack == nil {
        rollBack = engine.catalog.savepoint(of: collection.namespace)
      }
      var isTaken = try hasChangedKey(in: other.catalog.collection(id: collection.id)) {
        other.hasWritten($0, collection.id)
      }
      if !isTaken, let document, !other.supersededKeys.isEmpty {
        isTaken = try collection.uniqueKeys(of: document, at: record)
          .contains(where: other.supersededKeys.contains)
      }
      guard isTaken || record.map({ other.hasWritten($0, collection.id) }) == true,
        engine.keepsLocks(other)
      else { continue }
      if transaction == nil { engine.blockingTransaction = other }
      throw Self.conflict
    }
    guard let transaction else { return }
    // Changes that were committed after the transaction's snapshot.
    let main = engine.catalog.collection(id: collection.id)
    // After the first write, definitions wait for the transaction.
    if transaction.written[collection.id] == nil, collection.id < transaction.firstOwnCollectionID,
      !transaction.isInternal, main?.hasSameDefinition(as: collection) != true
    {
      throw .server(
        .writeConflict,
        "Unable to write to collection '\(collection.name)' due to catalog changes; please retry"
          + " the operation", hint: "Its definition changed after the transaction started.")
    }
    let isTaken = try hasChangedKey(in: main) {
      !transaction.hasWritten($0, collection.id)
    }
    if isTaken { throw Self.conflict }
    try checkOverwrites(record, document, in: collection, main: main)
  }

  /// Checks the keys and the document that others have changed since a transaction's snapshot.
  private func checkOverwrites(
    _ record: Int?, _ document: UnsafeRawPointer?, in collection: Collection, main: Collection?
  ) throws(EngineError) {
    guard let transaction else { return }
    if let document, !transaction.overwrittenKeys.isEmpty,
      try !transaction.overwrittenKeys.isDisjoint(
        with: collection.uniqueKeys(of: document, at: record))
    {
      throw Self.conflict
    }
    guard let record, !transaction.hasWritten(record, collection.id) else { return }
    guard transaction.overwritten[collection.id]?.contains(record) != true,
      let current = main?.records.document(record), let seen = collection.records.document(record),
      BSONOrder.compare(BSONView(.document, current).bytes, BSONView(.document, seen).bytes) == 0
    else { throw Self.conflict }
  }
}

extension Collection {
  /// A document's unique keys, up to the first index in which another record has one of them.
  func uniqueKeys(of document: UnsafeRawPointer, at record: Int?) throws(EngineError)
    -> [Transaction.UniqueKey]
  {
    var (list, keys) = (KeyList(), [Transaction.UniqueKey]())
    for index in indexes where index.isUnique {
      try index.keys.make(document, into: &list)
      if index.conflict(list, record: record ?? -1) != nil { break }
      list.forEach { key, _ in
        keys.append(.init(collection: id, index: index.name, bytes: Array(key)))
      }
    }
    return keys
  }

  fileprivate func hasSameDefinition(as other: Collection) -> Bool {
    namespace == other.namespace && options == other.options
      && indexes.map(\.definition.document) == other.indexes.map(\.definition.document)
  }
}
