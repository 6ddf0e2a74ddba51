import EngineAPI
import SQLSyntax

/// What a statement asks to read and write. Every relation that a statement names passes here.
extension Binder {
  /// Whose privileges count: within a view, those of its owner.
  var role: ObjectID { actingRole ?? session.roles.current.id }

  /// Whether nothing is refused: what a superuser reads, and what the superuser's views do.
  var isUnguarded: Bool {
    if session.security.onlyDefines { return true }
    guard let actingRole else { return session.roles.isSuperuser }
    return actingRole == Role.superuserID || session.roles.role(actingRole)?.has(.superuser) == true
  }

  /// Grants all that has been asked for, or refuses the first thing that the role may not do.
  func settleRequests() throws(EngineError) {
    for request in accessRequests { try session.privileges.require(request) }
  }

  // Reading.

  /// Asks for reading a relation of FROM, and hides the rows that policies hide. What is named is
  /// asked for before what a view reads.
  func guarded(_ relation: Relation, _ bind: () throws(EngineError) -> FromItem)
    throws(EngineError) -> FromItem
  {
    guard !isUnguarded else { return try bind() }
    let request = accessRequests.count
    accessRequests.append(AccessRequest(relation: relation.id, role: role, privilege: .select))
    let item = try bind()
    guard let table = item.source.tables.first else { return item }
    var result = item
    result.source = Source(marked(table, relation, request))
    guard relation.kind == .table,
      session.privileges.accessRules(of: relation.id)?.hasRowSecurity == true
    else { return result }
    let (plan, row) = withAllColumns(item.plan, relation)
    if let condition = try rowCondition(relation, [.select], over: row, isCheck: false) {
      result.plan = .filter(plan, condition)
    }
    return result
  }

  /// The columns of a table that stands for a relation add themselves to a request once they are
  /// named.
  private func marked(_ table: SourceTable, _ relation: Relation, _ request: Int) -> SourceTable {
    var table = table
    for (place, column) in columns(of: relation).enumerated() where place < table.columns.count {
      table.columns[place].mark = ReadMark(request: request, attribute: column.attribute)
    }
    for place in table.systemColumns.indices {
      table.systemColumns[place].mark = ReadMark(request: request, attribute: -1)
    }
    return table
  }

  /// A table that is written to, whose columns ask for reading once they are named.
  func marked(_ table: SourceTable, _ target: WriteTarget) -> SourceTable {
    guard let request = target.reading, let named = session.catalog.relation(target.named) else {
      return table
    }
    return marked(table, named, request)
  }

  /// What a name means, now that something means it.
  func read(_ column: SourceColumn) -> BoundExpression {
    if let mark = column.mark { accessRequests[mark.request].attributes.insert(mark.attribute) }
    return column.expression
  }

  /// A scan with all columns of its table: a policy may name one that is younger than the view in
  /// which the table is read.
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

  // Writing.

  /// Asks for reading what is written to, as far as names mean its columns.
  /// - Returns: the request's place; nil if nothing has to be asked.
  func requestReading(_ named: Relation) -> Int? {
    guard !isUnguarded else { return nil }
    accessRequests.append(
      AccessRequest(relation: named.id, role: role, privilege: .select, isCertain: false))
    return accessRequests.count - 1
  }

  /// Asks for reading columns that the statement names without binding them.
  /// - Parameter attributes: of the table.
  func requestReading(of attributes: some Sequence<Int>, _ target: WriteTarget) {
    guard let request = target.reading else { return }
    for attribute in attributes {
      guard let place = target.attributes.firstIndex(of: attribute) else { continue }
      accessRequests[request].attributes.insert(place)
    }
  }

  /// Asks for a change of what is named and, in the names of the views' owners, of what lies below.
  /// - Parameter attributes: of the table, or of the view whose triggers do the work.
  func requestWriting(
    _ target: WriteTarget, _ privilege: AccessRules.Privilege, _ attributes: [Int] = []
  ) {
    let changed = Set(attributes.filter { $0 >= 0 })
    if !isUnguarded {
      let named =
        target.levels.isEmpty
        ? changed
        : Set(changed.compactMap { attribute in target.attributes.firstIndex { $0 == attribute } })
      accessRequests.append(
        AccessRequest(
          relation: target.named, role: role, privilege: privilege, attributes: named))
    }
    for (place, level) in target.levels.enumerated() {
      let isLast = place + 1 == target.levels.count
      let below = isLast ? target.relation : target.levels[place + 1].view
      let role = session.privileges.actingRole(within: level.view) ?? session.roles.current.id
      guard role != Role.superuserID else { continue }
      let read = level.view.view?.columns.filter { $0.relation == below.id }.map(\.attribute) ?? []
      let all = Set(below.liveColumns.map(\.index))
      accessRequests.append(
        AccessRequest(relation: below.id, role: role, privilege: .select, attributes: Set(read)))
      accessRequests.append(
        AccessRequest(
          relation: below.id, role: role, privilege: privilege, attributes: isLast ? changed : all))
    }
  }

  /// Binds what concerns the table below views in the name of the innermost view's owner.
  func below<T>(_ target: WriteTarget, _ work: () throws(EngineError) -> T) throws(EngineError)
    -> T
  {
    guard let view = target.levels.last?.view else { return try work() }
    let outer = actingRole
    actingRole = session.privileges.actingRole(within: view)
    defer { actingRole = outer }
    return try work()
  }
}
