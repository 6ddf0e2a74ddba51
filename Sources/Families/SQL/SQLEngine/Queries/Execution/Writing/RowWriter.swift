import EngineAPI
import SQLSyntax

/// Writes rows to one table for one statement and enforces the table's constraints.
///
/// Rows go to the heap and the indexes immediately. Foreign keys and AFTER triggers go to the
/// statement's ``AfterTriggerQueue``. Every write to a live table passes through this class.
final class RowWriter {
  private(set) var plan: WritePlan
  /// The catalog version at which the plan was last known to be current.
  private var catalogVersion: Int
  /// The context of the engine that stores the rows.
  let context: ExecutionContext
  /// The context of checks, policies and triggers: for rows on a shard, the router's.
  let statement: ExecutionContext
  /// Whether this is a router's reference table, and the shards' copies once a row is written.
  private let isCopied: Bool
  var copies: [TableCopy] = []
  let heap: Heap
  let transaction: Transaction
  /// The triggers whose transition tables get the rows: the table's own, and those of the parent
  /// that the statement names, with this table's attribute for each of the parent's.
  var transitions: [(triggers: TriggerSet, attributes: [Int?]?)] = []
  /// The foreign key values of the rows inserted in bulk, and the number of those rows.
  var references: [ReferenceBatch] = []
  var insertedCount = 0
  /// The columns that the statement assigns.
  private let changedColumns: Set<Int>
  let database: Database
  let tracker: SerializableWrites?
  let triggers: TriggerSet?
  let partition: PartitionGuard?
  /// The row security policies that written rows must satisfy.
  var policies: CompiledPolicies?
  /// The row version most recently written or deleted, for RETURNING.
  var lastVersion: Int?
  /// True if the last row already existed and ON CONFLICT updated it.
  var lastHadConflict = false
  /// True if rows arrive by partition routing, so they are known to belong to this partition.
  var isRouted = false

  init(
    _ plan: WritePlan, changed: Set<Int> = [], _ context: ExecutionContext,
    for origin: ExecutionContext? = nil
  ) throws(EngineError) {
    let session = context.session
    guard let transaction = session.transaction else {
      throw .internalError("a change without a transaction")
    }

    assert(session.holdsLock(on: plan.relationID, .rowExclusive), "a writer has locked its table")
    (self.plan, catalogVersion, changedColumns) = (plan, plan.catalogVersion, changed)
    (self.context, statement) = (context, origin ?? context)
    isCopied = session.shardConnections != nil && session.placement(of: plan.relation) == .copied
    heap = plan.heap
    self.transaction = transaction
    database = session.database
    triggers = plan.isPlain ? nil : try TriggerSet(plan.relation, changed: changed, statement)
    partition = plan.isPlain ? nil : PartitionGuard(plan.relation, context)
    tracker = transaction.serializable == nil ? nil : SerializableWrites(session, plan.heap)
    if let triggers, triggers.hasTransitionTables { transitions = [(triggers, nil)] }
    adoptShape()
  }

  private func adoptShape() {
    heap.layout.isUnlogged = plan.relation.isUnlogged
    guard heap.layout.catalogVersion != plan.catalogVersion else { return }
    heap.layout.adopt(HeapShape(plan.relation, context.session))
    heap.layout.catalogVersion = plan.catalogVersion
  }

  /// Adopts the indexes that a function, or another session during a wait, has built or dropped.
  /// - Returns: whether the indexes have changed.
  @discardableResult
  func refreshPlan() throws(EngineError) -> Bool {
    let session = context.session
    guard catalogVersion != session.catalogVersion else { return false }
    catalogVersion = session.catalogVersion
    guard let current = try session.writePlans.plan(plan.relationID, session),
      current.heap === heap, current.columnCount == plan.columnCount
    else {
      throw .sql(
        .objectInUse, "table \"\(relation.name)\" was altered while a statement wrote to it")
    }
    guard
      (current.indexes + current.lossyIndexes).map(\.storage)
        != (plan.indexes + plan.lossyIndexes).map(\.storage)
    else { return false }
    plan = current
    adoptShape()
    return true
  }

  var relation: Relation { plan.relation }

  var claims: RowClaims { RowClaims(plan.claimed, heap, transaction, context.session) }

  /// Computes generated columns and checks the constraints that involve only this row.
  /// - Parameter old: the row before an update. As in PostgreSQL, a generated column keeps its
  ///   value if the update assigns none of its inputs.
  func complete(
    _ values: [SQLValue], as event: PolicyCheck.Event = .updated, from old: [SQLValue] = []
  ) throws(EngineError) -> [SQLValue] {
    var row = values
    func isKept(_ column: Int) -> Bool {
      old.indices.contains(column) && !changedColumns.contains(column)
        && old[column].isIdentical(to: values[column])
    }
    for item in plan.generated where !(isKept(item.attribute) && item.inputs.allSatisfy(isKept)) {
      row[item.attribute] = try item.value.value(row, statement)
    }
    try policies?.check(row, event, statement)
    guard let violation = try violation(by: row) else { return row }
    // A row that leaves this partition is subject to the constraints of its new one.
    if isRouted, try partition?.accepts(row) == false { return row }
    throw violation
  }

  private func violation(by row: [SQLValue]) throws(EngineError) -> EngineError? {
    for index in plan.notNullColumns.indices where row[plan.notNullColumns[index].attribute].isNull
    {
      return .notNull(
        plan.notNullColumns[index].name, of: relation, row: try describe(row), context.session)
    }
    for check in plan.checks {
      if case .bool(false) = try check.condition.value(row, statement) {
        return .check(check.name, of: relation, row: try describe(row), context.session)
      }
    }
    return nil
  }

  func expire(_ version: Int, isMove: Bool = false) throws(EngineError) {
    try refreshPlan()
    assert(isIndexed(version), "each index has a row that is deleted")
    try tracker?.change(version)
    noteCommandID()
    heap.usage.deleteCount += 1
    if isMove {
      heap.markMoved(version, by: transaction.writerID, command: transaction.commandID)
    } else {
      heap.markDeleted(version, by: transaction.writerID, command: transaction.commandID)
    }
    heap.layout.wal?.add(WALModel.RecordSize.delete)
    transaction.hasWritten = true
    if isCopied { try updateCopies(stored(version), nil) }
  }

  /// Returns a row version's values, with NULL for columns added after it was written.
  func stored(_ version: Int) -> [SQLValue] {
    var row = heap.row(version)
    while row.count < plan.columnCount { row.append(.null) }
    // The page can have a column whose addition was rolled back.
    if row.count > plan.columnCount { row.removeLast(row.count - plan.columnCount) }
    return row
  }

  /// A row version's number and values.
  struct VersionedRow {
    var index: Int
    var row: [SQLValue]
  }

  /// Checks a row's keys and stores it, with no wait between the two.
  /// - Parameter conflict: the ON CONFLICT clause, which handles duplicates in its indexes.
  /// - Returns: false if nothing was written, because a wait has outdated the checks.
  func write(_ row: [SQLValue], replacing old: VersionedRow?, conflict: CompiledConflict? = nil)
    throws(EngineError) -> Bool
  {
    try refreshPlan()
    if let refusal = plan.refusal { throw refusal }
    let waitCount = context.session.waitCount
    // Most tables have only one index, so avoid allocating an array for the first.
    var first: (index: WritePlan.Index, key: WritePlan.Key)?
    var entries: [(index: WritePlan.Index, key: WritePlan.Key)] = []
    if let old { try tracker?.change(old.index) } else { try tracker?.insert() }
    var entersIndexes = false
    if tracker != nil { entersIndexes = try changesKeys(old, row) }
    for index in plan.indexes {
      guard let key = try index.treeKey(row, context) else { continue }
      var rival: Int?
      if index.isImmediateUnique, try !isUnchanged(key, of: old, in: index) {
        if database.remote != nil { try fetchDuplicates(of: [row], in: index) }
        rival = duplicate(of: key, index, except: old?.index)
      } else if index.isImmediateExclusion {
        rival = try findConflict(of: row, index, except: old?.index)
      }
      if let rival, try waitForWriter(of: rival) || conflict?.arbitrates(index) == true {
        return false
      }
      // A serialization failure takes precedence over a unique violation.
      if entersIndexes { try tracker?.insert(index.key(row, context) ?? [], into: index.storage) }
      if let rival {
        if index.exclusion != nil { throw try exclusionViolation(row, rival, index) }
        throw try uniqueViolation(index.key(row, context) ?? [], index.definition)
      }
      if first == nil { first = (index, key) } else { entries.append((index, key)) }
    }
    let others = plan.lossyIndexes.isEmpty ? [] : try lossyKeys(of: row, entersIndexes)
    if waitCount != context.session.waitCount {
      // A function in an index's key has waited.
      let keys = entries + [first].compactMap { $0 }
      guard try !isTaken(keys, of: row, except: old?.index), try !refreshPlan() else {
        return false
      }
    }
    let (version, isHot) = store(row, replacing: old)
    let isUpdate = old != nil
    if let (index, key) = first { add(key.bytes, to: index.tree, for: version, isUpdate, isHot) }
    for (index, key) in entries { add(key.bytes, to: index.tree, for: version, isUpdate, isHot) }
    for (tree, values) in others {
      add(values, to: tree, for: version, hotUpdateOf: isHot ? old?.index : nil)
    }
    if let old, !database.rowLocks.isEmpty {
      database.rowLocks.copy(
        from: RowLocks.Row(heap: heap.id, version: old.index),
        to: RowLocks.Row(heap: heap.id, version: version))
    }
    (transaction.hasWritten, lastVersion) = (true, version)
    assert(isIndexed(version) && isIndexed(old?.index ?? version), "each index has the row")
    try checkRowSize()
    if let (index, key) = first { try checkSize(of: key.bytes, in: index, for: version) }
    for (index, key) in entries { try checkSize(of: key.bytes, in: index, for: version) }
    if isCopied { try updateCopies(old?.row, row) }
    return true
  }

  /// Whether another row conflicts with one of the keys. Unique keys come last, because only an
  /// exclusion check calls functions, which could wait again.
  private func isTaken(
    _ keys: [(index: WritePlan.Index, key: WritePlan.Key)], of row: [SQLValue], except old: Int?
  ) throws(EngineError) -> Bool {
    for (index, _) in keys where index.isImmediateExclusion {
      if try findConflict(of: row, index, except: old) != nil { return true }
    }
    return keys.contains {
      $0.index.isImmediateUnique && duplicate(of: $0.key, $0.index, except: old) != nil
    }
  }

  /// Appends a row version to the heap and to its page model.
  private func store(_ row: [SQLValue], replacing old: VersionedRow?) -> (index: Int, isHot: Bool) {
    let (writer, command) = (transaction.writerID, transaction.commandID)
    guard let old else {
      let index = heap.insert(row, by: writer, command: command)
      heap.layout.insert(row, as: index)
      heap.usage.insertCount += 1
      return (index, false)
    }
    noteCommandID()
    let index = heap.supersede(old.index, old.row, with: row, by: writer, command: command)
    let isHot = heap.layout.update(old.index, old.row, to: index, row, by: writer)
    heap.usage.updateCount += 1
    if isHot { heap.usage.hotUpdateCount += 1 }
    return (index, isHot)
  }

  /// The engine's tree gets an entry for every version, but the page model none for a HOT update.
  @inline(__always)
  private func add(
    _ key: consuming TreeKey, to tree: BTreeIndex, for version: Int, _ isUpdate: Bool, _ isHot: Bool
  ) {
    key.version = version
    tree.insert(key)
    guard !isHot else { return }
    guard let pages = tree.pages else {
      return heap.layout.wal?.add(WALModel.RecordSize.hashInsert) ?? ()
    }
    pages.insert(key, isUpdate: isUpdate, context.session.snapshotRegistry)
  }

  /// Adds a row to a GIN or BRIN index.
  func add(_ values: [SQLValue], to tree: BTreeIndex, for version: Int, hotUpdateOf old: Int?) {
    guard let inverted = tree.lossy as? InvertedIndex else {
      return tree.insert(values, version: version, in: heap)
    }
    if let old { return inverted.insert(version, sharingEntriesOf: old) }
    inverted.insert(values, version: version, in: heap)
    heap.layout.wal?.add(WALModel.RecordSize.invertedInsert + inverted.lastInsertSizeBytes)
  }

  /// A row's values for each GIN and BRIN index that includes it.
  /// - Parameter checksReaders: whether to look for serializable transactions that read the index.
  func lossyKeys(of row: [SQLValue], _ checksReaders: Bool) throws(EngineError)
    -> [(tree: BTreeIndex, values: [SQLValue])]
  {
    var keys: [(tree: BTreeIndex, values: [SQLValue])] = []
    for index in plan.lossyIndexes {
      guard let values = try index.key(row, context) else { continue }
      if checksReaders { try tracker?.insert(values, into: index.storage) }
      keys.append((index.tree, values))
    }
    return keys
  }

  /// Whether a version is in each B-tree on plain columns that the catalog lists, for assertions.
  func isIndexed(_ version: Int) -> Bool {
    let catalog = context.session.catalog
    return (catalog.relation(plan.relationID)?.indexes ?? []).allSatisfy { id in
      guard let index = catalog.index(id), database.state(of: index) != .unbuilt, !index.isLossy,
        index.predicate == nil, let attributes = index.attributes,
        let tree = database.indexes[index.storage]
      else { return true }
      var entry = tree.key(attributes.map { heap.value(version, $0) })
      entry.version = version
      return tree.root.contains(entry)
    }
  }
}
