import EngineAPI
import SQLSyntax

/// Performs a foreign key's ON DELETE or ON UPDATE action for one referenced key.
///
/// An action is an ordinary UPDATE or DELETE by the referencing table's owner, except that it adds
/// its events to the ``AfterTriggerQueue`` of the statement that caused it.
struct ReferentialAction {
  private let check: ForeignKeyCheck
  private let action: ForeignKey.Action
  private let old: [SQLValue]
  /// Nil if the key was deleted.
  private let new: [SQLValue]?

  private var session: any RunContext { check.session }

  /// Locks the referencing table.
  /// - Returns: nil if one of the tables has been dropped.
  init?(
    _ constraint: Constraint, _ key: ForeignKey, child: ObjectID, old: [SQLValue], new: [SQLValue]?,
    _ context: ExecutionContext
  ) throws(EngineError) {
    (self.old, self.new, action) = (old, new, new == nil ? key.onDelete : key.onUpdate)
    let mode: LockMode = action == .noAction || action == .restrict ? .rowShare : .rowExclusive
    guard let table = try context.session.lockWithPartitions(child, mode),
      let check = ForeignKeyCheck(constraint, key, of: table, context)
    else { return nil }
    self.check = check
  }

  func run() throws(EngineError) {
    if action != .noAction, action != .restrict {
      if check.child.triggers.contains(where: { $0.rule != nil }) { try runRules() }
      try changeReferencingRows()
      // A row whose default equals the removed key still references it.
      guard action == .setDefault else { return }
    }
    let others = action == .restrict ? [] : try check.targetSearches(for: old)
    let visibility = check.visibility(keepingSnapshot: false)
    // Another row may have taken over the key.
    for search in others where try search.locksRow(with: old, visibility) { return }
    for search in try check.searches(in: check.child, check.constraint.columns, for: old)
    where try search.locksRow(with: old, visibility) {
      throw .keyStillUsed(
        check.constraint.name, on: check.target.name, by: check.child,
        detail: "\(try check.describe(old, check.key.targetColumns, check.target)) is still "
          + "referenced from table \"\(check.child.name)\".", session)
    }
  }

  /// Runs the referencing table's ALSO rules. An INSTEAD rule would leave dangling references.
  private func runRules() throws(EngineError) {
    let context = ExecutionContext(
      session: session, visibility: check.visibility(keepingSnapshot: false), parameters: [])
    session.transaction?.commandID += 1
    let (child, assignments) = (check.child, try assignments())
    let rules = try RuleSet(
      [(child.id, nil, true, [])], assignments.isEmpty ? .delete : .update, context)
    var changes: [RuleSet.Change] = []
    for search in try check.searches(in: child, check.constraint.columns, for: old) {
      let attributes = (session.catalog.relation(search.table) ?? child).attributes(matching: child)
      for version in try search.versions(with: old, context.visibility) {
        let before: [SQLValue] = attributes.map { attribute in
          attribute.map { search.heap.value(version, $0) } ?? .null
        }
        var after = before
        for item in assignments { after[item.attribute] = try item.value.value([], context) }
        changes.append((before, assignments.isEmpty ? nil : after))
      }
    }
    for change in changes where try rules.diverts(change, context) {
      throw .sql(
        .internalError,
        "referential integrity query on \"\(check.target.name)\" from constraint "
          + "\"\(check.constraint.name)\" on \"\(child.name)\" gave unexpected result",
        hint: "This is most likely due to a rule having rewritten the query.")
    }
    try rules.runActions(unjoinedCount: { _ in nil }, { _ in changes })
  }

  private func changeReferencingRows() throws(EngineError) {
    let visibility = check.visibility(keepingSnapshot: false)
    let found = try check.searches(in: check.child, check.constraint.columns, for: old).map {
      (search) throws(EngineError) in (search, try search.versions(with: old, visibility))
    }.filter { !$0.1.isEmpty }
    // Statement triggers fire even if no row is affected.
    guard !found.isEmpty || !check.child.triggers.isEmpty else { return }
    for (search, versions) in found { try requireVisible(versions, in: search) }
    let owner = session.privileges.owner(of: check.child.id)
    let changesRole = owner != session.roles.current.id
    if changesRole { session.security.definers.append(owner) }
    defer { if changesRole { session.security.definers.removeLast() } }
    session.transaction?.commandID += 1
    let context = ExecutionContext(session: session, visibility: visibility, parameters: [])
    context.afterTriggers = check.context.afterTriggers
    let assignments = try assignments()
    let writer = try TableWriter(
      check.child.id, [assignments.isEmpty ? .delete : .update],
      changed: Set(assignments.map(\.attribute)), nil, context)
    for (search, versions) in found {
      func stillRefers(_ address: Int) throws(EngineError) -> Bool {
        try search.matches(RowAddress.decoded(address).1, old)
      }
      for (number, version) in versions.enumerated() {
        try context.checkInterrupt(atRow: number)
        let member = check.child.isPartitioned ? search.table : search.shardMember
        let address = RowAddress.encoded(member ?? 0, version)
        guard !assignments.isEmpty else {
          _ = try writer.delete(address, recheck: stillRefers)
          continue
        }
        let changes = try assignments.map { (item) throws(EngineError) in
          (item.attribute, try item.value.value([], context))
        }
        _ = try writer.update(address, changes) { (newest) throws(EngineError) in
          try stillRefers(newest) ? changes : nil
        }
      }
    }
    try writer.finish()
  }

  /// The new values of a referencing row, cast as in an UPDATE; empty if the row is deleted.
  private func assignments() throws(EngineError) -> [(attribute: Int, value: any Evaluator)] {
    if action == .cascade, new == nil { return [] }
    let key = check.key
    let columns = new == nil && !key.setColumns.isEmpty ? key.setColumns : check.constraint.columns
    let (binder, compiler) = (
      Binder(session: session), ExpressionCompiler([], session.plainPlanner())
    )
    return try columns.enumerated().map { (position, attribute) throws(EngineError) in
      let column = check.child.columns[attribute]
      var value = BoundExpression.constant(.null, session.typeCatalog.baseType(of: column.type))
      if action == .setDefault { value = try binder.writes.defaultValue(of: column) }
      if action == .cascade, let new {
        value = .constant(new[position], check.target.columns[key.targetColumns[position]].type)
      }
      return (
        attribute,
        try compiler.compile(
          binder.coercion.assigned(value, to: column.name, column.type, at: .none))
      )
    }
  }

  /// A transaction that keeps one snapshot cannot modify rows that are invisible to that snapshot.
  private func requireVisible(_ versions: [Int], in search: KeySearch) throws(EngineError) {
    guard session.transaction?.isolation.usesTransactionSnapshot == true else { return }
    let visibility = search.own(check.visibility(keepingSnapshot: true))
    for version in versions where !visibility.sees(search.heap.version(version)) {
      throw .serialization("could not serialize access due to concurrent update")
    }
  }
}
