import EngineAPI
import SQLSyntax

/// Binding of subqueries in expressions.
extension Binder {
  func bindQueryExpression(_ expression: Expression) throws(EngineError) -> BoundExpression {
    let bound = try bindQuery(in: expression)
    switch bound {
    case .subquery(var subquery):
      subquery.syntax = expression
      inputs.literals?.note(subquery: expression)
      return .subquery(subquery)
    case .not(.subquery(var subquery)):
      subquery.syntax = expression
      inputs.literals?.note(subquery: expression)
      return .not(.subquery(subquery))
    default: return bound
    }
  }

  func value(of subquery: BoundSubquery) -> BoundExpression {
    .subquery(sharedRuleParts?.shared(subquery, self) ?? subquery)
  }

  private func bindQuery(in expression: Expression) throws(EngineError) -> BoundExpression {
    switch expression.kind {
    case .exists(let query):
      let bound = try bindInner(query)
      return value(
        of: BoundSubquery(kind: .exists, plan: PlanBox(bound.plan), columns: [], type: .bool))
    case .subquery(let query):
      let bound = try bindInner(query)
      guard bound.columns.count == 1 else {
        throw .syntax("subquery must return only one column", at: expression.span)
      }
      return value(
        of: BoundSubquery(
          kind: .scalar, plan: PlanBox(bound.plan), columns: bound.columns.map(\.id),
          type: bound.columns[0].type.asColumn))
    case .arrayQuery(let query):
      let bound = try bindInner(query)
      guard bound.columns.count == 1 else {
        throw .syntax("subquery must return only one column", at: expression.span)
      }
      let info = typeInfo(bound.columns[0].type)
      guard let id = info?.isArray == true ? info?.id : info?.arrayID, id != .none else {
        throw .sql(
          .undefinedObject,
          "could not find array type for data type \(typeName(bound.columns[0].type))",
          at: expression.span)
      }
      return value(
        of: BoundSubquery(
          kind: .array, plan: PlanBox(bound.plan), columns: bound.columns.map(\.id),
          type: SQLType(id).collated(bound.columns[0].type.asColumn.collation)))
    case .inQuery(let operand, let query, let negated):
      let test = try bindComparison(operand, OperatorName("=", span: operand.span), query, .any)
      return negated ? .not(test) : test
    case .quantifiedQuery(let operand, let name, let quantifier, let query):
      return try bindComparison(operand, name, query, quantifier == .all ? .all : .any)
    case .quantifiedArray(let operand, let name, let quantifier, let array):
      return try calls.bindQuantifiedArray(operand, name, quantifier == .all, array)
    default: throw .internalError("no query in the expression")
    }
  }

  private func bindInner(_ query: Query) throws(EngineError) -> BoundQuery {
    try queries.bindQuery(query, parent: level)
  }

  private func bindComparison(
    _ operand: Expression, _ name: OperatorName, _ query: Query, _ kind: BoundSubquery.Kind
  ) throws(EngineError) -> BoundExpression {
    let left = try bind(operand)
    let bound = try bindInner(query)
    let rights = bound.columns.map { BoundExpression.column($0.id, $0.type.asColumn) }
    var lefts = [left]
    if case .row(let parts, _, _) = left, operand.isRowConstructor || rights.count > 1 {
      lefts = parts
    }
    guard lefts.count == rights.count else {
      throw .syntax(
        lefts.count < rights.count
          ? "subquery has too many columns" : "subquery has too few columns", at: name.span)
    }
    let test =
      lefts.count == 1
      ? try calls.bindOperator(name, lefts[0], rights[0])
      : try calls.bindRowComparison(name, lefts, rights)
    guard test.type.id == .bool else {
      throw .sql(
        .datatypeMismatch, "operator \(name.symbol) must return type boolean", at: name.span)
    }
    return value(
      of: BoundSubquery(
        kind: kind, plan: PlanBox(bound.plan), columns: bound.columns.map(\.id),
        test: test, type: .bool))
  }

  /// Binds `(a, b) = (SELECT …)`.
  func bindRowSubquery(_ row: Expression, _ name: OperatorName, _ query: Query)
    throws(EngineError) -> BoundExpression
  {
    try bindComparison(row, name, query, .row)
  }

  func bindCurrentOf(_ expression: Expression) throws(EngineError) -> BoundExpression {
    guard case .currentOf(let cursor) = expression.kind else {
      throw .internalError("no cursor in the expression")
    }
    throw .unsupported("WHERE CURRENT OF \(cursor.text)", at: cursor.span)
  }
}
