import EngineAPI
import SQLSyntax

/// Builds an index from a table's rows, and checks its unique or exclusion constraint.
struct IndexBuilder {
  let session: SQLSession
  /// Whether a row that is uncommitted or deleted may lack a valid key. A concurrent build outlasts
  /// the snapshots that see such a row, and ``validate(_:_:)`` fails if it has become live.
  var isConcurrent = false

  /// Bulk-loads an index: sorts the keys of all rows, then builds the tree in one pass. A GIN or
  /// BRIN index takes the rows one by one.
  /// - Parameter isRecovery: the rows were validated when written, so constraints are not checked.
  /// - Parameter isNew: whether PostgreSQL would build the index too, and count the table's rows.
  func fill(
    _ index: IndexDefinition, _ relation: Relation, isRecovery: Bool = false, isNew: Bool = true
  ) throws(EngineError) {
    guard let heap = session.database.heaps[relation.heap],
      let tree = session.database.indexes[index.storage], index.state != .unbuilt
    else { return }
    try session.gateway?.fetchAll(heap.id)
    session.completeLayout(of: relation)
    let context = session.plainContext()
    let keys = try IndexKeys(index, relation, session)
    var entries: [TreeKey] = []
    let lossy = index.makeLossyIndex(session)
    if lossy == nil { entries.reserveCapacity(heap.liveCount) }
    func add(_ slots: [Int], ofPage number: Int) throws(EngineError) {
      guard let lossy else {
        return try keys.append(slots, ofPage: number, of: heap, context, to: &entries)
      }
      let (columns, slots) = try keys.keys(slots, ofPage: number, of: heap, context)
      for (row, slot) in slots.enumerated() {
        try context.checkInterrupt(atRow: row)
        let version = number * HeapPage.rowCountMax + slot
        lossy.insert(columns.map { $0[row] }, version: version, in: heap)
      }
    }
    // Under CONCURRENTLY, other sessions can add rows while a key's function waits.
    var next = 0
    while next < heap.versionCount {
      try context.checkInterrupt()
      let (number, start) = next.quotientAndRemainder(dividingBy: HeapPage.rowCountMax)
      let (page, first) = (heap.pages[number], next - start)
      next = first + page.count
      let slots = page.versions.indices.dropFirst(start).filter { slot in
        context.visibility.state(of: page.versions[slot], index: first + slot) != .dead
      }
      let entryCount = entries.count
      do throws(EngineError) { try add(slots, ofPage: number) } catch {
        guard error.category != .interrupted else { throw error }
        entries.removeLast(entries.count - entryCount)
        var dead = DeadVersions(session.engine)
        for slot in slots where !dead.contains(page.versions[slot]) {
          do throws(EngineError) { try add([slot], ofPage: number) } catch {
            let state = context.visibility.state(of: page.versions[slot], index: first + slot)
            guard isConcurrent, state != .live, error.category != .interrupted else { throw error }
            tree.rejectedVersions.append((first + slot, error))
          }
        }
      }
    }
    try entries.sortEntries(polling: context.budget)
    if index.isUnique, !isRecovery, index.state == .valid {
      try rejectDuplicates(in: entries, keys, heap, relation, context)
    }
    tree.build(sorted: entries)
    tree.lossy = lossy
    session.buildPages(of: index, tree, relation, heap, entries)
    if isNew, !isRecovery, heap.versionCount > 0 { try finishNew(entries, keys, relation, heap) }
    if !index.exclusion.isEmpty, !isRecovery { try requireExclusion(index, relation, heap) }
  }

  /// Logs the build, checks the sizes of the keys, and counts the table's rows.
  private func finishNew(
    _ entries: [TreeKey], _ keys: IndexKeys, _ relation: Relation, _ heap: Heap
  )
    throws(EngineError)
  {
    session.database.indexes[keys.definition.storage]?.pages?.logBuild()
    try refuseOversized(entries, keys, keys.definition, relation, session.plainContext())
    let own = session.transaction?.id
    heap.layout.storeStatistics(heap.layout.census(session.database.transactions, own: own))
  }

  private func refuseOversized(
    _ entries: [TreeKey], _ keys: IndexKeys, _ index: IndexDefinition, _ relation: Relation,
    _ context: ExecutionContext
  ) throws(EngineError) {
    guard let pages = session.database.indexes[index.storage]?.pages else { return }
    let heap = try session.database.heap(relation.heap)
    for entry in entries where pages.mayOverflow(entry) {
      guard
        context.visibility.state(of: heap.version(entry.version), index: entry.version) == .live,
        let values = try keys.key(of: heap.row(entry.version), context)
      else { continue }
      try session.access.refuse(pages.overflow(values, entry.version, index, of: relation))
    }
  }

  /// Assigns empty storage to an index. A new B-tree also gets the session's page size.
  func makeStorage(for index: inout IndexDefinition) {
    if index.method == "btree", session.catalog.index(index.id)?.storage ?? 0 == 0,
      let count = session.settings.values["loupe.index_page_keys"].flatMap({ Int($0) }), count > 1
    {
      index.pageKeyCount = count
    }
    session.database.makeIndex(&index)
  }

  /// Builds an index in new storage, which makes it valid. The caller stores the definition.
  func rebuild(_ index: inout IndexDefinition, _ relation: Relation) throws(EngineError) {
    index.state = .valid
    noteSettings(in: &index)
    makeStorage(for: &index)
    // The transaction's end frees the storage unless the definition uses it.
    session.transaction?.storages[index.storage] = index.id
    session.notePass(over: relation.id, .index(index.id))
    try fill(index, relation)
  }

  /// Builds an existing index for a copy of the rows. Its functions run as the table's owner.
  func refill(_ index: IndexDefinition, _ relation: Relation, isNew: Bool) throws(EngineError) {
    guard index.buildSettings != nil, !isNew else { return try fill(index, relation, isNew: isNew) }
    session.security.definers.append(session.privileges.owner(of: relation.id))
    defer { session.security.definers.removeLast() }
    try withSettings(of: index) { () throws(EngineError) in try fill(index, relation, isNew: false)
    }
  }

  /// Rebuilds a stored index. If one of its expressions fails now, the index becomes unusable.
  func restore(_ index: IndexDefinition, _ relation: Relation) throws(EngineError) {
    session.database.openIndex(index)
    do throws(EngineError) {
      try withSettings(of: index) { () throws(EngineError) in
        try fill(index, relation, isRecovery: true)
      }
    } catch {
      guard error.category != .interrupted, index.hasExpressions else {
        throw error
      }
      session.database.indexes[index.storage]?.failure = error.message
    }
  }

  /// Records the session's settings, if the index calls functions that may depend on them.
  private func noteSettings(in index: inout IndexDefinition) {
    guard index.callsRoutines else { return }
    index.buildSettings = (
      session.names.listedSchemas.map(session.catalog.schemaName),
      session.settings.values["timezone"] ?? "UTC"
    )
  }

  /// Runs `work` in the index's database and with its settings. All other schemas follow, because
  /// a schema may have been renamed, and earlier releases stored no path.
  func withSettings(of index: IndexDefinition, _ work: () throws(EngineError) -> Void)
    throws(EngineError)
  {
    guard index.hasExpressions || index.isLossy else {
      return try work()
    }
    var home: ObjectID = 0
    if case .database(let id) = session.catalog.scope(of: .index(index)) { home = id }
    try session.within(database: home) { () throws(EngineError) in
      session.settings.put("timezone", index.buildSettings?.timeZone, isLocal: false)
      let others = [index.schema] + session.catalog.objects(with: .schema)
      let names =
        (index.buildSettings?.searchPath ?? []) + ["public"]
        + others.filter { $0 >= Catalog.firstUserID }.map(session.catalog.schemaName)
      session.settings.put(
        "search_path", names.map { Deparser.quoted($0) }.joined(separator: ", "), isLocal: false)
      try work()
    }
  }

  /// Checks the rows that were uncommitted during a concurrent build.
  func validate(_ index: IndexDefinition, _ relation: Relation) throws(EngineError) {
    let (heap, visibility) = (try session.database.heap(relation.heap), session.visibility())
    for (version, error) in try session.database.tree(index.storage).rejectedVersions {
      switch visibility.state(of: heap.version(version), index: version) {
      case .live, .inProgress: throw error
      default: continue
      }
    }
    try rejectDuplicates(in: index, relation)
  }

  /// Checks the rows that are in a unique index.
  func rejectDuplicates(in index: IndexDefinition, _ relation: Relation) throws(EngineError) {
    guard index.isUnique else { return }
    try rejectDuplicates(
      in: Array(session.database.tree(index.storage).entries), IndexKeys(index, relation, session),
      session.database.heap(relation.heap), relation, session.plainContext())
  }

  /// - Parameter entries: the index entries in key order.
  private func rejectDuplicates(
    in entries: [TreeKey], _ keys: IndexKeys, _ heap: Heap, _ relation: Relation,
    _ context: ExecutionContext
  ) throws(EngineError) {
    func isLive(_ entry: TreeKey) -> Bool {
      context.visibility.state(of: heap.version(entry.version), index: entry.version) == .live
    }
    var start = 0
    for position in entries.indices.dropFirst() {
      guard entries[position].hasKey(of: entries[start]) else {
        start = position
        continue
      }
      guard isLive(entries[position]), entries[start..<position].contains(where: isLive),
        let key = try keys.key(of: heap.row(entries[position].version), context)
      else { continue }
      if key.contains(where: \.isNull), keys.definition.isNullsDistinct { continue }
      let index = keys.definition
      var shown: [String] = []
      for (value, part) in zip(key, index.keys) {
        shown.append(try RowWriter.displayText(value, part.bound.type, context))
      }
      throw EngineError.sql(
        .uniqueViolation, "could not create unique index \"\(index.name)\"",
        detail: "Key (\(index.columnNames(of: relation, session)))="
          + "(\(shown.joined(separator: ", "))) is duplicated."
      ).about(relation, in: session, constraint: index.name)
    }
  }

  /// Checks that the existing rows satisfy an exclusion constraint.
  /// - Throws: 23P01.
  private func requireExclusion(_ definition: IndexDefinition, _ relation: Relation, _ heap: Heap)
    throws(EngineError)
  {
    guard let tree = session.database.indexes[definition.storage],
      let exclusion = try Exclusion(definition, isImmediate: true, session)
    else { return }
    let context = session.plainContext()
    let compiler = ExpressionCompiler(Array(relation.columns.indices), session.plainPlanner())
    let index = WritePlan.Index(
      definition, tree, of: relation, keys: try compiler.compile(definition.keys.map(\.bound)),
      predicate: try compiler.compile(ifAny: definition.predicate?.bound), exclusion: exclusion)
    func values(_ version: Int) -> [SQLValue] {
      let row = heap.row(version)
      let missing = max(0, relation.columns.count - row.count)
      return row + [SQLValue](repeating: .null, count: missing)
    }
    func isLive(_ version: Int) -> Bool {
      context.visibility.state(of: heap.version(version), index: version) == .live
    }
    let rows = Exclusion.Rows(values: values, mayBeLive: isLive, isCertainlyLive: isLive)
    for entry in tree.entries where isLive(entry.version) {
      guard let key = try index.key(values(entry.version), context),
        let rival = try exclusion.findConflict(
          of: key, index, except: entry.version, rows, context),
        let other = try index.key(values(rival), context)
      else { continue }
      let names = definition.declaredKeyNames(of: relation)
      throw EngineError.sql(
        .exclusionViolation, "could not create exclusion constraint \"\(definition.name)\"",
        detail:
          "Key (\(names))=(\(try definition.declaredKeyTexts(key, context))) conflicts with key "
          + "(\(names))=(\(try definition.declaredKeyTexts(other, context)))."
      ).about(relation, in: session, constraint: definition.name)
    }
  }
}

extension IndexDefinition {
  fileprivate var hasExpressions: Bool { attributes == nil || predicate != nil }

  var callsRoutines: Bool {
    expressions.contains {
      $0.contains { if case .call(let call) = $0 { call.routineID != nil } else { false } }
    }
  }

  /// An empty GIN or BRIN index; nil for other methods.
  func makeLossyIndex(_ session: SQLSession) -> (any LossyIndex)? {
    guard isLossy else { return nil }
    let classNames = keys.map { session.operatorClasses.operatorClass(of: $0, in: self)?.name }
    guard method == "gin" else {
      return BlockRangeIndex(
        types: keys.map { $0.searchedType(session).comparedAs }, classNames: classNames,
        pagesPerRange: pagesPerRange)
    }
    return InvertedIndex(
      classes: zip(keys, classNames).map { InvertedClass(named: $1, for: $0.searchedType(session)) }
    )
  }
}
