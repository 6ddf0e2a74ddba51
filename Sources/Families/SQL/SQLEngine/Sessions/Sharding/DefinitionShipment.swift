import EngineAPI

/// Sends a transaction's new catalog changes to every shard.
///
/// A definition command runs only in the router. The shards get the objects that it made, and the
/// rows of its new heaps, and build their own indexes. So the outcome cannot differ between them.
struct DefinitionShipment {
  private let branches: ShardBranches
  private var session: SQLSession { branches.session }
  private var router: RouterEngine { branches.router }

  init(_ branches: ShardBranches) { self.branches = branches }

  private var unshipped: [CatalogChange] {
    Array(
      (session.transaction?.catalogChanges ?? []).dropFirst(
        branches.shipments.last?.changeCount ?? 0))
  }

  /// Before a commit, checks the placements again, because other definitions may have committed.
  func finish() throws(EngineError) {
    for table in tables(affectedBy: session.transaction?.catalogChanges ?? []) {
      try applyShardKey(to: table)
    }
    try run()
  }

  /// Does nothing in the middle of a definition command, whose objects may be incomplete.
  func run() throws(EngineError) {
    guard branches.hasUnshippedChanges, let transaction = session.transaction,
      session.run?.definitions.isEmpty != false
    else { return }
    for table in self.tables(affectedBy: unshipped) {
      try router.keys.check(table, session, router.host)
      try applyShardKey(to: table)
    }
    let changes = unshipped.filter { ($0.before ?? $0.after)?.isLogged == true }
    let objects = Set(changes.map(\.id)).sorted().compactMap { session.catalog.objects[$0] }
    let tables = objects.compactMap { session.catalog.relation($0.id) }.filter {
      session.database.heaps[$0.heap] != nil && router.placements[$0.heap] == nil
    }
    if let last = transaction.catalogChanges.last, !changes.isEmpty {
      branches.traffic.reason = "every shard has the same definitions"
      let locked =
        self.tables(affectedBy: changes).map(\.id) + changes.filter { $0.after == nil }.map(\.id)
      let shards = try router.host.shards.map { (shard) throws(EngineError) in
        try branches.request(shard, "apply the definitions", locking: locked)
      }
      let earlier = shards[0].session.catalog
      for shard in shards { apply(changes, opening: tables, on: shard.session) }
      for table in tables { try sendRows(of: table, to: shards) }
      for shard in shards { try complete(objects, since: earlier, on: shard.session) }
      for table in tables { try register(table, was: earlier.relation(table.id)) }
      // A new catalog version discards the plans that read the router's own heaps.
      transaction.catalog?.redo(last)
    }
    branches.shipments.append(
      (transaction.liveIDs.count, transaction.catalogChanges.count, tables.map(\.heap)))
  }

  /// The tables whose placement the changes can affect.
  private func tables(affectedBy changes: [CatalogChange]) -> [Relation] {
    var ids: Set<ObjectID> = []
    for change in changes {
      for object in [change.before, change.after] {
        switch object {
        case .relation(let table)?: ids.formUnion([table.id] + table.parents)
        case .index(let index)?: ids.insert(index.relation)
        case .type(let type)? where change.before != nil && type.info.category == .enumeration:
          ids.formUnion(session.catalog.userRelations.map(\.id))
        default: break
        }
      }
    }
    return ids.sorted().compactMap(session.catalog.relation)
  }

  /// Collects the rows of a table that needs another placement into a new heap.
  private func applyShardKey(to table: Relation) throws(EngineError) {
    let new = router.keys.placement(of: table, session)
    if new.key != nil, session.catalog.hasChildren(table.id) {
      throw .unsupported("a temporary child of the sharded table \"\(table.name)\"")
    }
    guard let old = router.placements[table.heap] else { return }
    // An equal placement can have further labels of an enum.
    guard old != new else { return router.placements[table.heap] = new }
    try session.lock(table.id, .accessExclusive)
    // Only the latest rows move, so no transaction may still need older ones.
    let readers = session.engine.sessions.compactMap(\.transaction).filter {
      $0 !== session.transaction && $0.snapshot != nil
        && session.database.transactions.status(of: $0.id) == .running
    }
    if !readers.isEmpty, session.database.catalog.objects[table.id] != nil {
      try session.wait(forTransactions: readers.map(\.id))
    }
    guard let current = session.catalog.relation(table.id) else { return }
    var moved = current
    moved.heap = session.database.newHeap(isTemporary: false)
    let stores = try session.stores(of: current)
    session.catalogEditor.put(.relation(moved))
    for store in stores {
      try store.forEachBatch(of: current) { rows, _ in
        session.rewriter.appendFrozen(rows, to: moved)
      }
    }
    try session.rewriter.replaceIndexes(of: moved)
  }

  private func apply(_ changes: [CatalogChange], opening tables: [Relation], on shard: SQLSession) {
    shard.database.catalog.numbers.skip(to: session.catalog.numbers.nextID)
    for table in tables { _ = shard.database.openHeap(table.heap, isTemporary: false) }
    for change in changes {
      guard let object = change.after else {
        shard.catalogEditor.remove(change.id)
        continue
      }
      shard.catalogEditor.putCopy(object)
    }
  }

  private func sendRows(of table: Relation, to shards: [ShardBranch]) throws(EngineError) {
    let key = router.keys.placement(of: table, session).key
    let heap = try session.database.heap(table.heap)
    try session.forEachBatch(of: table) { (rows, versions) throws(EngineError) in
      let owners = try key.map { (key) throws(EngineError) in
        try key.keys(of: rows, session).map { router.host.shard(ofKey: $0, isRequest: false) }
      }
      let isFrozen = heap.version(versions[0]).xmin == TransactionManager.frozen
      for branch in shards {
        let own = owners.map { all in all.indices.filter { all[$0] == branch.shard } }
        let (part, rewriter) = (own.map(rows.gathering) ?? rows, branch.session.rewriter)
        if isFrozen {
          rewriter.appendFrozen(part, to: table)
        } else {
          rewriter.append(part, to: table)
        }
      }
    }
  }

  /// Gives the changed objects their storage on a shard.
  private func complete(_ objects: [CatalogObject], since earlier: Catalog, on shard: SQLSession)
    throws(EngineError)
  {
    for object in objects where object.storageID != earlier.objects[object.id]?.storageID {
      switch object {
      case .relation(let relation):
        router.copySequence(relation.heap, to: shard.engine)
        if relation.kind != .sequence, earlier.objects[relation.id] != nil {
          shard.rewriter.logRewrite(relation)
          shard.completeLayout(of: relation)
        }
      case .index(var index):
        guard let table = shard.catalog.relation(index.relation),
          let tree = session.database.indexes[index.storage]
        else { continue }
        shard.database.openIndex(index)
        shard.database.indexes[index.storage]?.failure = tree.failure
        guard tree.failure == nil else { continue }
        // A concurrent build checks for duplicates before its index becomes ready.
        let isConcurrent = index.state == .ready && earlier.index(index.id)?.state == .unbuilt
        if isConcurrent { index.state = .valid }
        try shard.indexBuilder.withSettings(of: index) { () throws(EngineError) in
          try IndexBuilder(session: shard, isConcurrent: isConcurrent).fill(index, table)
        }
      default: break
      }
    }
  }

  private func register(_ table: Relation, was old: Relation?) throws(EngineError) {
    let placement = router.keys.placement(of: table, session)
    router.placements[table.heap] = placement
    if placement.key != nil { try session.discardRows(of: table) }
    let before = old.flatMap { router.placements[$0.heap] }
    guard ShardKeyChoice.holdsUserRows(table, session),
      before == nil || before?.key?.attribute != placement.key?.attribute
    else { return }
    branches.traffic.notices.append(
      placement.key.map { "\"\(table.name)\" is sharded by \(table.columns[$0.attribute].name)" }
        ?? "every shard has a full copy of \"\(table.name)\"")
  }
}

extension Placement.Key {
  /// The shard key of each of a table's rows.
  func keys(of rows: Batch, _ session: SQLSession) throws(EngineError) -> [String?] {
    try (0..<rows.count).map { (row) throws(EngineError) in
      try type.key(of: rows.columns[attribute][row], session)
    }
  }
}
