import EngineAPI

/// Derives a transaction's writes from its heaps and its catalog.
extension WriteSet {
  private typealias KeyedRows = (keys: [[UInt8]], rows: [[SQLValue]])

  /// Adds the difference between the rows that were loaded into a heap and its live rows.
  /// - Parameter cached: nil if no row was fetched.
  mutating func addRows(
    of layout: TableLayout, _ cached: CachedTable?, _ session: SQLSession, newKey: () -> [UInt8]
  ) throws(EngineError) {
    let (heap, context) = (try session.database.heap(layout.table.heap), session.latestContext())
    let known = cached?.layout ?? layout
    // ADD COLUMN with a default changes the loaded versions in place.
    let isFilled =
      cached?.isComplete == true && known.table.columns.count != layout.table.columns.count
    let needsKept = isFilled || known.keyspaces != layout.keyspaces
    var (removed, added, kept): (KeyedRows, KeyedRows, KeyedRows) = (([], []), ([], []), ([], []))
    for version in 0..<heap.versionCount {
      try context.checkInterrupt(atRow: version)
      switch (cached?.rowKeys[version], heap.isVisible(version, to: context.visibility)) {
      case (nil, true): added.rows.append(heap.row(version))
      case (let key?, false):
        removed.keys.append(key)
        removed.rows.append(heap.row(version))
      case (let key?, true) where needsKept:
        kept.keys.append(key)
        kept.rows.append(heap.row(version))
      default: break
      }
    }
    if let primary = layout.primary {
      let order = primary.order
      added.keys = try layout.keys(of: added.rows, in: primary, session).map {
        KeyEncoding.encode($0 ?? [], order)
      }
    } else {
      added.keys = added.rows.map { _ in newKey() }
    }
    let (keyspace, replaced) = (layout.keyspace, Set(added.keys))
    assert(replaced.count == added.keys.count, "the live rows have distinct keys")
    for key in removed.keys where !replaced.contains(key) { writes.append((keyspace, key, nil)) }
    for part in isFilled ? [added, kept] : [added] {
      for (key, row) in zip(part.keys, part.rows) {
        writes.append((keyspace, key, layout.encoded(row)))
      }
    }
    for index in layout.secondaries {
      let isNew = !known.keyspaces.contains(index.storage)
      let old = try Self.entries(of: isNew ? kept : removed, in: index, layout, session)
      let new = try Self.entries(of: added, in: index, layout, session)
      addDifference(from: isNew ? [] : old, to: isNew ? old + new : new, in: index.storage)
    }
  }

  private static func entries(
    of part: KeyedRows, in index: IndexDefinition, _ layout: TableLayout, _ session: SQLSession
  ) throws(EngineError) -> [StoredEntry] {
    let order = index.order
    return zip(try layout.keys(of: part.rows, in: index, session), part.keys).compactMap {
      (values, rowKey) -> StoredEntry? in
      values.map { (KeyEncoding.encode($0, order) + rowKey, rowKey) }
    }
  }

  private mutating func addDifference(
    from old: [StoredEntry], to new: [StoredEntry], in keyspace: ObjectID
  ) {
    let common = Set(old.map(\.key)).intersection(new.map(\.key))
    for entry in old where !common.contains(entry.key) { writes.append((keyspace, entry.key, nil)) }
    for entry in new where !common.contains(entry.key) {
      writes.append((keyspace, entry.key, entry.value))
    }
  }

  // MARK: - Definitions

  /// Adds the objects with these IDs, as they are in the session's catalog.
  /// - Parameter old: the catalog that the store has; nil for an empty store.
  mutating func addDefinitions(_ ids: [ObjectID], since old: Catalog?, _ session: SQLSession) {
    let (new, system) = (session.catalog, SystemKeyspace.id)
    for id in ids where new.isShared(id) || old?.isShared(id) == true {
      changesSchema = true
      writes.append(
        (system, SystemKeyspace.key(ofObject: id), new.objects[id].map(ObjectCodec.encoded)))
      let (before, after) = (old?.relation(id), new.relation(id))
      guard before?.heap != after?.heap else { continue }
      if let before, before.kind == .sequence {
        writes.append((system, SystemKeyspace.key(ofSequence: before.heap), nil))
      }
      if let after, let start = after.sequence?.start {
        let state =
          session.database.sequences[after.heap] ?? SequenceState(last: start, isCalled: false)
        writes.append((system, SystemKeyspace.key(ofSequence: after.heap), state.encoded))
      }
    }
    guard changesSchema else { return }
    writes.append((system, SystemKeyspace.nextObjectKey, BigEndian.bytes(new.numbers.nextID)))
    guard let old else { return }
    let tables = Self.tables(affectedBy: ids, old, new)
    func keyspaces(in catalog: Catalog) -> [ObjectID] {
      tables.flatMap { TableLayout($0, in: catalog)?.keyspaces ?? [] }
    }
    affected = keyspaces(in: new)
    dropped = Set(keyspaces(in: old)).subtracting(affected).sorted()
  }

  /// The tables on which a statement could behave differently under the new catalog.
  private static func tables(affectedBy ids: [ObjectID], _ old: Catalog, _ new: Catalog)
    -> [ObjectID]
  {
    var found: Set<ObjectID> = []
    var affectsAll = false
    for catalog in [old, new] {
      for id in ids where catalog.isShared(id) {
        switch catalog.objects[id] {
        case nil: break
        case .index(let index)?: found.insert(index.relation)
        case .relation(let table)? where table.kind == .table || table.kind == .materializedView:
          // A query that pruned all partitions has read no range that could refuse it.
          if table.isPartition, old.relation(id)?.parents != table.parents { affectsAll = true }
          let related: [ObjectID] = catalog.ancestors(of: table).map(\.id) + table.parents + [id]
          for other in table.referenceTargets.union(related) {
            found.formUnion(catalog.hierarchy(of: other).map(\.id))
          }
        case .type(let type)? where type.relation != nil: break
        case .entry(let entry)? where catalog.isTemporary(relation: entry.container): break
        // Even a new entry, such as a policy, can change an existing table.
        case .entry?: affectsAll = true
        default: if old.objects[id] != nil { affectsAll = true }
        }
      }
    }
    if affectsAll { found.formUnion(new.userRelations.map(\.id)) }
    return found.sorted()
  }
}

extension Catalog {
  /// Whether an object belongs in the store. The privileges of a temporary object do not.
  fileprivate func isShared(_ id: ObjectID) -> Bool {
    objects[id].map { $0.isLogged && !isTemporaryAccess($0) } ?? false
  }
}
