import EngineAPI
import SQLSyntax

/// Binding of queries: WITH, set operations, VALUES, ORDER BY and LIMIT.
struct QueryBinder: BindingJob {
  let binder: Binder

  /// Binds a query together with its WITH, ORDER BY and LIMIT clauses.
  /// - Parameter keepsUnknown: leaves untyped literals unresolved, for INSERT and UNION.
  func bindQuery(_ query: Query, parent: QueryLevel?, keepsUnknown: Bool = false)
    throws(EngineError) -> BoundQuery
  {
    try inLevel(QueryLevel(parent: parent)) { () throws(EngineError) in
      let visible = binder.commonTables
      defer { binder.commonTables = visible }
      let tables = try query.with.map { (with) throws(EngineError) in try bindWith(with) } ?? []
      var result = try bindBody(query, keepsUnknown: keepsUnknown)
      if !keepsUnknown { result = try resolveUnknownOutputs(result) }
      if !tables.isEmpty { result.plan = .with(tables, result.plan) }
      return result
    }
  }

  private func bindBody(_ query: Query, keepsUnknown: Bool) throws(EngineError) -> BoundQuery {
    switch query.body {
    case .select(let core): return try bindSelect(core, query)
    case .nested(let inner):
      var inner = inner
      inner.locking += query.locking
      guard query.orderBy.isEmpty else {
        return try ordered(try bindQuery(inner, parent: level.parent), query)
      }
      return try limited(
        try bindQuery(inner, parent: level.parent, keepsUnknown: keepsUnknown), query, [])
    case .values(let rows): return try ordered(try bindValues(rows), query)
    case .setOperation(let operation):
      if let lock = query.locking.first {
        throw .sql(
          .featureNotSupported, "FOR UPDATE is not allowed with UNION/INTERSECT/EXCEPT",
          at: lock.span)
      }
      return try ordered(try bindSetOperation(operation), query)
    }
  }

  private func bindOperand(_ body: QueryBody) throws(EngineError) -> BoundQuery {
    try bindQuery(Query(body), parent: level.parent, keepsUnknown: true)
  }

  private func resolveUnknownOutputs(_ query: BoundQuery) throws(EngineError) -> BoundQuery {
    guard query.columns.contains(where: { $0.type.id == .unknown }) else { return query }
    return try converted(
      query, to: query.columns.map { $0.type.id == .unknown ? .text : $0.type }, context: "SELECT")
  }

  /// Coerces a query's output columns to `types`.
  func converted(_ query: BoundQuery, to types: [SQLType], context: String)
    throws(EngineError) -> BoundQuery
  {
    guard zip(query.columns, types).contains(where: { $0.type != $1 }) else { return query }
    if case .project(let input, let items) = query.plan, items.count == types.count {
      var changed = items
      for (index, type) in types.enumerated() where items[index].expression.type != type {
        changed[index].expression = try converted(items[index].expression, to: type, context)
      }
      var result = query
      result.plan = .project(input, changed)
      for index in types.indices { result.columns[index].type = types[index] }
      return result
    }
    var items: [LogicalPlan.Computed] = []
    var columns: [PlanColumn] = []
    for (column, type) in zip(query.columns, types) {
      let id = newColumn()
      let value = try converted(.column(column.id, column.type), to: type, context)
      items.append(LogicalPlan.Computed(id: id, expression: value))
      columns.append(PlanColumn(id: id, name: column.name, type: type))
    }
    return BoundQuery(plan: .project(query.plan, items), columns: columns, source: query.source)
  }

  private func converted(_ value: BoundExpression, to type: SQLType, _ context: String)
    throws(EngineError) -> BoundExpression
  {
    if let result = try binder.coercion.coerced(value, to: type, in: .implicit) { return result }
    throw .sql(
      .cannotCoerce,
      "\(context) could not convert type \(typeName(value.type)) to \(typeName(type))")
  }

  /// A UNION chain parses as a left-deep tree, and generated SQL can have thousands of members. So
  /// the members are bound in a loop and combined into a balanced tree.
  private func bindSetOperation(_ operation: SetOperation) throws(EngineError) -> BoundQuery {
    let word =
      switch operation.kind {
      case .union: "UNION"
      case .intersect: "INTERSECT"
      case .except: "EXCEPT"
      }
    var bodies = [operation.right]
    var spans = [operation.span]
    var left = operation.left
    while operation.kind == .union, case .setOperation(let inner) = left,
      inner.kind == .union, inner.isAll == operation.isAll
    {
      bodies.append(inner.right)
      spans.append(inner.span)
      left = inner.left
    }
    var members = [try bindOperand(left)]
    var types = members[0].columns.map(\.type)
    for (body, span) in zip(bodies, spans).reversed() {
      let member = try bindOperand(body)
      guard member.columns.count == types.count else {
        throw .syntax("each \(word) query must have the same number of columns", at: span)
      }
      for (index, column) in member.columns.enumerated() {
        types[index] = try commonType(types[index], column.type, word, at: span)
        if !operation.isAll || operation.kind != .union {
          try binder.coercion.requireCollation(of: types[index], at: span)
        }
      }
      members.append(member)
    }
    if !operation.isAll || operation.kind != .union {
      for type in types where type.id == .json || type.id == .xid {
        throw .sql(
          .undefinedFunction, "could not identify an equality operator for type \(typeName(type))",
          at: operation.span)
      }
    }
    for index in members.indices {
      members[index] = try converted(members[index], to: types, context: word)
      for column in types.indices { members[index].columns[column].type = types[column] }
    }
    // Eliminate duplicates only once, at the top of the tree.
    let last = members.removeLast()
    return combined(unionAll(members[...]), last, operation.kind, isAll: operation.isAll)
  }

  /// Combines queries with the same column types into a balanced UNION ALL tree.
  private func unionAll(_ members: ArraySlice<BoundQuery>) -> BoundQuery {
    if members.count == 1, let only = members.first { return only }
    let middle = members.startIndex + members.count / 2
    return combined(unionAll(members[..<middle]), unionAll(members[middle...]), .union, isAll: true)
  }

  private func combined(
    _ a: BoundQuery, _ b: BoundQuery, _ kind: SetOperation.Kind, isAll: Bool
  ) -> BoundQuery {
    for column in a.columns { binder.planColumns.columnTypes[column.id] = column.type.comparedAs }
    let columns = a.columns.map { PlanColumn(id: newColumn(), name: $0.name, type: $0.type) }
    return BoundQuery(
      plan: .setOperation(
        SetOperationNode(
          kind: kind, isAll: isAll, left: a.plan, right: b.plan,
          leftColumns: a.columns.map(\.id), rightColumns: b.columns.map(\.id),
          outputs: columns.map(\.id))),
      columns: columns)
  }

  func commonType(_ a: SQLType, _ b: SQLType, _ word: String, at span: SyntaxSpan)
    throws(EngineError) -> SQLType
  {
    do throws(EngineError) {
      let collation = try binder.coercion.commonCollation([a, b])
      if a == b, a.id != .unknown { return a.collated(collation) }
      let id = try OverloadResolution.commonType(
        [a.id, b.id], context: word, catalog: session.typeCatalog)
      return binder.coercion.derived(SQLType(id == .unknown ? .text : id), from: collation)
    } catch {
      throw binder.positioned(error, at: span)
    }
  }

  private func bindValues(_ rows: [[Expression]]) throws(EngineError) -> BoundQuery {
    let rows = try binder.expandingVariables(rows)
    let count = rows.first?.count ?? 0
    var bound: [[BoundExpression]] = []
    let before = level.clause
    level.clause = .values
    defer { level.clause = before }
    for row in rows {
      guard row.count == count else {
        throw .syntax(
          "VALUES lists must all be the same length", at: row.first?.span ?? .none)
      }
      bound.append(try binder.bindAll(row))
    }
    var columns: [PlanColumn] = []
    for index in 0..<count {
      let cells = bound.map { $0[index] }
      let (unified, type) = try binder.coercion.unify(cells, context: "VALUES")
      for row in bound.indices { bound[row][index] = unified[row] }
      columns.append(PlanColumn(id: newColumn(), name: "column\(index + 1)", type: type))
    }
    return BoundQuery(plan: .values(columns.map(\.id), rows: bound), columns: columns)
  }

  /// Binds ORDER BY and LIMIT for set operations and VALUES, where only output columns are visible.
  private func ordered(_ query: BoundQuery, _ syntax: Query) throws(EngineError) -> BoundQuery {
    var result = try resolveUnknownOutputs(query)
    var terms: [SortTerm] = []
    if !syntax.orderBy.isEmpty {
      // The printed definition of a view calls a VALUES list by this name.
      let alias = if case .values = syntax.body { "*VALUES*" } else { "" }
      let source = Source(
        SourceTable(
          alias: alias,
          columns: result.columns.map {
            SourceColumn(name: $0.name, expression: .column($0.id, $0.type))
          }))
      let before = level.source
      level.source = source
      defer { level.source = before }
      for key in syntax.orderBy {
        if let index = try position(of: key.expression, count: result.columns.count, "ORDER BY") {
          let column = result.columns[index]
          terms.append(try binder.calls.sortTerm(.column(column.id, column.type), key))
          continue
        }
        if case .setOperation = syntax.body, !key.expression.isPlainName {
          throw .sql(
            .featureNotSupported, "invalid UNION/INTERSECT/EXCEPT ORDER BY clause",
            at: key.expression.span,
            hint: "Add the expression/function to every SELECT, or move the UNION into a FROM "
              + "clause.",
            detail: "Only result column names can be used, not expressions or functions.")
        }
        terms.append(try binder.calls.bindSortKey(key))
      }
      result.plan = .sort(result.plan, terms)
    }
    return try limited(result, syntax, terms)
  }

  /// Applies LIMIT and OFFSET.
  func limited(_ query: BoundQuery, _ syntax: Query, _ terms: [SortTerm]) throws(EngineError)
    -> BoundQuery
  {
    guard syntax.limit?.count != nil || syntax.offset != nil else { return query }
    func bound(_ expression: Expression?, _ word: String) throws(EngineError) -> BoundExpression? {
      guard let expression else { return nil }
      let inner = QueryLevel(parent: level.parent)
      inner.clause = Clause(name: word)
      let value = try inLevel(inner) { () throws(EngineError) in try binder.bind(expression) }
      guard let count = try binder.coercion.coerced(value, to: .int8, in: .assignment) else {
        throw .mismatch(
          "argument of \(word) must be type bigint, not type \(typeName(value.type))",
          at: expression.span)
      }
      return count
    }
    var result = query
    let ties = syntax.limit?.withTies == true
    if ties, terms.isEmpty {
      throw .syntax("WITH TIES cannot be specified without ORDER BY clause")
    }
    result.plan = .limit(
      LimitNode(
        input: query.plan, count: try bound(syntax.limit?.count, "LIMIT"),
        offset: try bound(syntax.offset, "OFFSET"), ties: ties ? terms : nil))
    return result
  }

  /// The output column that an ORDER BY or GROUP BY position refers to; nil if not an integer.
  func position(of expression: Expression, count: Int, _ clause: String) throws(EngineError)
    -> Int?
  {
    guard case .literal(let literal) = expression.kind else { return nil }
    guard case .integer(let number) = literal else {
      if case .null = literal { return nil }
      throw .syntax("non-integer constant in \(clause)", at: expression.span)
    }
    guard number >= 1, number <= count else {
      throw .sql(
        .invalidColumnReference, "\(clause) position \(number) is not in select list",
        at: expression.span)
    }
    return Int(number) - 1
  }
}

extension Expression {
  var isPlainName: Bool {
    if case .column(let reference) = kind { return reference.table == nil }
    return false
  }
}
