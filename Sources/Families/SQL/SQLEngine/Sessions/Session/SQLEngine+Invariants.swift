import EngineAPI

#if DEBUG
  /// The engine-wide invariants that must hold between statements.
  ///
  /// 1. The committed catalog satisfies ``Catalog/checkInvariants()``, as does the private catalog
  ///    of every transaction that has run DDL.
  /// 2. Every table has a heap, every index has a B-tree, and every sequence has a state.
  /// 3. An index has exactly one entry, with the correct key, for each row version that has not
  ///    been removed and that satisfies the index predicate. Versions from aborted transactions may
  ///    be missing if the index was built later, and so may those of an open transaction that has
  ///    dropped or rebuilt it. A GIN or BRIN index finds each of these versions.
  /// 4. No session waits for a transaction that has ended.
  extension SQLEngine {
    /// - Returns: a description of the first violated invariant, or nil.
    func checkInvariants() throws(EngineError) -> String? {
      if let broken = database.catalog.checkInvariants() { return broken }
      for session in holders {
        if let broken = session.transaction?.catalog?.checkInvariants() {
          return "in \(session.name): \(broken)"
        }
      }
      for relation in database.catalog.relations where relation.heap != 0 {
        if relation.kind == .sequence {
          if database.sequences[relation.heap] == nil { return "\(relation.name) has no state" }
          continue
        }
        guard relation.kind != .view, relation.id >= Catalog.firstUserID else { continue }
        guard let heap = database.heaps[relation.heap] else {
          return "\(relation.name) has no heap"
        }
        if let broken = heap.checkInvariants() { return "heap of \(relation.name): \(broken)" }
        if let broken = heap.layout.checkInvariants(database.transactions) {
          return "pages of \(relation.name): \(broken)"
        }
        for id in relation.indexes {
          guard let index = database.catalog.index(id) else { continue }
          if let broken = try check(index, relation, heap) {
            return "index \(index.name) of \(relation.name): \(broken)"
          }
        }
      }
      return nil
    }

    private func check(_ index: IndexDefinition, _ relation: Relation, _ heap: Heap)
      throws(EngineError) -> String?
    {
      guard !relation.isPartitioned else { return nil }
      guard let tree = database.indexes[index.storage] else { return "it has no tree" }
      if let broken = tree.checkInvariants() { return broken }
      let session = SQLSession(name: "check", number: 0, engine: self)
      let keys = try IndexKeys(index, relation, session)
      let context = session.plainContext()
      let dropper = holders.compactMap(\.transaction).first {
        ($0.catalog ?? database.catalog).index(index.id)?.storage != index.storage
      }
      func mayBeMissing(_ version: Int) -> Bool {
        let xmin = heap.version(version).xmin
        return database.transactions.status(of: xmin) == .aborted
          || database.transactions.topLevelID(of: xmin) == dropper?.id
      }
      if let lossy = tree.lossy { return try check(lossy, keys, heap, context, mayBeMissing) }
      var expected: [TreeKey] = []
      for (number, page) in heap.pages.enumerated() {
        let slots = page.versions.indices.filter { !page.versions[$0].isRemoved }
        try keys.append(slots, ofPage: number, of: heap, context, to: &expected)
      }
      let found = tree.entries
      let known = Set(found.map(\.version))
      if known.count != found.count { return "a version has two entries" }
      expected.removeAll { !known.contains($0.version) && mayBeMissing($0.version) }
      expected.sort()
      if expected == found { return nil }
      let first = zip(expected, found).first { $0 != $1 }
      return "\(found.count) entries for \(expected.count) versions; the first to differ: "
        + "\(first.map { "\($0.1.version) where \($0.0.version) belongs" } ?? "at the end")"
    }

    private func check(
      _ index: any LossyIndex, _ keys: IndexKeys, _ heap: Heap, _ context: ExecutionContext,
      _ mayBeMissing: (Int) -> Bool
    ) throws(EngineError) -> String? {
      for version in 0..<heap.versionCount where !heap.version(version).isRemoved {
        guard !mayBeMissing(version), let values = try keys.key(of: heap.row(version), context)
        else { continue }
        if !index.covers(values, version: version, in: heap) { return "it misses \(version)" }
      }
      return nil
    }
  }
#endif
