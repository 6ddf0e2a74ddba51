import EngineAPI

/// Writes one statement's rows to its target table and to that table's partitions or inheritance
/// children.
///
/// Rows are passed and returned in the target table's column order. Each child table may order its
/// columns differently, so rows are converted as needed:
///
///     INSERT ─► partitioned table ─► its partition ─► … ─► RowWriter of the leaf
///     UPDATE ─► version's table ─► RowWriter ─► left its partition? delete and reinsert
///
/// In a router, the members of a sharded table are its parts on the shards.
final class TableWriter {
  let relation: Relation
  let context: ExecutionContext
  private let operations: [Trigger.Operation]
  private let changed: Set<Int>
  private let policies: CompiledPolicies?
  private var members: [ObjectID: Member] = [:]
  /// The member tables, in the order of their first write.
  private var order: [ObjectID] = []
  private var routers: [ObjectID: PartitionRouter] = [:]
  /// The version of the committed catalog that ``routers`` were made from.
  private var routedVersion = 0
  /// The target table's triggers, used to fire statement-level triggers.
  private let triggers: TriggerSet?
  private let rootGuard: PartitionGuard?
  /// The writer that most recently wrote or deleted a row.
  private var last: RowWriter?

  /// The target table or one of its descendants.
  private struct Member {
    var writer: RowWriter
    /// This table's attribute number for each column of the target table.
    var attributes: [Int?]
    /// True if this table has the target's row layout, so no conversion is needed.
    var hasSameLayout: Bool

    func toMemberLayout(_ row: [SQLValue]) -> [SQLValue] {
      if hasSameLayout { return row }
      var result = [SQLValue](repeating: .null, count: writer.relation.columns.count)
      for (columnIndex, attribute) in attributes.enumerated() {
        if let attribute { result[attribute] = row[columnIndex] }
      }
      return result
    }

    func toTargetLayout(_ row: [SQLValue]) -> [SQLValue] {
      hasSameLayout ? row : attributes.map { $0.map { row[$0] } ?? .null }
    }

    func toMemberLayout(_ changes: [(Int, SQLValue)]) -> [(Int, SQLValue)] {
      if hasSameLayout { return changes }
      return changes.compactMap { change in attributes[change.0].map { ($0, change.1) } }
    }
  }

  /// - Parameter changed: the columns that the statement assigns.
  init(
    _ relationID: ObjectID, _ operations: [Trigger.Operation], changed: Set<Int>,
    _ policies: CompiledPolicies?, _ context: ExecutionContext
  ) throws(EngineError) {
    guard let relation = context.session.catalog.relation(relationID) else {
      throw .internalError("a table that is gone")
    }
    self.relation = relation
    self.context = context
    self.operations = operations
    self.changed = changed
    self.policies = policies
    triggers = try TriggerSet(relation, changed: changed, context)
    rootGuard = relation.isPartitioned ? PartitionGuard(relation, context) : nil
    try triggers?.begin(operations)
    if !relation.isPartitioned { _ = try member(relation.id) }
  }

  private func member(_ id: ObjectID) throws(EngineError) -> Member {
    if let found = members[id] { return found }
    if let shard = RowAddress.shard(ofMember: id), let branches = context.session.shardConnections {
      let branch = try branches.connection(to: shard, "write to \(relation.name)", locking: [])
      let writer = try RowWriter(relation, on: branch, changed: changed, context)
      writer.policies = policies
      return add(Member(writer: writer, attributes: [], hasSameLayout: true), as: id)
    }
    let plan = try WritePlan.locking(id, context.session)
    let isOwn = id == relation.id
    let attributes = isOwn ? [] : plan.relation.attributes(matching: relation)
    let isSame =
      isOwn
      || plan.columnCount == relation.columns.count
        && attributes.enumerated().allSatisfy { $0.element == nil || $0.element == $0.offset }
    let writer = try RowWriter(
      plan, changed: isSame ? changed : Set(changed.compactMap { attributes[$0] }), context)
    writer.isRouted = relation.isPartitioned
    writer.policies = policies?.remapped(isSame ? nil : attributes)
    if !isOwn, let triggers, triggers.hasTransitionTables {
      writer.transitions.append((triggers, isSame ? nil : attributes))
    }
    return add(Member(writer: writer, attributes: attributes, hasSameLayout: isSame), as: id)
  }

  private func add(_ member: Member, as id: ObjectID) -> Member {
    members[id] = member
    order.append(id)
    return member
  }

  /// Routes a row through all partitioning levels to its leaf partition, and locks each.
  private func leaf(for row: [SQLValue]) throws(EngineError) -> ObjectID {
    let session = context.session
    if routedVersion != session.database.catalog.version {
      (routers, routedVersion) = ([:], session.database.catalog.version)
    }
    var current = relation
    var values = row
    while let partitioning = current.partitioning {
      let router: PartitionRouter
      if let known = routers[current.id] {
        router = known
      } else {
        router = try PartitionRouter(current, partitioning, context)
        routers[current.id] = router
      }
      let id = try router.partition(of: values)
      if members[id] == nil { try session.lockWhileRunning(id, .rowExclusive) }
      guard routedVersion == session.database.catalog.version else { return try leaf(for: row) }
      guard let next = context.session.catalog.relation(id) else {
        throw .internalError("a partition that is gone")
      }
      if next.isPartitioned {
        let attributes = next.attributes(matching: current)
        var turned = [SQLValue](repeating: .null, count: next.columns.count)
        for (columnIndex, attribute) in attributes.enumerated() {
          if let attribute { turned[attribute] = values[columnIndex] }
        }
        values = turned
      }
      current = next
    }
    return current.id
  }

  /// - Parameter event: the policy check to apply. A row moved between partitions counts as
  ///   updated.
  func insert(
    _ values: [SQLValue], conflict: CompiledConflict?, as event: PolicyCheck.Event = .inserted
  ) throws(EngineError) -> [SQLValue]? {
    if let branches = context.session.shardConnections,
      let key = context.session.shardKey(of: relation)
    {
      // A trigger or a generated column may set the key.
      guard let row = try member(relation.id).writer.prepare(values, as: event) else { return nil }
      let shard = try branches.shard(of: row, in: relation, key, context.session)
      last = try member(RowAddress.member(forShard: shard)).writer
      return try last?.insert(prepared: row, conflict: conflict, as: event)
    }
    guard relation.isPartitioned else {
      let writer = try member(relation.id).writer
      last = writer
      return try writer.insert(values, conflict: conflict, as: event)
    }
    if let rootGuard, try !rootGuard.accepts(values) {
      throw .partitionViolation(relation, row: try describe(values), context.session)
    }
    let member = try member(try leaf(for: values))
    last = member.writer
    let turned = try conflict.map { (conflict) throws(EngineError) in
      try self.toMemberLayout(conflict, member)
    }
    return try member.writer.insert(member.toMemberLayout(values), conflict: turned, as: event)
      .map(member.toTargetLayout)
  }

  /// Translates an ON CONFLICT clause to a partition's indexes and columns.
  private func toMemberLayout(_ conflict: CompiledConflict, _ member: Member)
    throws(EngineError) -> CompiledConflict
  {
    var result = conflict
    let catalog = context.session.catalog
    result.action.indexes = conflict.action.indexes.compactMap { wanted in
      member.writer.relation.indexes.first { id in
        var current = catalog.index(id)
        while let index = current {
          if index.id == wanted { return true }
          current = index.parent.flatMap { catalog.index($0) }
        }
        return false
      }
    }
    if conflict.action.indexes.count > result.action.indexes.count {
      throw .internalError("a partition without an index of its table")
    }
    guard !member.hasSameLayout else { return result }
    result.attributes = conflict.attributes.compactMap { member.attributes[$0] }
    result.values = conflict.values.compactMap { item in
      member.attributes[item.attribute].map { (attribute: $0, value: item.value) }
    }
    return result
  }

  /// - Parameter recheck: see ``RowWriter/update(_:_:recheck:)``.
  func update(
    _ address: Int, _ changes: [(Int, SQLValue)],
    recheck: (Int) throws(EngineError) -> [(Int, SQLValue)]?
  ) throws(EngineError) -> [SQLValue]? {
    let (table, version) = RowAddress.decoded(address)
    let member = try member(table ?? relation.id)
    last = member.writer
    var moved: [SQLValue]?
    var isMoved = false
    let result = try member.writer.update(
      version, member.toMemberLayout(changes),
      moves: relation.isPartitioned
        ? { (row) throws(EngineError) in
          isMoved = true
          moved = try self.insert(member.toTargetLayout(row), conflict: nil, as: .updated)
        } : nil
    ) { (newest) throws(EngineError) in
      let newest = table.map { RowAddress.encoded($0, newest) } ?? newest
      return try recheck(newest).map { member.toMemberLayout($0) }
    }
    return isMoved ? moved : result.map(member.toTargetLayout)
  }

  /// Throws if a row security policy forbids updating or deleting the row.
  func checkPolicies(of address: Int, _ event: PolicyCheck.Event) throws(EngineError) {
    guard policies != nil else { return }
    let (table, version) = RowAddress.decoded(address)
    let writer = try member(table ?? relation.id).writer
    try writer.policies?.check(writer.stored(version), event, context)
  }

  /// See ``RowWriter/claim(_:toChange:)``.
  func claim(_ address: Int, toChange changes: [(Int, SQLValue)]?) throws(EngineError) -> RowClaim {
    let (table, version) = RowAddress.decoded(address)
    let member = try member(table ?? relation.id)
    let claim = try member.writer.claim(
      version, toChange: changes.map { member.toMemberLayout($0) })
    guard case .changed(let newest) = claim, let table else { return claim }
    return .changed(RowAddress.encoded(table, newest))
  }

  func delete(_ address: Int, recheck: (Int) throws(EngineError) -> Bool) throws(EngineError)
    -> [SQLValue]?
  {
    let (table, version) = RowAddress.decoded(address)
    let member = try member(table ?? relation.id)
    last = member.writer
    return try member.writer.delete(version) { (newest) throws(EngineError) in
      try recheck(table.map { RowAddress.encoded($0, newest) } ?? newest)
    }.map(member.toTargetLayout)
  }

  /// Queues the events that follow the last row.
  func finish() throws(EngineError) {
    for id in order { members[id]?.writer.finish() }
    try triggers?.end(operations)
  }

  /// The system column values of the row most recently written or deleted.
  var systemValues: [SQLValue] {
    guard let last, let index = last.lastVersion else {
      return FromBinder.systemColumns.map { _ in .null }
    }
    return FromBinder.systemColumns.map {
      // Expose the lock that ON CONFLICT took in `xmax`, since clients test `xmax = 0` to
      // distinguish inserts from updates.
      if $0.1 == TableScan.System.xmax, last.lastHadConflict {
        return .int(Int64(last.transaction.writerID))
      }
      let value = last.heap.systemValue(
        $0.1, of: index, in: last.relation.id, oid: context.session.oids.oid(of: last.relation.id))
      return RowAddress.value(value, of: $0.1, onShard: last.shard ?? 0)
    }
  }

  func describe(_ row: [SQLValue]) throws(EngineError) -> String {
    try RowWriter.describe(row, relation, context)
  }
}

extension ModifyNode {
  /// The trigger events of the statement, whether or not it affects any rows.
  var operations: [Trigger.Operation] {
    switch action {
    case .insert(_, let conflict): conflict?.update == nil ? [.insert] : [.insert, .update]
    case .update: [.update]
    case .delete: [.delete]
    case .merge(_, let branches):
      ([.insert, .update, .delete] as [Trigger.Operation]).filter { operation in
        branches.contains { $0.operation == operation }
      }
    }
  }

  /// The columns that the statement assigns.
  var changedColumns: Set<Int> {
    switch action {
    case .insert(_, let conflict): Set(conflict?.update?.assignments.map(\.attribute) ?? [])
    case .update(_, let changes): Set(changes.map(\.attribute))
    case .delete: []
    case .merge(_, let branches): Set(branches.flatMap(\.changedColumns))
    }
  }
}

extension MergeBranch {
  fileprivate var operation: Trigger.Operation? {
    switch action {
    case .nothing: nil
    case .delete: .delete
    case .update: .update
    case .insert: .insert
    }
  }

  fileprivate var changedColumns: [Int] {
    if case .update(let assignments) = action { assignments.map(\.attribute) } else { [] }
  }
}
