import EngineAPI
import SQLSyntax

/// Binding of UPDATE and DELETE.
extension WriteBinder {
  func bindUpdate(_ update: UpdateStatement) throws(EngineError) -> BoundQuery {
    let target = try writeTarget(update.table.name, .update)
    return try withReadPolicies(target, mayRead: update.readsTarget) {
      (reads) throws(EngineError) in
      try bindUpdate(update, target, reads: reads)
    }
  }

  private func bindUpdate(_ update: UpdateStatement, _ target: WriteTarget, reads: Bool)
    throws(EngineError) -> BoundQuery
  {
    var changed = try changedRows(
      target, update.table, from: update.from, filter: update.filter,
      policies: reads ? [.update, .select] : [.update])
    var shared: [LogicalPlan.Computed] = []
    let assignments = try bindAssignments(update.assignments, target, shared: &shared)
    binder.access.requestWrite(target, .update, assignments.map(\.attribute))
    var items = changed.plan.outputs.map { id in
      LogicalPlan.Computed(id: id, expression: .column(id, changed.type(of: id)))
    }
    if !shared.isEmpty { changed.plan = .project(changed.plan, items + shared) }
    var values: [(attribute: Int, value: ColumnID)] = []
    // Evaluate in column order, which is observable when calls have side effects.
    for assignment in assignments.sorted(by: { $0.attribute < $1.attribute }) {
      let id = newColumn()
      items.append(LogicalPlan.Computed(id: id, expression: assignment.value))
      values.append((assignment.attribute, id))
    }
    var node = ModifyNode(
      relation: target.relation.id, input: .project(changed.plan, items),
      action: .update(version: changed.version, values), rowColumns: [])
    node.joined = JoinedRows(Array(changed.source.tables.dropFirst()))
    node.viewRow = changed.viewRow
    let row = rowTable(target.relation, alias: target.relation.name, &node)
    try addRules(of: target, over: row, changed: changed, to: &node)
    node.viewChecks = try viewChecks(target, over: row)
    node.policyChecks = try binder.access.policyChecks(target, [.updated], over: row, reads: reads)
    changed.source.replaceFirst(
      with: try projectThroughViews(target, over: row, alias: changed.alias))
    level.source = changed.source
    return try returning(update.returning, node)
  }

  func bindDelete(_ delete: DeleteStatement) throws(EngineError) -> BoundQuery {
    let target = try writeTarget(delete.table.name, .delete)
    return try withReadPolicies(target, mayRead: delete.readsTarget) {
      (reads) throws(EngineError) in
      try bindDelete(delete, target, reads: reads)
    }
  }

  private func bindDelete(_ delete: DeleteStatement, _ target: WriteTarget, reads: Bool)
    throws(EngineError) -> BoundQuery
  {
    binder.access.requestWrite(target, .delete)
    var changed = try changedRows(
      target, delete.table, from: delete.using, filter: delete.filter,
      policies: reads ? [.delete, .select] : [.delete])
    var node = ModifyNode(
      relation: target.relation.id, input: changed.plan,
      action: .delete(version: changed.version), rowColumns: [])
    node.joined = JoinedRows(Array(changed.source.tables.dropFirst()))
    node.viewRow = changed.viewRow
    let row = rowTable(target.relation, alias: target.relation.name, &node)
    try addRules(of: target, over: row, changed: changed, to: &node)
    changed.source.replaceFirst(
      with: try projectThroughViews(target, over: row, alias: changed.alias))
    level.source = changed.source
    return try returning(delete.returning, node)
  }

  /// SELECT policies apply only if a write reads its target. Only binding shows whose columns it
  /// names, so it is bound again if they all belong to other tables.
  private func withReadPolicies(
    _ target: WriteTarget, mayRead: Bool,
    _ bind: (Bool) throws(EngineError) -> BoundQuery
  ) throws(EngineError) -> BoundQuery {
    let source = level.source
    let bound = try bind(mayRead)
    // Without a column, the system columns in RETURNING leave no request.
    guard mayRead, !target.relation.liveColumns.isEmpty, let request = target.readRequestIndex,
      binder.needs.accessRequests[request].attributes.isEmpty,
      session.privileges.accessRules(of: target.relation.id)?.hasRowSecurity == true
    else { return bound }
    level.source = source
    return try bind(false)
  }

  /// The rows that an UPDATE or DELETE targets.
  struct ChangedRows {
    var plan: LogicalPlan
    var source: Source
    var alias: String
    /// The column that identifies the target row's version.
    var version: ColumnID
    /// The types of the scanned columns, including those of a view's base table.
    var types: [ColumnID: SQLType]
    /// See ``ModifyNode/viewRow``.
    var viewRow: [ColumnID]?
    /// The columns of the base relation.
    var columns: [SourceColumn] = []
    /// The statement's own WHERE clause.
    var condition = BoundExpression.constant(.bool(true), .bool)
    /// The statement's FROM or USING and its WHERE, as written.
    var clauses = SelectCore()

    func type(of id: ColumnID) -> SQLType {
      types[id] ?? source.allColumns.first { $0.id == id }?.type ?? .unknown
    }
  }

  /// Binds the scan of the target table, under its alias in the statement.
  /// - Parameter policies: the commands whose row security policies filter the scan.
  func scanned(
    _ target: WriteTarget, _ reference: TableReference, policies: [PolicyStatement.Command]
  ) throws(EngineError) -> ChangedRows {
    let names = binder.lookup.storedNames
    binder.lookup.storedNames = nil
    defer { binder.lookup.storedNames = names }
    if reference.sample != nil {
      throw .sql(.syntaxError, "TABLESAMPLE is not allowed here", at: reference.span)
    }
    var baseReference = target.levels.isEmpty ? reference : TableReference(reference.name)
    if let innermost = target.levels.last { baseReference.isOnly = innermost.reference.isOnly }
    let item = try binder.access.asViewOwner(target) { () throws(EngineError) in
      target.usesInsteadTrigger
        ? try binder.from.bindView(target.relation, baseReference)
        : try binder.from.bindScan(target.relation, baseReference)
    }
    guard var table = item.source.tables.first else {
      throw .internalError("a target without a table")
    }
    var rows = ChangedRows(
      plan: item.plan, source: item.source, alias: table.alias, version: table.version ?? 0,
      types: [:], columns: table.columns)
    for column in table.columns + table.systemColumns {
      if case .column(let id, let type) = column.expression { rows.types[id] = type }
    }
    if target.usesInsteadTrigger {
      // Rows of a view with INSTEAD OF triggers have no row versions.
      let row = table.columns.compactMap { column -> ColumnID? in
        if case .column(let id, _) = column.expression { id } else { nil }
      }
      rows.viewRow = row
      rows.version = row.first ?? 0
    } else {
      rows.types[rows.version] = .int8
    }
    let policy = try binder.access.asViewOwner(target) { () throws(EngineError) in
      try binder.access.rowCondition(target.relation, policies, over: table, isCheck: false)
    }
    if let policy { rows.plan = .filter(rows.plan, policy) }
    guard !target.levels.isEmpty else {
      rows.source = Source(binder.access.marked(table, target))
      return rows
    }
    rows.alias = reference.alias?.name?.text ?? target.name
    let isBarrier = target.levels.contains { $0.view.hasFlag("security_barrier") }
    let conditions = try conditions(target, over: table).map {
      isBarrier ? $0.condition.asSecurityCondition : $0.condition
    }
    table = try projectThroughViews(target, over: table, alias: rows.alias)
    for (index, name) in (reference.alias?.columns ?? []).enumerated()
    where index < table.columns.count {
      table.columns[index].name = name.text
    }
    rows.source = Source(table)
    if let condition = BoundExpression.conjunction(conditions) {
      rows.plan = .filter(rows.plan, condition)
    }
    return rows
  }

  /// The target rows of an UPDATE or DELETE, joined with the FROM or USING tables.
  private func changedRows(
    _ target: WriteTarget, _ reference: TableReference, from: [TableExpression],
    filter: Expression?, policies: [PolicyStatement.Command]
  ) throws(EngineError) -> ChangedRows {
    var rows = try scanned(target, reference, policies: policies)
    (rows.clauses.from, rows.clauses.filter) = (from, filter)
    if !from.isEmpty {
      let outer = level.source
      var hidden = rows.source
      hidden.columns = []
      for index in hidden.tables.indices { hidden.tables[index].isUnreachable = true }
      level.source = hidden
      let others = try binder.from.bindFrom(from)
      level.source = outer
      try binder.from.checkAliases(rows.source, others.source, at: reference.span)
      rows.plan = .join(
        JoinNode(
          kind: .inner, left: rows.plan, right: others.plan, condition: nil,
          isLateral: others.refers(to: rows.plan)))
      rows.source = rows.source + others.source
    }
    level.source = rows.source
    guard let filter else { return rows }
    if case .currentOf(let cursor) = filter.kind {
      rows.condition = try session.currentRow(of: cursor, target, rows.version)
    } else {
      rows.condition = try inClause(.whereClause) { () throws(EngineError) in
        try binder.bindCondition(filter, of: "WHERE")
      }
    }
    rows.plan = .filter(rows.plan, rows.condition)
    return rows
  }
}
