import Collations
import EngineAPI
import SQLSyntax

/// A pending constraint check or constraint trigger.
enum ReferenceCheck {
  /// A referenced key must exist, unless the referencing row version has since been updated or
  /// deleted.
  case present(Constraint, ForeignKey, [SQLValue], version: Int?)
  /// A referenced key was deleted or updated, and rows of `child` may still reference it.
  case released(Constraint, ForeignKey, child: ObjectID, old: [SQLValue], new: [SQLValue]?)
  /// A key must be unique when the check runs.
  case unique(Constraint, index: ObjectID, key: [SQLValue])
  /// A row version must satisfy an exclusion constraint when the check runs, unless it has since
  /// been updated or deleted.
  case excluded(Constraint, index: ObjectID, version: Int)
  /// A constraint trigger.
  case trigger(Trigger, TriggerEvent)

  /// Whether the check is deferred to the end of the transaction.
  func isDeferred(in transaction: Transaction) -> Bool {
    switch self {
    case .present(let constraint, _, _, _), .released(let constraint, _, _, _, _),
      .unique(let constraint, _, _), .excluded(let constraint, _, _):
      transaction.defers(constraint)
    case .trigger(let trigger, _): transaction.defers(trigger)
    }
  }
}

/// A check queued until the end of its statement or transaction.
struct DeferredCheck {
  var check: ReferenceCheck
  /// The modified table.
  var relation: ObjectID
}

/// Checks foreign keys and performs their ON DELETE and ON UPDATE actions.
struct References {
  let context: ExecutionContext
  /// The modified table.
  let parent: Relation
  var isAtCommit = false

  private var session: SQLSession { context.session }

  /// Returns a visibility that includes the statement's own writes and everything committed so far.
  /// With `keepingView`, it uses the transaction's snapshot instead, if there is one.
  private func visibility(keepingView: Bool) -> Visibility {
    let kept = keepingView ? session.transaction?.snapshot : nil
    return Visibility(
      manager: session.database.transactions, snapshot: kept ?? session.freshSnapshot(),
      transactionID: context.visibility.transactionID,
      command: (session.transaction?.commandID ?? 0) + 1)
  }

  /// Runs the checks, and any further checks that their referential actions queue.
  static func run(_ checks: [DeferredCheck], _ context: ExecutionContext, isAtCommit: Bool)
    throws(EngineError)
  {
    var queue = checks
    var next = 0
    while next < queue.count {
      let due = queue[next]
      next += 1
      guard let relation = context.session.catalog.relation(due.relation) else { continue }
      let references = References(context: context, parent: relation, isAtCommit: isAtCommit)
      try references.run(due.check, &queue)
    }
  }

  /// - Parameter queue: receives the checks for rows changed by referential actions, so that they
  ///   run after all of the statement's changes.
  private func run(_ check: ReferenceCheck, _ queue: inout [DeferredCheck]) throws(EngineError) {
    switch check {
    case .present(let constraint, let key, let values, let version):
      if deferIfNeeded(constraint, check) { return }
      if let version, isReplaced(version) { return }
      try checkPresent(constraint, key, values)
    case .unique(let constraint, let index, let key):
      if deferIfNeeded(constraint, check) { return }
      try RowWriter(parent.id, context).requireUnique(index, key)
    case .excluded(let constraint, let index, let version):
      if deferIfNeeded(constraint, check) || isReplaced(version) { return }
      try RowWriter(parent.id, context).checkExclusion(index, version)
    case .released(let constraint, let key, let child, let old, let new):
      let action = new == nil ? key.onDelete : key.onUpdate
      if action == .noAction, deferIfNeeded(constraint, check) { return }
      try handleRemovedKey(constraint, key, child, old, new, action, &queue)
    case .trigger(let trigger, let event):
      _ = try CompiledTrigger(trigger, of: parent, session).fire(event, session)
    }
  }

  private func deferIfNeeded(_ constraint: Constraint, _ check: ReferenceCheck) -> Bool {
    guard !isAtCommit, constraint.isDeferrable, let transaction = session.transaction else {
      return false
    }
    guard transaction.defers(constraint) else { return false }
    transaction.deferredChecks.append(DeferredCheck(check: check, relation: parent.id))
    return true
  }

  /// Whether a row version has been updated or deleted by this transaction or by a committed one.
  private func isReplaced(_ version: Int) -> Bool {
    guard let heap = session.database.heaps[parent.heap], version < heap.versionCount else {
      return true
    }
    let manager = session.database.transactions
    let xmax = heap.version(version).xmax
    guard xmax != TransactionManager.none else { return false }
    switch manager.status(of: xmax) {
    case .committed: return true
    case .aborted: return false
    case .running: return manager.topLevelID(of: xmax) == session.transaction?.id
    }
  }

  func checkPresent(_ constraint: Constraint, _ key: ForeignKey, _ values: [SQLValue])
    throws(EngineError)
  {
    let nullCount = values.filter(\.isNull).count
    if nullCount == values.count || nullCount > 0 && !key.isFull { return }
    guard let target = try locked(key.target, .rowShare) else { return }
    if nullCount == 0, try lockReferencedRow(values, key.targetColumns, in: target) { return }
    throw .missingKey(
      constraint.name, of: parent,
      detail: nullCount > 0
        ? "MATCH FULL does not allow mixing of null and nonnull key values."
        : "Key (\(names(constraint.columns, parent)))=("
          + "\(try displayText(values, constraint.columns, parent)))"
          + " is not present in table \"\(target.name)\".", session)
  }

  /// Locks the other table of a foreign key, with its partitions.
  /// - Returns: nil if it has been dropped.
  private func locked(_ id: ObjectID, _ mode: LockMode) throws(EngineError) -> Relation? {
    try session.lockWhileRunning(id, mode)
    guard let relation = session.catalog.relation(id) else { return nil }
    for member in relation.isPartitioned ? session.catalog.hierarchy(of: id) : [] {
      try session.lockWhileRunning(member.id, mode)
    }
    return relation
  }

  /// Returns a fast index lookup for the referenced keys, or nil if the full check is required.
  func finder(_ constraint: Constraint, _ key: ForeignKey) throws(EngineError) -> KeyFinder? {
    guard let target = try locked(key.target, .rowShare), !target.isPartitioned,
      let heap = session.database.heaps[target.heap],
      let claims = try RowClaims(target.id, session),
      zip(constraint.columns, key.targetColumns).allSatisfy({ own, other in
        parent.columns[own].type.id == target.columns[other].type.id
      })
    else { return nil }
    for id in target.indexes {
      guard let index = session.catalog.index(id), index.predicate == nil, !index.isLossy,
        let attributes = index.attributes, attributes.count == key.targetColumns.count,
        index.hasEquality(of: target),
        let tree = session.database.indexes[index.storage]
      else { continue }
      let valuePositions = attributes.compactMap { key.targetColumns.firstIndex(of: $0) }
      guard valuePositions.count == attributes.count else { continue }
      return KeyFinder(
        heap: heap, index: tree, visibility: visibility(keepingView: true), claims: claims,
        valuePositions: valuePositions)
    }
    return nil
  }

  /// Returns the tables that store a relation's rows (its leaf partitions, if partitioned), each
  /// with its attribute numbers for `columns`.
  private func storageTables(_ relation: Relation, _ columns: [Int]) -> [(Relation, [Int])] {
    guard relation.isPartitioned else { return [(relation, columns)] }
    return session.catalog.hierarchy(of: relation.id).filter { !$0.isPartitioned }.map { member in
      (member, columns.compactMap { member.attribute(named: relation.columns[$0].name) })
    }
  }

  /// Whether a row with the referenced key exists. The row is locked FOR KEY SHARE so that the key
  /// cannot disappear.
  private func lockReferencedRow(_ values: [SQLValue], _ columns: [Int], in relation: Relation)
    throws(EngineError) -> Bool
  {
    // For a partitioned table, PostgreSQL checks the latest committed rows rather than the
    // transaction's snapshot.
    let visibility = visibility(keepingView: !relation.isPartitioned)
    for (member, columns) in storageTables(relation, columns) {
      let found = try rows(values, columns, in: member, visibility)
      if try !lockMatching(found, values, columns, in: member).isEmpty { return true }
    }
    return false
  }

  /// Locks rows FOR KEY SHARE, which blocks changes to their keys.
  /// - Returns: the row versions that still have the given values.
  private func lockMatching(
    _ versions: [Int], _ values: [SQLValue], _ columns: [Int], in relation: Relation
  ) throws(EngineError) -> [Int] {
    guard let claims = try RowClaims(relation.id, session) else { return [] }
    var result: [Int] = []
    for version in versions {
      switch try claims.claim(version, .keyShare, keepsLock: true) {
      case .current: result.append(version)
      case .gone: continue
      case .changed(let newest):
        if matches(claims.heap, newest, values, columns, relation) { result.append(newest) }
      }
    }
    return result
  }

  private func matches(
    _ heap: Heap, _ version: Int, _ values: [SQLValue], _ columns: [Int], _ relation: Relation
  ) -> Bool {
    zip(columns, values).allSatisfy { column, value in
      let found = heap.value(version, column)
      return !found.isNull
        && ValueOrder.compare(found, value, as: relation.columns[column].type.comparedAs) == 0
    }
  }

  /// Returns the visible row versions that have `values` in `columns`.
  private func rows(
    _ values: [SQLValue], _ columns: [Int], in relation: Relation, _ visibility: Visibility
  ) throws(EngineError) -> [Int] {
    guard let heap = session.database.heaps[relation.heap] else { return [] }
    let values = zip(values, columns).map { $0.coerced(to: relation.columns[$1].type.id) }
    func isFound(_ version: Int) -> Bool {
      visibility.sees(heap.version(version)) && matches(heap, version, values, columns, relation)
    }
    for id in relation.indexes {
      guard let index = session.catalog.index(id), index.predicate == nil, !index.isLossy,
        let attributes = index.attributes, let ordered = session.database.indexes[index.storage],
        Set(attributes.prefix(columns.count)) == Set(columns), index.hasEquality(of: relation)
      else { continue }
      let prefix = attributes.prefix(columns.count).compactMap { attribute in
        columns.firstIndex(of: attribute).map { values[$0] }
      }
      return ordered.versions(equalTo: prefix).filter(isFound)
    }
    return (0..<heap.versionCount).filter(isFound)
  }

  private func handleRemovedKey(
    _ constraint: Constraint, _ key: ForeignKey, _ childID: ObjectID, _ old: [SQLValue],
    _ new: [SQLValue]?, _ action: ForeignKey.Action, _ queue: inout [DeferredCheck]
  ) throws(EngineError) {
    let onlyChecks = action == .noAction || action == .restrict
    guard var child = try locked(childID, onlyChecks ? .rowShare : .rowExclusive),
      let target = session.catalog.relation(key.target)
    else { return }
    // A referencing value matches any key that is equal under the referenced column's equality,
    // even if spelled differently.
    for (own, other) in zip(constraint.columns, key.targetColumns) {
      if let collation = target.columns[other].type.collation, !collation.rules.isDeterministic {
        child.columns[own].type.collation = collation
      }
    }
    let visibility = visibility(keepingView: false)
    if action == .noAction {
      for (member, columns) in storageTables(target, key.targetColumns)
      where try !rows(old, columns, in: member, visibility).isEmpty {
        return
      }
    }
    let referring = try rows(old, constraint.columns, in: child, visibility)
    guard !referring.isEmpty else { return }
    guard !onlyChecks else {
      if try lockMatching(referring, old, constraint.columns, in: child).isEmpty { return }
      throw .keyStillUsed(
        constraint.name, on: target.name, by: child,
        detail: "Key (\(names(key.targetColumns, target)))="
          + "(\(try displayText(old, key.targetColumns, target))) is still referenced from table "
          + "\"\(child.name)\".", session)
    }
    try requireVisible(referring, in: child)
    session.transaction?.commandID += 1
    let inner = ExecutionContext(session: session, visibility: visibility, parameters: [])
    let writer = try RowWriter(childID, inner)
    func stillRefers(_ newest: Int) -> Bool {
      guard let heap = session.database.heaps[child.heap] else { return false }
      return matches(heap, newest, old, constraint.columns, child)
    }
    for version in referring {
      if let changes = try changes(in: child, constraint, key, new, action) {
        _ = try writer.update(version, changes) { stillRefers($0) ? changes : nil }
      } else {
        _ = try writer.delete(version, recheck: stillRefers)
      }
    }
    try writer.finish(into: &queue)
    // After SET DEFAULT, a row whose default equals the removed key still references it.
    if action == .setDefault {
      try handleRemovedKey(constraint, key, childID, old, new, .noAction, &queue)
    }
  }

  /// Returns the assignments that a referential action makes to a referencing row, or nil if the
  /// row is deleted.
  private func changes(
    in child: Relation, _ constraint: Constraint, _ key: ForeignKey, _ new: [SQLValue]?,
    _ action: ForeignKey.Action
  ) throws(EngineError) -> [(Int, SQLValue)]? {
    if action == .cascade, new == nil { return nil }
    let columns = new == nil && !key.setColumns.isEmpty ? key.setColumns : constraint.columns
    var changes: [(Int, SQLValue)] = []
    for (position, attribute) in columns.enumerated() {
      let column = child.columns[attribute]
      var value = action == .cascade ? new?[position] ?? .null : SQLValue.null
      let base = session.access.baseType(of: column.type)
      if action == .setDefault {
        value = try session.evaluate(try Binder(session: session).defaultValue(of: column))
      } else if base != column.type {
        // The domain's constraints apply.
        value = try session.evaluate(
          try Binder(session: session)
            .assigned(.constant(value, base), to: column.name, column.type, at: .none))
      }
      changes.append((attribute, value))
    }
    return changes
  }

  /// A transaction that keeps one snapshot cannot modify rows that are invisible to that snapshot.
  private func requireVisible(_ versions: [Int], in child: Relation) throws(EngineError) {
    guard session.transaction?.isolation.usesTransactionSnapshot == true,
      let heap = session.database.heaps[child.heap]
    else { return }
    let visibility = visibility(keepingView: true)
    for version in versions where !visibility.sees(heap.version(version)) {
      throw .serialization("could not serialize access due to concurrent update")
    }
  }

  private func names(_ columns: [Int], _ relation: Relation) -> String {
    columns.map { relation.columns[$0].name }.joined(separator: ", ")
  }

  private func displayText(_ values: [SQLValue], _ columns: [Int], _ relation: Relation)
    throws(EngineError) -> String
  {
    var parts: [String] = []
    for (value, column) in zip(values, columns) {
      parts.append(
        value.isNull
          ? "null"
          : String(
            decoding: try TextForm.printed(
              value, as: relation.columns[column].type, &session.evaluation), as: UTF8.self))
    }
    return parts.joined(separator: ", ")
  }
}

extension SQLValue {
  /// Converts a number to the type it is compared with, since the two sides of a foreign key may
  /// have different types.
  fileprivate func coerced(to type: TypeID) -> SQLValue {
    switch (self, type) {
    case (.int(let number), .numeric): .numeric(Numeric(number))
    case (.int(let number), .float8), (.int(let number), .float4): .double(Double(number))
    case (.numeric(let number), .int2), (.numeric(let number), .int4),
      (.numeric(let number), .int8):
      Int64(String(decoding: number.text, as: UTF8.self)).map { .int($0) } ?? self
    default: self
    }
  }
}
