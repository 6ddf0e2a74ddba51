import EngineAPI
import SQLSyntax

/// Binding of INSERT.
extension WriteBinder {
  /// A table attribute and the plan column that supplies its value.
  typealias SuppliedValue = (attribute: Int, value: ColumnID)

  /// A target in INSERT's column list: a column, or a field or element of one.
  private struct InsertDestination {
    var attribute: Int
    var path: [AssignmentTarget.Step]
    /// The type to which the inserted value is coerced.
    var type: SQLType
    var span: SyntaxSpan
  }

  func bindInsert(_ insert: InsertStatement) throws(EngineError) -> BoundQuery {
    let target = try writeTarget(insert.table, .insert)
    let relation = target.relation
    let destinations = try insertDestinations(insert.columns, target)
    var plan: LogicalPlan
    var given: [SuppliedValue] = []
    switch insert.source {
    case .defaultValues: plan = .single
    case .query(let query):
      (plan, given) = try bindInsertSource(query, destinations, target, insert)
    }
    binder.access.requestWrite(target, .insert, given.map(\.attribute))
    (plan, given) = try addDefaults(plan, given, target)
    plan = inColumnOrder(plan, &given)
    var node = ModifyNode(
      relation: relation.id, input: plan, action: .insert(given, conflict: nil), rowColumns: [])
    if target.usesInsteadTrigger { node.viewRow = [] }
    let row = rowTable(relation, alias: relation.name, &node)
    let table = try projectThroughViews(target, over: row, alias: insert.alias?.text ?? target.name)
    node.viewChecks = try viewChecks(target, over: row)
    node.policyChecks = try binder.access.policyChecks(
      target, [.inserted], over: row, reads: insert.readsTarget)
    if let conflict = insert.onConflict {
      let action = try bindConflict(conflict, target, table.alias)
      if action.update != nil {
        node.policyChecks += try binder.access.policyChecks(
          target, [.conflicting, .updated], over: row, reads: true)
      }
      node.action = .insert(given, conflict: action)
    }
    if !plan.readsOnlyCopyData { try addRules(of: target, over: row, to: &node) }
    level.source = Source(table)
    return try returning(insert.returning, node)
  }

  /// Evaluates a single row and its defaults in column order, if side effects can show the order.
  private func inColumnOrder(_ plan: LogicalPlan, _ given: inout [SuppliedValue]) -> LogicalPlan {
    var (source, defaults) = (plan, [LogicalPlan.Computed]())
    if case .project(let input, let items) = plan { (source, defaults) = (input, items) }
    guard case .values(let ids, let rows) = source, rows.count == 1, source.hasEffects,
      Set(ids).isSubset(of: given.map(\.value))
    else { return plan }
    let cells = zip(ids, rows[0]).map { LogicalPlan.Computed(id: $0, expression: $1) } + defaults
    let sorted = given.sorted { $0.attribute < $1.attribute }.compactMap { column in
      cells.first { $0.id == column.value }
    }
    guard sorted.count(where: { $0.expression.effectCount > 0 }) > 1 else { return plan }
    given.sort { $0.attribute < $1.attribute }
    return .values(sorted.map(\.id), rows: [sorted.map(\.expression)])
  }

  private func insertDestinations(_ names: [AssignmentTarget], _ target: WriteTarget)
    throws(EngineError) -> [InsertDestination]
  {
    var destinations: [InsertDestination] = []
    guard !names.isEmpty else {
      for (index, column) in target.columns.enumerated() where !column.isDropped {
        let name = Identifier(column.name)
        let attribute = try attributeIfGiven(index, name, target)
        destinations.append(
          InsertDestination(attribute: attribute, path: [], type: column.type, span: .none))
      }
      return destinations
    }
    for name in names {
      let index = try attribute(name.column, target, .insert)
      let hasSame = destinations.contains { destination in
        destination.attribute == index && (destination.path.isEmpty || name.path.isEmpty)
      }
      if hasSame {
        throw .sql(
          .duplicateColumn, "column \"\(name.column.text)\" specified more than once", at: name.span
        )
      }
      let type = try partType(target.relation.columns[index].type, name.path, name.column)
      destinations.append(
        InsertDestination(attribute: index, path: name.path, type: type, span: name.span))
    }
    return destinations
  }

  /// The base attribute, or `-1 - index` for a non-updatable view column, which is an error only if
  /// it receives a value.
  private func attributeIfGiven(_ index: Int, _ name: Identifier, _ target: WriteTarget)
    throws(EngineError) -> Int
  {
    target.attributes[index] ?? -1 - index
  }

  private func bindInsertSource(
    _ query: Query, _ destinations: [InsertDestination], _ target: WriteTarget,
    _ insert: InsertStatement
  ) throws(EngineError) -> (LogicalPlan, [SuppliedValue]) {
    if case .values(let rows) = query.body, query.orderBy.isEmpty, query.limit == nil,
      query.offset == nil, query.with == nil
    {
      return try bindInsertValues(rows, destinations, target, insert)
    }
    let bound = try binder.queries.bindQuery(query, parent: level, keepsUnknown: true)
    try checkCount(bound.columns.count, destinations, insert)
    var items: [LogicalPlan.Computed] = []
    for (column, destination) in zip(bound.columns, destinations) {
      try requireWritable(destination, target)
      let name = target.relation.columns[destination.attribute]
      let isDropped = try ignoresSuppliedValue(name, target.relation, insert)
      let value =
        isDropped
        ? try defaultValue(of: destination.attribute, target)
        : try binder.coercion.assigned(
          .column(column.id, column.type), to: name.name, destination.type, at: .none)
      items.append(LogicalPlan.Computed(id: newColumn(), expression: value))
    }
    return try assembled(.project(bound.plan, items), items.map(\.id), destinations, target)
  }

  private func requireWritable(_ destination: InsertDestination, _ target: WriteTarget)
    throws(EngineError)
  {
    guard destination.attribute < 0 else { return }
    _ = try attribute(Identifier(target.columns[-1 - destination.attribute].name), target, .insert)
  }

  /// - Parameter values: the first row of VALUES, for the position of an error.
  private func checkCount(
    _ count: Int, _ destinations: [InsertDestination], _ insert: InsertStatement,
    values: [Expression] = []
  ) throws(EngineError) {
    if count > destinations.count {
      throw .syntax(
        "INSERT has more expressions than target columns",
        at: values.dropFirst(destinations.count).first?.span ?? insert.table.span)
    }
    if count < destinations.count, !insert.columns.isEmpty {
      throw .syntax(
        "INSERT has more target columns than expressions",
        at: insert.columns.dropFirst(count).first?.span ?? insert.table.span)
    }
  }

  /// Whether OVERRIDING USER VALUE discards the supplied value. Throws if the column allows none.
  private func ignoresSuppliedValue(
    _ column: RelationColumn, _ relation: Relation, _ insert: InsertStatement
  ) throws(EngineError) -> Bool {
    if column.isGenerated {
      throw .sql(
        .generatedAlways, "cannot insert a non-DEFAULT value into column \"\(column.name)\"",
        detail: "Column \"\(column.name)\" is a generated column.")
    }
    guard column.identity != nil else { return false }
    if insert.overriding == .user { return true }
    if column.identity == .always, insert.overriding != .system {
      throw .sql(
        .generatedAlways, "cannot insert a non-DEFAULT value into column \"\(column.name)\"",
        hint: "Use OVERRIDING SYSTEM VALUE to override.",
        detail: "Column \"\(column.name)\" is an identity column defined as GENERATED ALWAYS.")
    }
    return false
  }

  private func bindInsertValues(
    _ rows: [[Expression]], _ destinations: [InsertDestination], _ target: WriteTarget,
    _ insert: InsertStatement
  ) throws(EngineError) -> (LogicalPlan, [SuppliedValue]) {
    let rows = try binder.expandingVariables(rows)
    let count = rows.first?.count ?? 0
    try checkCount(count, destinations, insert, values: rows.first ?? [])
    let used = Array(destinations.prefix(count))
    var bound: [[BoundExpression]] = []
    let before = level.clause
    level.clause = .values
    defer { level.clause = before }
    for row in rows {
      guard row.count == count else {
        throw .syntax("VALUES lists must all be the same length", at: row.first?.span ?? .none)
      }
      var cells: [BoundExpression] = []
      for (cell, destination) in zip(row, used) {
        cells.append(try bindCell(cell, destination, target, insert))
      }
      bound.append(cells)
    }
    let ids = used.map { _ in newColumn() }
    let values: LogicalPlan
    if level.sets.isEmpty {
      values = .values(ids, rows: bound)
    } else {
      guard let only = bound.first, bound.count == 1 else {
        throw .sql(.featureNotSupported, "set-returning functions are not allowed in VALUES")
      }
      values = .project(
        .projectSet(.single, level.sets),
        zip(ids, only).map { LogicalPlan.Computed(id: $0, expression: $1) })
    }
    return try assembled(values, ids, used, target)
  }

  private func bindCell(
    _ cell: Expression, _ destination: InsertDestination, _ target: WriteTarget,
    _ insert: InsertStatement
  ) throws(EngineError) -> BoundExpression {
    if case .defaultValue = cell.kind {
      guard destination.path.isEmpty else {
        throw .sql(
          .featureNotSupported, "cannot set an array element to DEFAULT", at: cell.span)
      }
      guard destination.attribute >= 0 else { return .constant(.null, destination.type) }
      return try defaultValue(of: destination.attribute, target)
    }
    try requireWritable(destination, target)
    let column = target.relation.columns[destination.attribute]
    let value = try binder.bind(cell)
    if try ignoresSuppliedValue(column, target.relation, insert) {
      return try defaultValue(of: destination.attribute, target)
    }
    return try binder.coercion.assigned(value, to: column.name, destination.type, at: cell.span)
  }

  /// Combines field and element assignments into whole column values.
  private func assembled(
    _ plan: LogicalPlan, _ ids: [ColumnID], _ destinations: [InsertDestination],
    _ target: WriteTarget
  ) throws(EngineError) -> (LogicalPlan, [SuppliedValue]) {
    let pairs = zip(destinations, ids).filter { $0.0.attribute >= 0 }
    guard destinations.contains(where: { !$0.path.isEmpty }) else {
      return (plan, pairs.map { (attribute: $0.0.attribute, value: $0.1) })
    }
    var values: [(attribute: Int, value: BoundExpression)] = []
    for (destination, id) in pairs {
      let type = target.relation.columns[destination.attribute].type
      let known = values.firstIndex { $0.attribute == destination.attribute }
      let base = known.map { values[$0].value } ?? .constant(.null, type)
      let value = try replacing(
        destination.path, of: base, type, with: .column(id, destination.type))
      if let known {
        values[known].value = value
      } else {
        values.append((destination.attribute, value))
      }
    }
    var items: [LogicalPlan.Computed] = []
    var given: [SuppliedValue] = []
    for value in values {
      let id = newColumn()
      items.append(LogicalPlan.Computed(id: id, expression: value.value))
      given.append((value.attribute, id))
    }
    return (.project(plan, items), given)
  }

  private func addDefaults(
    _ plan: LogicalPlan, _ given: [SuppliedValue], _ target: WriteTarget
  ) throws(EngineError) -> (LogicalPlan, [SuppliedValue]) {
    let relation = target.relation
    var items = given.map { value in
      LogicalPlan.Computed(
        id: value.value, expression: .column(value.value, relation.columns[value.attribute].type))
    }
    var all = given
    for (index, column) in relation.liveColumns
    where !given.contains(where: { $0.attribute == index }) {
      let value = try defaultValue(of: index, target)
      if case .constant(.null, _) = value { continue }
      if column.isGenerated { continue }
      let id = newColumn()
      items.append(
        LogicalPlan.Computed(
          id: id,
          expression: try binder.coercion.assigned(value, to: column.name, column.type, at: .none)))
      all.append((index, id))
    }
    guard all.count > given.count else { return (plan, given) }
    // Evaluate in column order, which is observable when defaults have side effects.
    let order = all.indices.sorted { all[$0].attribute < all[$1].attribute }
    return (.project(plan, order.map { items[$0] }), order.map { all[$0] })
  }
}
