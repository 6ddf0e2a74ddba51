import Storage

/// Restores prepared transactions with their catalog changes and locks.
extension Recovery {
  /// Gives each prepared transaction a holder session, and applies its catalog changes on top of
  /// the committed catalog.
  func restorePrepared() throws(StorageError) {
    for (id, open) in prepared.sorted(by: { $0.id < $1.id }) {
      guard let found = open.prepared else { continue }
      let transaction = Transaction(
        id: id, isolation: found.state.isSerializable ? .serializable : .readCommitted,
        isExplicit: true, startMicroseconds: found.time)
      transaction.liveIDs = open.transactionIDs
      transaction.hasWritten = true
      let part = PreparedTransaction(found.state, transaction, preparedAt: found.time, engine)
      engine.prepared.append(part)
      database.log.writing.insert(id)
      try define(open.changes, transaction, part.holder)
      for lock in found.state.locks {
        _ = database.locks.acquire(
          lock.target, lock.mode, owner: part.holder.number, subtransaction: id)
      }
      for lock in found.state.rowLocks {
        database.rowLocks.acquire(lock.strength, on: lock.row, owner: id, subtransaction: id)
      }
      report.prepared.append(found.state.name)
    }
    prepared = []
    engine.forgetPreparedReads()
  }

  private func define(
    _ changes: [OpenTransaction.Change], _ transaction: Transaction, _ holder: SQLSession
  ) throws(StorageError) {
    guard !changes.isEmpty else { return }
    var images: [ObjectID: [UInt8]?] = [:]
    for change in changes { images.updateValue(change.after, forKey: change.id) }
    transaction.catalog = database.catalog
    let ids = images.keys.sorted()
    for id in ids where images[id] == .some(nil) { _ = transaction.catalog?.remove(id) }
    try read(images.compactMapValues { $0 }, holder) { _ = transaction.catalog?.put($0) }
    for id in ids {
      let change = CatalogChange(
        id: id, before: database.catalog.objects[id], after: transaction.catalog?.objects[id],
        writer: transaction.id)
      transaction.catalogChanges.append(change)
      for case let object? in [change.before, change.after] {
        if let storage = object.storageID { transaction.storages[storage] = id }
      }
    }
  }

  /// The heaps of tables that prepared transactions have created or altered.
  var preparedHeaps: Set<ObjectID> {
    engine.prepared.reduce(into: []) { heaps, part in
      for change in part.holder.transaction?.catalogChanges ?? [] {
        if case .relation(let relation)? = change.after { heaps.insert(relation.heap) }
      }
    }
  }

  /// Builds the indexes that prepared transactions have created.
  func fillPreparedIndexes() throws(StorageError) {
    for holder in engine.prepared.map(\.holder) {
      for change in holder.transaction?.catalogChanges ?? [] {
        if case .relation(let relation)? = change.after,
          relation.kind == .table || relation.kind == .materializedView
        {
          holder.access.resolveValues(of: relation, in: heap(relation.heap))
          holder.completeLayout(of: relation)
        }
      }
      for change in holder.transaction?.catalogChanges ?? [] {
        guard case .index(let index)? = change.after, database.indexes[index.storage] == nil,
          let relation = holder.catalog.relation(index.relation)
        else { continue }
        try fill(index, relation, holder)
      }
    }
  }
}
