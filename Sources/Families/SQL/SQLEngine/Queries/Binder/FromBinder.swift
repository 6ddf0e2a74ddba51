import EngineAPI
import SQLSyntax

/// Binding of the FROM clause: tables, subqueries, functions and joins.
struct FromBinder: BindingJob {
  let binder: Binder

  /// The plan of a FROM item, with the names that it brings into scope.
  struct FromItem {
    var plan: LogicalPlan
    var source: Source
    /// Whether the item may reference columns of the FROM items to its left.
    var isLateral = false

    /// Whether the item actually references a column of `left`.
    func refers(to left: LogicalPlan) -> Bool {
      guard isLateral else { return false }
      var named: Set<ColumnID> = []
      plan.collectFreeColumns(into: &named)
      return !named.isDisjoint(with: left.outputs)
    }
  }

  func bindFrom(_ items: [TableExpression]) throws(EngineError) -> FromItem {
    if let scope = binder.variables as? RuleScope, items.first == RuleScope.writtenRows {
      return try scope.bindJoin(with: Array(items.dropFirst()), binder)
    }
    var result: FromItem?
    for item in items {
      let next = try bindTableExpression(item, left: result?.source ?? Source())
      guard let before = result else {
        result = next
        continue
      }
      try checkAliases(before.source, next.source, at: item.span)
      result = FromItem(
        plan: .join(
          JoinNode(
            kind: .inner, left: before.plan, right: next.plan, condition: nil,
            isLateral: next.refers(to: before.plan))),
        source: before.source + next.source)
    }
    return result ?? FromItem(plan: .single, source: Source())
  }

  func checkAliases(_ a: Source, _ b: Source, at span: SyntaxSpan) throws(EngineError) {
    for table in b.tables where !table.alias.isEmpty {
      let hasSame = a.tables.contains { other in
        guard other.alias == table.alias else { return false }
        // Unaliased tables may share a name if they are in different schemas.
        return other.schema == table.schema || other.schema == nil || table.schema == nil
          || other.relation == table.relation
      }
      if hasSame { throw .duplicateAlias(table.alias, at: span) }
    }
  }

  /// - Parameter left: the preceding FROM items, which LATERAL may reference.
  func bindTableExpression(_ item: TableExpression, left: Source) throws(EngineError) -> FromItem {
    try session.checkStack()
    var bound = try bindItem(item, left: left)
    if case .join = item { return bound }
    // A locked row must be read again after a wait.
    if level.locking.isEmpty { binder.sharedRuleParts?.share(&bound.plan, of: item, binder) }
    if bound.isLateral, !level.locking.isEmpty, bound.plan.isSimpleSubquery {
      var outer: Set<ColumnID> = []
      bound.plan.collectFreeColumns(into: &outer)
      bound.source.tables[0].isDependent = !outer.isEmpty
    }
    return bound
  }

  private func bindItem(_ item: TableExpression, left: Source) throws(EngineError) -> FromItem {
    switch item {
    case .table(let reference): return try bindTableReference(reference)
    case .query(let reference):
      return try binder.queries.withLocking(
        reference.query, alias: reference.alias?.name?.text ?? ""
      ) {
        (syntax) throws(EngineError) in
        let query = try withSource(left, isReachable: reference.isLateral) {
          () throws(EngineError) in try binder.queries.bindQuery(syntax, parent: level)
        }
        return try derived(query, reference, isLateral: reference.isLateral)
      }
    case .function(let reference):
      return try withSource(left, isReachable: true) { () throws(EngineError) in
        try bindFunction(reference)
      }
    case .join(let join): return try bindJoin(join, left: left)
    }
  }

  /// Runs `work` with `source` as the tables in scope.
  private func withSource<T>(
    _ source: Source, isReachable: Bool, _ work: () throws(EngineError) -> T
  ) throws(EngineError) -> T {
    let before = level.source
    var offered = source
    if !isReachable {
      offered.columns = []
      for index in offered.tables.indices { offered.tables[index].isUnreachable = true }
    }
    level.source = offered
    defer { level.source = before }
    return try work()
  }

  private func derived(_ query: BoundQuery, _ reference: SubqueryReference, isLateral: Bool)
    throws(EngineError) -> FromItem
  {
    let table = try named(query.columns, reference.alias, fallback: "", kind: "table")
    return FromItem(plan: query.plan, source: Source(table), isLateral: isLateral)
  }

  /// Builds a FROM table from plan columns, applying the table and column aliases.
  func named(
    _ columns: [PlanColumn], _ alias: TableAlias?, fallback: String, kind: String
  ) throws(EngineError) -> SourceTable {
    let name = alias?.name?.text ?? fallback
    let names = alias?.columns ?? []
    guard names.count <= columns.count else {
      throw .sql(
        .invalidColumnReference,
        "\(kind) \"\(name)\" has \(columns.count) columns available but \(names.count) columns "
          + "specified", at: names[0].span)
    }
    var result: [SourceColumn] = []
    for (index, column) in columns.enumerated() {
      let columnName = index < names.count ? names[index].text : column.name
      binder.planColumns.columnNames[column.id] = (name, columnName)
      let type = session.collations.defaulted(column.type)
      result.append(SourceColumn(name: columnName, expression: .column(column.id, type)))
    }
    return SourceTable(alias: name, columns: result)
  }

  private func bindTableReference(_ reference: TableReference) throws(EngineError) -> FromItem {
    let item = try bindNamed(reference)
    guard let sample = reference.sample else { return item }
    return try sampled(item, by: sample, at: reference.name.span)
  }

  private func bindNamed(_ reference: TableReference) throws(EngineError) -> FromItem {
    if reference.name.schema == nil,
      let common = binder.commonTables.last(where: { $0.name == reference.name.name.text })
    {
      return try bindCommonTable(common, reference)
    }
    if let rows = try bindTransitionTable(reference) { return rows }
    if let rows = try bindCopySource(reference) { return rows }
    let relation = try binder.lookup.relation(named: reference.name, lockedIn: .accessShare)
    let alias = reference.alias?.name?.text ?? reference.name.name.text
    let isLocked = !binder.queries.lockingClauses(for: alias).isEmpty
    if relation.kind == .view, let definition = relation.view {
      return try binder.access.withAccessChecks(relation, isLocked: isLocked) {
        () throws(EngineError) in
        // As in PostgreSQL, a locking clause does not reach into a view that is a UNION.
        if case .setOperation = definition.query.body { return try bindView(relation, reference) }
        return try binder.queries.withLocking(definition.query, alias: alias) {
          (query) throws(EngineError) in
          var view = relation
          view.view?.query = query
          return try bindView(view, reference)
        }
      }
    }
    guard relation.kind != .composite else {
      throw .sql(
        .wrongObjectType, "cannot open relation \"\(relation.name)\"", at: reference.name.span,
        detail: "This operation is not supported for composite types.")
    }
    if relation.kind == .materializedView, !relation.isPopulated, binder.lookup.readsRows,
      !binder.session.security.isValidatingOnly
    {
      throw .sql(
        .objectNotInPrerequisiteState,
        "materialized view \"\(relation.name)\" has not been populated",
        hint: "Use the REFRESH MATERIALIZED VIEW command.")
    }
    return try binder.access.withAccessChecks(relation, isLocked: isLocked) {
      () throws(EngineError) in
      try bindScan(relation, reference)
    }
  }

  /// Binds a scan of a table.
  func bindScan(_ relation: Relation, _ reference: TableReference) throws(EngineError)
    -> FromItem
  {
    var outputs: [TableScan.Output] = []
    var columns: [PlanColumn] = []
    for column in self.binder.lookup.columns(of: relation) {
      let id = newColumn()
      binder.planColumns.recordOrigin(id, relation.id, column.attribute)
      outputs.append(TableScan.Output(id: id, attribute: column.attribute))
      columns.append(
        PlanColumn(id: id, name: column.name, type: relation.columns[column.attribute].type))
    }
    var table = try named(
      columns, reference.alias, fallback: reference.name.name.text, kind: "table")
    for (name, attribute, type) in Self.systemColumns {
      let id = newColumn()
      outputs.append(TableScan.Output(id: id, attribute: attribute))
      binder.planColumns.columnNames[id] = (table.alias, name)
      table.systemColumns.append(SourceColumn(name: name, expression: .column(id, type)))
    }
    let version = newColumn()
    outputs.append(TableScan.Output(id: version, attribute: TableScan.System.version))
    table.version = version
    table.relation = relation.id
    if reference.alias == nil { table.schema = session.catalog.schemaName(relation.schema) }
    table.rowType = session.names.rowType(of: relation)
    return FromItem(
      plan: .scan(
        TableScan(
          relation: relation.id, alias: table.alias, outputs: outputs,
          includesChildren: !reference.isOnly)),
      source: Source(table))
  }

  static let systemColumns: [(String, Int, SQLType)] = [
    ("ctid", TableScan.System.ctid, SQLType(.tid)), ("xmin", TableScan.System.xmin, SQLType(.xid)),
    ("cmin", TableScan.System.cmin, SQLType(.cid)), ("xmax", TableScan.System.xmax, SQLType(.xid)),
    ("cmax", TableScan.System.cmax, SQLType(.cid)),
    ("tableoid", TableScan.System.tableoid, SQLType(.oid)),
  ]

  func bindView(_ view: Relation, _ reference: TableReference) throws(EngineError)
    -> FromItem
  {
    let query = try bindDefinition(of: view)
    var outputs: [ColumnID] = []
    var conversions: [LogicalPlan.Computed] = []
    for column in query.columns {
      let id = newColumn()
      conversions.append(
        LogicalPlan.Computed(id: id, expression: .column(column.id, column.type)))
      outputs.append(id)
      binder.planColumns.copiedColumns.append((id, column.id))
    }
    var columns: [PlanColumn] = []
    for column in self.binder.lookup.columns(of: view)
    where outputs.indices.contains(column.attribute) {
      let id = outputs[column.attribute]
      binder.planColumns.recordOrigin(id, view.id, column.attribute)
      columns.append(
        PlanColumn(id: id, name: column.name, type: view.columns[column.attribute].type))
    }
    var table = try named(
      columns, reference.alias, fallback: reference.name.name.text, kind: "table")
    table.relation = view.id
    table.rowType = session.names.rowType(of: view)
    if reference.alias == nil { table.schema = session.catalog.schemaName(view.schema) }
    let rows: LogicalPlan =
      view.hasFlag("security_barrier")
      ? .limit(LimitNode(input: query.plan, isSecurityBarrier: true)) : query.plan
    return FromItem(plan: .project(rows, conversions), source: Source(table))
  }

  /// Binds a view's query, using the name resolutions stored when the view was created.
  func bindDefinition(of view: Relation) throws(EngineError) -> BoundQuery {
    guard let definition = view.view else { throw .internalError("a view without a query") }
    let outerTables = binder.commonTables
    let outerNames = binder.lookup.storedNames
    let outerVariables = binder.variables
    let outerRole = binder.needs.actingRole
    let literals = binder.inputs.literals.take()
    defer { binder.inputs.literals = literals }
    binder.needs.actingRole = session.privileges.actingRole(within: view)
    binder.commonTables = []
    binder.lookup.storedNames = definition.names
    binder.variables = nil
    defer {
      binder.commonTables = outerTables
      binder.lookup.storedNames = outerNames
      binder.variables = outerVariables
      binder.needs.actingRole = outerRole
    }
    return try binder.queries.bindQuery(definition.query, parent: nil)
  }

  private func bindCommonTable(_ common: VisibleCommonTable, _ reference: TableReference)
    throws(EngineError) -> FromItem
  {
    let columns = common.columns.map { PlanColumn(id: newColumn(), name: $0.name, type: $0.type) }
    if common.returnsNothing {
      throw .sql(
        .featureNotSupported, "WITH query \"\(common.name)\" does not have a RETURNING clause",
        at: reference.name.span)
    }
    let table = try named(columns, reference.alias, fallback: common.name, kind: "table")
    // A plan that doubles with each CTE falls back to materializing.
    if let syntax = common.unmaterialized, binder.planColumns.columnCount < 5000 {
      let visible = binder.commonTables
      binder.commonTables = Array(visible.prefix { $0.index != common.index })
      defer { binder.commonTables = visible }
      let query = try binder.queries.bindQuery(syntax, parent: nil)
      let items = zip(columns, query.columns).map {
        LogicalPlan.Computed(id: $0.id, expression: .column($1.id, $1.type))
      }
      return FromItem(plan: .project(query.plan, items), source: Source(table))
    }
    let hidden = common.hidden.map { _ in newColumn() }
    if !hidden.isEmpty { binder.planColumns.hiddenColumns[common.index] = hidden }
    return FromItem(
      plan: .commonTable(index: common.index, columns: columns.map(\.id) + hidden),
      source: Source(table))
  }
}

extension TableExpression {
  var span: SyntaxSpan {
    switch self {
    case .table(let reference): reference.span
    case .query(let reference): reference.span
    case .function(let reference): reference.span
    case .join(let join): join.span
    }
  }
}
