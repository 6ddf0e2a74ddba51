import EngineAPI

/// Writes or removes all entries of one index in the node's own store.
struct IndexEntryWriter {
  let store: CellStore
  let clock: WriteClock
  let mutationWriter: MutationWriter

  /// Indexes the table's existing rows, skipping values that the index would reject in a write.
  func build(_ index: IndexSchema, of table: TableSchema) throws(EngineError) {
    var only = table
    only.indexes = [index]
    let maintenance = IndexMaintenance(only)
    let cursor = try store.cursor(
      table.id, KeyRange([StorageKey.dataSection], [StorageKey.dataSection + 1]))
    try cursor.seek(to: [])
    var mutation = Mutation()
    var size = 0
    while cursor.isValid {
      if store.environment.interrupt.isSet { throw .interrupted() }
      for entry in (try? maintenance.entries(for: .put(key: cursor.key, cell: cursor.cell))) ?? [] {
        size += entry.sizeBytes
        mutation.add(entry, to: table.id)
      }
      if size >= MutationWriter.buildBatchSizeBytes {
        try mutationWriter.write(mutation)
        mutation = Mutation()
        size = 0
      }
      try cursor.next()
    }
    if !mutation.isEmpty { try mutationWriter.write(mutation) }
    try mutationWriter.sync()
  }

  func removeEntries(of index: IndexSchema, in table: TableSchema) throws(EngineError) {
    var mutation = Mutation()
    let now = store.environment.time.nowMilliseconds
    mutation.add(
      .delete(
        KeyRange(prefix: StorageKey.index(index.id)),
        timestamp: clock.next(nowMilliseconds: now), atMilliseconds: now), to: table.id)
    try mutationWriter.write(mutation)
  }
}
