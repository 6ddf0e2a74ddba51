import EngineAPI
import Storage

/// The last phase of recovery: decodes the committed catalog and rebuilds the indexes.
extension Recovery {
  func readCatalog() throws(StorageError) {
    let session = SQLSession(name: "recovery", number: 0, engine: engine)
    try read(objects, session) { _ = database.catalog.put($0) }
    report.objectCount = objects.count
    let isUsed = objects.keys.contains { $0 != Catalog.publicSchema }
    if objects[Catalog.publicSchema] == nil { _ = database.catalog.remove(Catalog.publicSchema) }
    for id in DatabaseDefinition.templateSchemas {
      guard case .schema(let schema)? = database.catalog.objects[id],
        database.catalog.storedDatabase(schema.database)?.state != .original
      else { continue }
      _ = database.catalog.remove(id)
    }
    objects = [:]
    database.catalog.numbers.skip(to: counters.nextObject)
    if isUsed { session.dropper.discardOrphans() }
    session.policies.backfillPolicyColumns()
    try restorePrepared()
    try rebuild(session)
  }

  /// Decodes catalog objects in dependency order.
  /// - Parameter session: must see the objects already passed to `put`.
  func read(
    _ objects: [ObjectID: [UInt8]], _ session: SQLSession, _ put: (CatalogObject) -> Void
  ) throws(StorageError) {
    let ids = objects.keys.sorted {
      let orders = [$0, $1].map { objects[$0].map(ObjectCodec.loadOrder) ?? 0 }
      return orders[0] != orders[1] ? orders[0] < orders[1] : $0 < $1
    }
    // The first pass omits domain checks, which may call functions that are not loaded yet.
    for isSecondPass in [false, true] {
      for id in ids {
        guard let bytes = objects[id] else { continue }
        if isSecondPass, ObjectCodec.loadOrder(of: bytes) != 1 { continue }
        do throws(RecordError) {
          let object = try ObjectReader.object(bytes, session, skipsExpressions: !isSecondPass)
          guard object.id == id else {
            throw RecordError(offset: 0, reason: "an object has the wrong ID")
          }
          put(object)
        } catch {
          throw .damaged(
            file: report.checkpointFile ?? TransactionLog.prefix, offset: error.offset,
            reason: "object \(id) can't be read: \(error.reason)")
        }
      }
    }
  }

  /// Drops orphaned heaps and rebuilds the indexes.
  private func rebuild(_ session: SQLSession) throws(StorageError) {
    let relations = database.catalog.userRelations
    let used = Set(relations.map(\.heap)).union(preparedHeaps)
    // On a standby, an open transaction may still commit the table that owns an orphaned heap.
    let keepsAll = engine.isStandby && unfinished.contains { !$0.open.changes.isEmpty }
    for id in database.heaps.keys.sorted() where !used.contains(id) && !keepsAll {
      database.heaps[id] = nil
      database.statistics.forget(id)
    }
    for relation in relations {
      if relation.kind == .table || relation.kind == .materializedView { _ = heap(relation.heap) }
      session.completeLayout(of: relation)
      for id in relation.indexes {
        guard let index = database.catalog.index(id) else { continue }
        try fill(index, relation, session)
      }
    }
    try fillPreparedIndexes()
    report.resolve(database, session)
  }

  func fill(_ index: IndexDefinition, _ relation: Relation, _ session: SQLSession)
    throws(StorageError)
  {
    database.openIndex(index)
    do throws(EngineError) {
      var home: ObjectID = 0
      if case .database(let id) = session.catalog.scope(of: .index(index)) { home = id }
      try session.within(database: home) { () throws(EngineError) in
        try session.indexBuilder.fill(index, relation, isRecovery: true)
      }
    } catch {
      throw .damaged(
        file: report.checkpointFile ?? TransactionLog.prefix, offset: 0,
        reason: "index \(index.name) can't be built: \(error.message)")
    }
    let pages = database.indexes[index.storage]?.pages
    if let stored = indexStructures[index.storage] {
      pages?.restore(stored)
    } else {
      pages?.restoreUnstored()
    }
    report.indexCount += 1
  }
}
