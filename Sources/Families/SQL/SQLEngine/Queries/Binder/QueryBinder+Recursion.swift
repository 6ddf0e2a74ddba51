import EngineAPI
import SQLSyntax

/// Binding of WITH RECURSIVE.
extension QueryBinder {
  func bindRecursive(_ item: CommonTableExpression, _ query: Query, _ index: Int)
    throws(EngineError) -> CommonTable
  {
    let name = item.name.text
    guard case .setOperation(let operation) = query.body, operation.kind == .union else {
      throw .sql(
        .invalidRecursion,
        "recursive query \"\(name)\" does not have the form "
          + "non-recursive-term UNION [ALL] recursive-term", at: item.name.span)
    }
    try RecursionCheck(name: name, span: item.name.span).run(query, operation)
    let visible = binder.commonTables
    let inner = try query.with.map { (with) throws(EngineError) in try bindWith(with) } ?? []
    let base = try bindQuery(Query(operation.left), parent: level.parent)
    let columns = try renamed(base.columns, item)
    let extras = try RecursionExtras(item, columns, operation, binder)
    binder.commonTables.append(
      VisibleCommonTable(
        name: name, index: index, columns: columns, hidden: extras.columns))
    let step = try bindQuery(Query(operation.right), parent: level.parent, keepsUnknown: true)
    guard step.columns.count == base.columns.count else {
      throw .syntax("each UNION query must have the same number of columns", at: operation.span)
    }
    try checkTypes(name, base.columns, step.columns, at: operation.span)
    let converted = try converted(step, to: base.columns.map(\.type), context: "UNION")
    var first = (plan: base.plan, columns: base.columns.map(\.id))
    var next = (plan: converted.plan, columns: converted.columns.map(\.id))
    if !extras.columns.isEmpty {
      first = extras.start(first.plan, base.columns, binder)
      next = try extras.step(
        next.plan, converted.columns, binder.planColumns.hiddenColumns[index] ?? [], binder)
    }
    if !inner.isEmpty { first.plan = .with(inner, first.plan) }
    binder.commonTables = visible
    for (id, column) in zip(first.columns, columns + extras.columns) {
      binder.planColumns.columnTypes[id] = column.type.comparedAs
    }
    binder.commonTables.append(
      VisibleCommonTable(name: name, index: index, columns: columns + extras.columns))
    return CommonTable(
      index: index, name: name, plan: first.plan, columns: first.columns,
      recursion: CommonTable.Recursion(
        step: next.plan, columns: next.columns, isDistinct: !operation.isAll))
  }

  private func checkTypes(
    _ name: String, _ base: [PlanColumn], _ step: [PlanColumn], at span: SyntaxSpan
  ) throws(EngineError) {
    for (number, (a, b)) in zip(base, step).enumerated() {
      let common = try OverloadResolution.commonType(
        [a.type.id, b.type.id], context: "UNION", catalog: session.typeCatalog)
      let sameModifier = a.type.modifier == b.type.modifier || b.type.id == .unknown
      guard common == a.type.id || b.type.id == .unknown else {
        throw .sql(
          .datatypeMismatch,
          "recursive query \"\(name)\" column \(number + 1) has type \(typeName(a.type)) in "
            + "non-recursive term but type \(typeName(SQLType(common))) overall", at: span,
          hint: "Cast the output of the non-recursive term to the correct type.")
      }
      try binder.coercion.checkCollation(ofRecursive: name, number + 1, a.type, b.type)
      if !sameModifier, a.type.modifier != SQLType.noModifier {
        throw .sql(
          .datatypeMismatch,
          "recursive query \"\(name)\" column \(number + 1) has type "
            + "\(TypeNames.display(a.type, session.typeCatalog)) in non-recursive term but type "
            + "\(typeName(SQLType(common))) overall", at: span,
          hint: "Cast the output of the non-recursive term to the correct type.")
      }
    }
  }
}

/// Checks that a recursive query references itself only where that is allowed.
///
/// **Source:** PostgreSQL 15, parse_cte.c (checkWellFormedRecursion).
struct RecursionCheck {
  let name: String
  let span: SyntaxSpan

  private func misplacedReference(_ location: String) -> EngineError {
    .sql(
      .invalidRecursion, "recursive reference to query \"\(name)\" must not appear \(location)",
      at: span)
  }

  func run(_ query: Query, _ operation: SetOperation) throws(EngineError) {
    if Statement.query(Query(operation.left)).mentions(table: name) {
      throw misplacedReference("within its non-recursive term")
    }
    let refused: [(Bool, String)] = [
      (!query.orderBy.isEmpty, "ORDER BY"), (query.offset != nil, "OFFSET"),
      (query.limit?.count != nil, "LIMIT"), (!query.locking.isEmpty, "FOR UPDATE/SHARE"),
    ]
    for (isThere, word) in refused where isThere {
      throw .sql(.featureNotSupported, "\(word) in a recursive query is not implemented", at: span)
    }
    var count = 0
    try check(operation.right, &count)
    if count > 1 { throw misplacedReference("more than once") }
    if let with = query.with {
      for item in with.items where item.statement.mentions(table: name) {
        throw misplacedReference("within a subquery")
      }
    }
  }

  private func check(_ body: QueryBody, _ count: inout Int) throws(EngineError) {
    switch body {
    case .values: break
    case .nested(let query):
      try check(query.body, &count)
    case .setOperation(let operation):
      if operation.kind != .union {
        let word = operation.kind == .intersect ? "INTERSECT" : "EXCEPT"
        let isRight = Statement.query(Query(operation.right)).mentions(table: name)
        let isLeft = Statement.query(Query(operation.left)).mentions(table: name)
        if isRight || isLeft && operation.kind == .intersect {
          throw misplacedReference("within \(word)")
        }
      }
      try check(operation.left, &count)
      try check(operation.right, &count)
    case .select(let core):
      for item in core.from { try check(item, &count, isNullable: false) }
      if core.mentionsInExpressions(name) { throw misplacedReference("within a subquery") }
    }
  }

  private func check(_ item: TableExpression, _ count: inout Int, isNullable: Bool)
    throws(EngineError)
  {
    switch item {
    case .table(let reference):
      guard reference.name.schema == nil, reference.name.name.text == name else { return }
      if isNullable { throw misplacedReference("within an outer join") }
      count += 1
    case .query(let reference):
      if isNullable, Statement.query(reference.query).mentions(table: name) {
        throw misplacedReference("within an outer join")
      }
      if reference.query.with?.items.contains(where: { $0.name.text == name }) == true { return }
      try check(reference.query.body, &count)
    case .function: break
    case .join(let join):
      let nullsRight = join.kind == .left || join.kind == .full
      let nullsLeft = join.kind == .right || join.kind == .full
      try check(join.left, &count, isNullable: isNullable || nullsLeft)
      try check(join.right, &count, isNullable: isNullable || nullsRight)
    }
  }
}

extension SelectCore {
  /// Whether a subquery in one of the expressions references the named table.
  func mentionsInExpressions(_ name: String) -> Bool {
    var core = self
    core.from = []
    return Statement.query(Query(.select(core))).mentions(table: name)
  }
}

extension Statement {
  /// Whether the statement references the named table, unless its own WITH shadows the name.
  func mentions(table name: String) -> Bool {
    var isFound = false
    var mapping = SyntaxMapping()
    mapping.table = { reference in
      if reference.name.schema == nil, reference.name.name.text == name { isFound = true }
      return reference
    }
    let with: WithClause? =
      switch self {
      case .query(let query): query.with
      case .insert(let insert): insert.with
      case .update(let update): update.with
      case .delete(let delete): delete.with
      default: nil
      }
    if with?.items.contains(where: { $0.name.text == name }) == true { return false }
    _ = mapping.map(self)
    return isFound
  }
}

extension Query {
  /// Whether the query's WITH clause defines the name.
  func defines(_ name: String) -> Bool {
    with?.items.contains { $0.name.text == name } == true
  }
}
