import EngineAPI
import SQLSyntax

/// Finds and locks the rows on either side of a foreign key.
///
/// A referencing value matches a key if it is equal after conversion to the referenced column's
/// type, under that column's collation.
///
/// **Source:** PostgreSQL 15, utils/adt/ri_triggers.c.
struct ForeignKeyCheck {
  let constraint: Constraint
  let key: ForeignKey
  let child: Relation
  let context: ExecutionContext
  let target: Relation

  var session: any RunContext { context.session }

  /// - Returns: nil if the transaction has dropped the referenced table, and with it the key.
  init?(
    _ constraint: Constraint, _ key: ForeignKey, of child: Relation, _ context: ExecutionContext
  ) {
    guard let target = context.session.catalog.relation(key.target) else { return nil }
    (self.constraint, self.key, self.child) = (constraint, key, child)
    (self.target, self.context) = (target, context)
  }

  /// Sees the statement's own writes and everything committed so far. With `keepingSnapshot`, it
  /// uses the transaction's snapshot instead, if there is one.
  func visibility(keepingSnapshot: Bool) -> Visibility {
    let kept = keepingSnapshot ? session.transaction?.snapshot : nil
    return Visibility(
      manager: session.database.transactions, snapshot: kept ?? session.freshSnapshot(),
      transactionID: context.visibility.transactionID,
      command: (session.transaction?.commandID ?? 0) + 1)
  }

  /// Locks the referenced table.
  /// - Returns: a search for each table that stores its rows.
  func targetSearches(for wanted: [SQLValue]? = nil) throws(EngineError) -> [KeySearch] {
    guard let table = try session.lockWithPartitions(key.target, .rowShare) else { return [] }
    // The searches of a sharded table depend on the key.
    if wanted == nil, session.shardKey(of: table) != nil { return [] }
    return try searches(in: table, key.targetColumns, for: wanted)
  }

  /// - Parameter wanted: the key that will be searched for, which may select one shard.
  func searches(in table: Relation, _ columns: [Int], for wanted: [SQLValue]? = nil)
    throws(EngineError) -> [KeySearch]
  {
    let types = key.targetColumns.map { target.columns[$0].type }
    if let branches = session.shardConnections, let shardKey = session.shardKey(of: table) {
      var shards = branches.host.shards
      if let wanted, let position = columns.firstIndex(of: shardKey.attribute),
        ShardKeyType(types[position], session) == shardKey.type
      {
        let text = try shardKey.type.key(of: wanted[position], session)
        shards = [branches.host.shard(ofKey: text, isRequest: false)]
      }
      return try shards.map { (shard) throws(EngineError) in
        let branch = try branches.connection(
          to: shard, "check \(constraint.name)", locking: [table.id])
        return try KeySearch(table, columns, keyTypes: types, branch.runContext)
      }
    }
    return try session.catalog.leaves(of: table).map { (leaf) throws(EngineError) in
      let own =
        leaf.id == table.id
        ? columns : columns.compactMap { leaf.attribute(named: table.columns[$0].name) }
      return try KeySearch(
        leaf, own, keyTypes: types, session,
        counting: session.indirectWork.isRunning ? context : nil)
    }
  }

  /// Locks the row that these referencing values point to, so that its key cannot disappear.
  /// - Parameter searches: the result of ``targetSearches()``, if the caller has it.
  /// - Throws: 23503 if there is no such row.
  func requireTarget(of values: [SQLValue], in searches: [KeySearch]? = nil) throws(EngineError) {
    let nullCount = values.count(where: \.isNull)
    if nullCount == values.count || nullCount > 0 && !key.isFull { return }
    if nullCount == 0 {
      let searches = if let searches { searches } else { try targetSearches() }
      if try locksTarget(of: values, in: searches) { return }
    }
    throw .missingKey(
      constraint.name, of: child,
      detail: nullCount > 0
        ? "MATCH FULL does not allow mixing of null and nonnull key values."
        : "\(try describe(values, constraint.columns, child)) is not present in table "
          + "\"\(target.name)\".", session)
  }

  private func locksTarget(of values: [SQLValue], in searches: [KeySearch]) throws(EngineError)
    -> Bool
  {
    var wanted = values
    for position in wanted.indices {
      wanted[position] = try session.keyValue(
        values[position], child.columns[constraint.columns[position]].type,
        as: target.columns[key.targetColumns[position]].type)
    }
    let searches = session.shardKey(of: target) == nil ? searches : try targetSearches(for: wanted)
    // For a partitioned table, PostgreSQL checks the latest committed rows rather than the
    // transaction's snapshot.
    let visibility = visibility(keepingSnapshot: !target.isPartitioned)
    for search in searches where try search.locksRow(with: wanted, visibility) { return true }
    return false
  }

  /// Checks all rows that the referencing table stores.
  func validate() throws(EngineError) {
    let searches = try targetSearches()
    try forEachReference { (values) throws(EngineError) in
      try requireTarget(of: values, in: searches)
    }
  }

  /// - Throws: 23503 if a row references a partition that is leaving the referenced table.
  func requireNoReferences(to partition: Relation) throws(EngineError) {
    let columns = key.targetColumns.compactMap {
      partition.attribute(named: target.columns[$0].name)
    }
    let searches = try searches(in: partition, columns)
    try forEachReference { (values) throws(EngineError) in
      guard try locksTarget(of: values, in: searches) else { return }
      throw .sql(
        .foreignKeyViolation,
        "removing partition \"\(partition.name)\" violates foreign key constraint "
          + "\"\(constraint.name)\"",
        detail: "\(try describe(values, constraint.columns, child)) is still referenced from "
          + "table \"\(child.name)\".")
    }
  }

  private func forEachReference(_ body: ([SQLValue]) throws(EngineError) -> Void)
    throws(EngineError)
  {
    let visibility = visibility(keepingSnapshot: false)
    for search in try searches(in: child, constraint.columns) {
      let visibility = search.own(visibility)
      session.notePass(over: search.table, .foreignKey)
      try session.database.remote?.fetchAll(search.heap.id)
      for version in 0..<search.heap.versionCount
      where search.heap.isVisible(version, to: visibility) {
        try context.checkInterrupt(atRow: version)
        try body(search.columns.map { search.heap.value(version, $0) })
      }
    }
  }

  /// A key as error messages show it: `Key (a, b)=(1, 2)`.
  func describe(_ values: [SQLValue], _ columns: [Int], _ table: Relation) throws(EngineError)
    -> String
  {
    let texts = try zip(values, columns).map { (value, column) throws(EngineError) in
      String(
        decoding: try TextForm.printed(value, as: table.columns[column].type, &session.evaluation),
        as: UTF8.self)
    }
    let names = columns.map { table.columns[$0].name }
    return "Key (\(names.joined(separator: ", ")))=(\(texts.joined(separator: ", ")))"
  }
}

extension RunContext {
  /// Locks the other table of a foreign key.
  /// - Returns: nil if it has been dropped.
  func lockWithPartitions(_ id: ObjectID, _ mode: LockMode) throws(EngineError) -> Relation? {
    try lockWhileRunning(id, mode)
    guard let table = catalog.relation(id) else { return nil }
    guard table.isPartitioned else { return table }
    try resolving { () throws(EngineError) in
      for member in catalog.hierarchy(of: id) { try lockWhileRunning(member.id, mode) }
    }
    return table
  }
}
