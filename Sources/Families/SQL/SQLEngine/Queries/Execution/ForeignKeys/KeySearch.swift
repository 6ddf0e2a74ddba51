import EngineAPI
import SQLSyntax

/// Finds the rows of one table that have a foreign key's value, through an index if one fits.
struct KeySearch {
  let table: ObjectID
  let heap: Heap
  let columns: [Int]
  private let claims: RowClaims
  private let columnTypes: [SQLType]
  /// The types of the referenced columns, which decide equality.
  private let keyTypes: [SQLType]
  /// An index, with the position in the foreign key of each of its leading columns.
  private var index: (index: WritePlan.Index, positions: [Int])?
  /// A wait may let another session replace the index, which then misses new rows.
  private let waitCount: Int
  /// Nil if the search is not counted as a foreign key's work, as on a shard.
  private let context: ExecutionContext?

  init(
    _ table: Relation, _ columns: [Int], keyTypes: [SQLType], _ session: any RunContext,
    counting context: ExecutionContext? = nil
  ) throws(EngineError) {
    self.context = context
    assert(session.holdsLock(on: table.id, .rowShare), "both tables of a foreign key are locked")
    guard let plan = try session.writePlans.plan(table.id, session),
      let transaction = session.transaction
    else {
      throw .internalError("a table without rows")
    }
    // During ALTER TABLE, a shard has the new heap before it has the new definition.
    let heap = session.shardConnection == nil ? plan.heap : try session.database.heap(table.heap)
    let claims = RowClaims(plan.claimed, heap, transaction, session)
    (self.table, self.claims, self.heap, waitCount) = (
      table.id, claims, claims.heap, session.waitCount
    )
    (self.columns, self.keyTypes) = (columns, keyTypes)
    columnTypes = columns.map { table.columns[$0].type }
    index = try findIndex()
  }

  private func findIndex() throws(EngineError) -> (index: WritePlan.Index, positions: [Int])? {
    guard let plan = try claims.session.writePlans.plan(table, claims.session), plan.heap === heap
    else { return nil }
    for index in plan.indexes {
      guard index.hasEveryRow, index.definition.state == .valid, let attributes = index.attributes,
        columns.allSatisfy(attributes.prefix(columns.count).contains)
      else { continue }
      let positions = attributes.prefix(columns.count).compactMap(columns.firstIndex)
      // The index must keep together all values that the referenced column equates.
      let fits = zip(positions, index.tree.order.terms).allSatisfy { position, term in
        let equality = keyTypes[position].comparedAs.forEquality
        return KeyEncoding.areKeyCompatible(equality, term.type.forEquality)
          || !equality.hasOwnTextOrder && equality != .float4 && equality != .float8
      }
      if fits, positions.count == columns.count { return (index, positions) }
    }
    return nil
  }

  /// What a statement sees of this heap, which may be on a shard.
  func own(_ visibility: Visibility) -> Visibility {
    claims.session.shardConnection?.visibility(visibility) ?? visibility
  }

  /// The member of ``RowAddress`` for the heap's shard; nil on one node.
  var shardMember: ObjectID? {
    claims.session.shardConnection.map { RowAddress.member(forShard: $0.shard) }
  }

  /// - Parameter key: values of the referenced columns' types.
  func versions(with key: [SQLValue], _ visibility: Visibility) throws(EngineError) -> [Int] {
    guard !key.contains(where: \.isNull) else { return [] }
    let visibility = own(visibility)
    var found: [Int] = []
    func consider(_ version: Int) throws(EngineError) {
      if visibility.sees(heap.version(version)), try matches(version, key) { found.append(version) }
    }
    guard let (index, positions) = waitCount == claims.session.waitCount ? index : try findIndex()
    else {
      try claims.session.database.remote?.fetchAll(heap.id)
      countScan()
      for version in 0..<heap.versionCount {
        try context?.checkInterrupt(atRow: version)
        try consider(version)
      }
      return found
    }
    let prefix = try positions.map { (position) throws(EngineError) in
      try claims.session.keyValue(key[position], keyTypes[position], as: columnTypes[position])
    }
    guard !prefix.contains(where: \.isNull) else { return [] }
    try claims.session.database.remote?.fetch(
      [KeyInterval(prefix, index.tree.order)], in: index.storage, of: heap.id)
    let candidates = index.tree.versions(equalTo: prefix)
    countLookup(in: index.tree, candidates)
    for version in candidates { try consider(version) }
    return found
  }

  private func countScan() {
    guard let context else { return }
    let work = context.session.indirectWork
    context.session.notePass(over: table, .foreignKey)
    work.noteScan(IndirectWork.ScannedKey(table: table, attributes: columns))
    heap.usage.scanCount += 1
    for page in heap.pages { work.counts.countPage(page, of: heap) }
    var pages = PageReader(heap, context, prunes: false)
    pages.scan(to: 1, of: 1, blockCount: heap.blockCount)
  }

  private func countLookup(in tree: BTreeIndex, _ found: [Int]) {
    guard let context else { return }
    tree.usage.scanCount += 1
    context.session.indirectWork.counts.countLookup(in: tree, found: found)
    var pages = PageReader(heap, context, prunes: false)
    pages.read(tree)
    pages.fetch(found)
  }

  func matches(_ version: Int, _ key: [SQLValue]) throws(EngineError) -> Bool {
    for (position, column) in columns.enumerated() {
      let type = keyTypes[position]
      let value = try claims.session.keyValue(
        heap.value(version, column), columnTypes[position], as: type)
      if value.isNull || ValueOrder.compare(value, key[position], as: type.comparedAs) != 0 {
        return false
      }
    }
    return true
  }

  /// Locks a row with the key FOR KEY SHARE.
  /// - Returns: false if there is none.
  func locksRow(with key: [SQLValue], _ visibility: Visibility) throws(EngineError) -> Bool {
    for version in try versions(with: key, visibility) {
      switch try claims.claim(version, .keyShare, keepsLock: true) {
      case .current: return true
      case .gone: continue
      case .changed(let newest): if try matches(newest, key) { return true }
      }
    }
    return false
  }
}

extension RunContext {
  /// Converts a value to the type on the other side of a foreign key.
  /// - Returns: NULL if no value of that type is equal to it.
  func keyValue(_ value: SQLValue, _ source: SQLType, as target: SQLType) throws(EngineError)
    -> SQLValue
  {
    guard source.id != target.id, !value.isNull else { return value }
    let (from, to) = (
      SQLType(typeCatalog.baseType(of: source).id), SQLType(typeCatalog.baseType(of: target).id)
    )
    if KeyEncoding.areKeyCompatible(from.id, to.id) { return value }
    var context = evaluation
    do throws(EngineError) {
      let result = try CastRegistry.cast(value, from: from, to: to, isExplicit: true, &context)
      if to.isText
        || CastRegistry.path(from: from.id, to: to.id, in: .implicit, catalog: typeCatalog) != nil
      {
        return result
      }
      let back = try CastRegistry.cast(result, from: to, to: from, isExplicit: true, &context)
      return ValueOrder.compare(value, back, as: from.id) == 0 ? result : .null
    } catch {
      // Class 22 says that the value is out of the type's range.
      guard error.code.hasPrefix("22") else { throw error }
      return .null
    }
  }
}
