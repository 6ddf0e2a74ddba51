import EngineAPI

/// Finds the storage of a table. Outside a router, that is always the session's own.
extension SQLSession {
  func placement(of table: Relation) -> Placement? { branches?.router.placements[table.heap] }

  func shardKey(of table: Relation) -> Placement.Key? { engine.router?.placements[table.heap]?.key }

  /// The sessions that together have each of a table's rows once.
  func stores(of table: Relation) throws(EngineError) -> [SQLSession] {
    try gateway?.fetchAll(table.heap)
    return branches == nil || shardKey(of: table) == nil ? [self] : try shardSessions(of: table)
  }

  /// The sessions on the shards that have rows or copies of a table.
  func shardSessions(of table: Relation) throws(EngineError) -> [SQLSession] {
    guard let branches, placement(of: table) != nil else { return [] }
    return try branches.router.host.shards.map { (shard) throws(EngineError) in
      try branches.request(shard, "work on \(table.name)", locking: [table.id]).session
    }
  }

  /// Reads a statistic of a table or an index on each running shard that has some of its rows.
  /// - Returns: nil unless the table is sharded.
  func onShards<Value>(of id: ObjectID, _ read: (SQLSession) -> Value?) -> [Value]? {
    guard let router = engine.router,
      let table = catalog.relation(catalog.index(id)?.relation ?? id), shardKey(of: table) != nil
    else { return nil }
    return router.runningShards.compactMap { shard, engine in
      if let own = branches?.all.first(where: { $0.shard == shard }) { return read(own.session) }
      var value: Value?
      try? engine.withInternalSession { value = read($0) }
      return value
    }
  }

  /// The database by which the planner estimates a heap: for a sharded one, its largest part.
  func estimatedDatabase(of heap: ObjectID) -> Database {
    guard branches?.router.placements[heap]?.key != nil else { return database }
    return engine.router?.runningShards.map(\.engine.database).max {
      $0.heaps[heap]?.liveCount ?? -1 < $1.heaps[heap]?.liveCount ?? -1
    } ?? database
  }

  /// Empties the router's storage of a table whose rows the shards now have.
  func discardRows(of table: Relation) throws(EngineError) {
    let indexes = table.indexes.compactMap(catalog.index)
    for storage in [table.heap] + indexes.map(\.storage) { database.release([storage: 0]) }
    _ = database.openHeap(table.heap, isTemporary: false)
    for index in indexes { try indexBuilder.restore(index, table) }
  }

  /// Reads the latest rows of this session's own heap, a page at a time.
  func forEachBatch(
    of table: Relation, _ body: (Batch, _ versions: [Int]) throws(EngineError) -> Void
  ) throws(EngineError) {
    let (heap, context) = (try database.heap(table.heap), latestContext())
    let outputs = table.columns.indices.map { TableScan.Output(id: $0, attribute: $0) }
    let reader = HeapReader(heap, outputs, table.id, oid: table.id)
    for start in stride(from: 0, to: heap.versionCount, by: HeapPage.rowCountMax) {
      try context.checkInterrupt()
      let versions = (start..<min(heap.versionCount, start + HeapPage.rowCountMax)).filter {
        heap.isVisible($0, to: context.visibility)
      }
      if !versions.isEmpty { try body(reader.batch(of: versions), versions) }
    }
  }
}
