import EngineAPI
import Storage

/// The catalog, now that it is known what has committed, and the indexes that follow from it.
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
    session.policies.completePolicies()
    try takeUpPrepared()
    try rebuild(session)
  }

  /// Reads objects in an order in which each finds what it needs.
  /// - Parameter session: sees those that have been put.
  func read(
    _ objects: [ObjectID: [UInt8]], _ session: SQLSession, _ put: (CatalogObject) -> Void
  ) throws(StorageError) {
    let ids = objects.keys.sorted {
      let orders = [$0, $1].map { objects[$0].map(ObjectCodec.readingOrder) ?? 0 }
      return orders[0] != orders[1] ? orders[0] < orders[1] : $0 < $1
    }
    // Types first without the checks of domains, which may call what comes later.
    for isSecondPass in [false, true] {
      for id in ids {
        guard let bytes = objects[id] else { continue }
        if isSecondPass, ObjectCodec.readingOrder(of: bytes) != 1 { continue }
        do throws(RecordFault) {
          let object = try ObjectReader.object(bytes, session, skipsExpressions: !isSecondPass)
          guard object.id == id else {
            throw RecordFault(offset: 0, reason: "an object has the wrong ID")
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

  /// Drops heaps that belong to no table any more, and fills the indexes.
  private func rebuild(_ session: SQLSession) throws(StorageError) {
    let relations = database.catalog.userRelations
    let used = Set(relations.map(\.heap)).union(preparedHeaps)
    // On a standby, a running transaction may yet commit the table of a heap.
    let keepsAll = engine.isStandby && unfinished.contains { !$0.open.changes.isEmpty }
    for id in database.heaps.keys.sorted() where !used.contains(id) && !keepsAll {
      database.heaps[id] = nil
      database.statistics.forget(id)
    }
    for relation in relations {
      if relation.kind == .table || relation.kind == .materializedView { _ = heap(relation.heap) }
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
    report.indexCount += 1
  }
}
