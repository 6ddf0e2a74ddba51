import EngineAPI
import SQLSyntax

/// Records the privileges that a statement needs. Every relation that it references passes through
/// here.
struct AccessBinder: BindingJob {
  let binder: Binder

  /// The role whose privileges are checked. Within a view, it is the view's owner.
  var role: ObjectID { binder.needs.actingRole ?? session.roles.current.id }

  /// Whether privilege checks are skipped: for a superuser, a superuser's views, or when only
  /// validating a definition.
  var skipsPrivilegeChecks: Bool {
    if session.security.isValidatingOnly { return true }
    guard let actingRole = binder.needs.actingRole else { return session.roles.isSuperuser }
    return actingRole == Role.superuserID
      || session.roles.role(actingRole)?.has(.superuser) == true
  }

  /// Checks all recorded access requests, and throws for the first that is denied.
  func checkAccessRequests() throws(EngineError) {
    for request in binder.needs.accessRequests { try session.privileges.require(request) }
  }

  // MARK: - Reading

  /// Requests SELECT on a relation in FROM and applies its row security policies. A view's request
  /// precedes those of its underlying tables.
  /// - Parameter isLocked: whether its rows are locked, which also needs what an UPDATE needs.
  func withAccessChecks(
    _ relation: Relation, isLocked: Bool, _ bind: () throws(EngineError) -> FromBinder.FromItem
  )
    throws(EngineError) -> FromBinder.FromItem
  {
    guard !skipsPrivilegeChecks else { return try bind() }
    let request = binder.needs.accessRequests.count
    binder.needs.accessRequests.append(
      AccessRequest(relation: relation.id, role: role, privilege: .select))
    if isLocked {
      binder.needs.accessRequests.append(
        AccessRequest(relation: relation.id, role: role, privilege: .update))
    }
    let item = try bind()
    guard let table = item.source.tables.first else { return item }
    var result = item
    result.source = Source(marked(table, relation, request))
    guard relation.kind == .table,
      session.privileges.accessRules(of: relation.id)?.hasRowSecurity == true
    else { return result }
    let (plan, row) = withAllColumns(item.plan, relation)
    let commands: [PolicyStatement.Command] = isLocked ? [.update, .select] : [.select]
    if let condition = try rowCondition(relation, commands, over: row, isCheck: false) {
      result.plan = .filter(plan, condition)
    }
    return result
  }

  /// Marks a table's columns so that referencing one adds it to the given request.
  private func marked(_ table: SourceTable, _ relation: Relation, _ request: Int) -> SourceTable {
    var table = table
    for (position, column) in binder.lookup.columns(of: relation).enumerated()
    where position < table.columns.count {
      table.columns[position].mark = ReadMark(request: request, attribute: column.attribute)
    }
    for position in table.systemColumns.indices {
      table.systemColumns[position].mark = ReadMark(request: request, attribute: -1)
    }
    return table
  }

  /// Marks the columns of a write target so that referencing one requires SELECT on it.
  func marked(_ table: SourceTable, _ target: WriteTarget) -> SourceTable {
    guard let request = target.readRequestIndex,
      let named = session.catalog.relation(target.namedRelation)
    else { return table }
    return marked(table, named, request)
  }

  /// Returns a referenced column's expression, and adds the column to its access request.
  func read(_ column: SourceColumn) -> BoundExpression {
    if let mark = column.mark {
      binder.needs.accessRequests[mark.request].attributes.insert(mark.attribute)
    }
    return column.expression
  }

  /// Extends a scan to all of its table's columns, because a policy may reference a column that is
  /// newer than the view that reads the table.
  private func withAllColumns(_ plan: LogicalPlan, _ relation: Relation)
    -> (LogicalPlan, SourceTable)
  {
    var row = SourceTable(
      alias: relation.name, relation: relation.id, columns: [],
      rowType: session.names.rowType(of: relation))
    guard case .scan(var scan) = plan else { return (plan, row) }
    for (attribute, column) in relation.liveColumns {
      let known = scan.outputs.first { $0.attribute == attribute }?.id
      let id = known ?? newColumn()
      if known == nil { scan.outputs.append(TableScan.Output(id: id, attribute: attribute)) }
      row.columns.append(SourceColumn(name: column.name, expression: .column(id, column.type)))
    }
    return (.scan(scan), row)
  }

  // MARK: - Writing

  /// Requests SELECT on a write target, which applies only if its columns are referenced.
  /// - Returns: the request's index; nil if privilege checks are skipped.
  func requestSelect(_ named: Relation) -> Int? {
    guard !skipsPrivilegeChecks else { return nil }
    binder.needs.accessRequests.append(
      AccessRequest(relation: named.id, role: role, privilege: .select, isUnconditional: false))
    return binder.needs.accessRequests.count - 1
  }

  /// Requests SELECT on columns that the statement references without binding them.
  /// - Parameter attributes: attribute indices of the underlying table.
  func requestSelect(of attributes: some Sequence<Int>, _ target: WriteTarget) {
    guard let request = target.readRequestIndex else { return }
    for attribute in attributes {
      guard let position = target.attributes.firstIndex(of: attribute) else { continue }
      binder.needs.accessRequests[request].attributes.insert(position)
    }
  }

  /// Requests a write privilege on the target and, as each view's owner, on its underlying
  /// relations.
  /// - Parameter attributes: attribute indices of the table, or of the view whose INSTEAD OF
  ///   triggers perform the write.
  func requestWrite(
    _ target: WriteTarget, _ privilege: AccessRules.Privilege, _ attributes: [Int] = []
  ) {
    let changed = Set(attributes.filter { $0 >= 0 })
    if !skipsPrivilegeChecks {
      let named =
        target.levels.isEmpty
        ? changed
        : Set(changed.compactMap { attribute in target.attributes.firstIndex { $0 == attribute } })
      binder.needs.accessRequests.append(
        AccessRequest(
          relation: target.namedRelation, role: role, privilege: privilege, attributes: named))
    }
    for (position, level) in target.levels.enumerated() {
      let isLast = position + 1 == target.levels.count
      let below = isLast ? target.relation : target.levels[position + 1].view
      let role = session.privileges.actingRole(within: level.view) ?? session.roles.current.id
      guard role != Role.superuserID else { continue }
      let read = level.view.view?.columns.filter { $0.relation == below.id }.map(\.attribute) ?? []
      let all = Set(below.liveColumns.map(\.index))
      binder.needs.accessRequests.append(
        AccessRequest(relation: below.id, role: role, privilege: .select, attributes: Set(read)))
      binder.needs.accessRequests.append(
        AccessRequest(
          relation: below.id, role: role, privilege: privilege, attributes: isLast ? changed : all))
    }
  }

  /// Runs `work` as the innermost view's owner, for binding against the underlying table.
  func asViewOwner<T>(_ target: WriteTarget, _ work: () throws(EngineError) -> T)
    throws(EngineError)
    -> T
  {
    guard let view = target.levels.last?.view else { return try work() }
    let outer = binder.needs.actingRole
    binder.needs.actingRole = session.privileges.actingRole(within: view)
    defer { binder.needs.actingRole = outer }
    return try work()
  }
}
