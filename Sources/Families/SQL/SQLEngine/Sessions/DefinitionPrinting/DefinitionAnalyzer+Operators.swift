import EngineAPI
import SQLSyntax

/// Operators, tests and subqueries.
extension DefinitionAnalyzer {
  /// An operator and its operands, coerced to its argument types.
  struct ResolvedOperator {
    /// The symbol, or `OPERATOR(schema.symbol)` if the search path does not find it.
    var name: String
    var left: TypedExpression
    var right: TypedExpression
    var result: SQLType
  }

  func operation(_ expression: Expression) throws(EngineError) -> TypedExpression {
    switch expression.kind {
    case .unary(let name, let value): return try prefix(name.symbol, try analyze(value))
    case .binary(let name, let left, let right): return try binary(name.symbol, left, right)
    case .and(let parts): return logical(try conditions(parts), isAnd: true)
    case .or(let parts): return logical(try conditions(parts), isAnd: false)
    case .not(let value): return negated(try condition(value))
    case .test(let value, let kind, let isNegated): return try test(value, kind, isNegated)
    case .distinctFrom(let a, let b, let isNegated): return try distinct(a, b, isNegated)
    case .between(let syntax): return try between(syntax)
    case .inList(let value, let list, let isNegated): return try inList(value, list, isNegated)
    case .nullIf(let a, let b):
      let found = try resolve("=", try analyze(a), try analyze(b))
      return TypedExpression(
        found.left.type, .callLike, "NULLIF(\(found.left.layout), \(found.right.layout))")
    case .quantifiedArray(let value, let name, let quantifier, let array):
      return try quantified(try analyze(value), name.symbol, quantifier, try analyze(array))
    default: return try subquery(expression)
    }
  }

  private func overload(_ symbol: String, _ left: TypeID?, _ right: TypeID) throws(EngineError)
    -> (name: String, arguments: [TypeID], result: SQLType)
  {
    let found = try OverloadResolution.binaryOperator(
      symbol, left: left, right: right, catalog: session.access,
      among: session.installedExtensions.bundledOperators(named: symbol))
    let definition = found.definition
    let owner =
      ExtensionLibrary.operators(named: symbol).first {
        $0.definition.left == definition.left && $0.definition.right == definition.right
      }?.owner ?? ExtensionLibrary.owner(of: definition.left)
    let name = session.installedExtensions.displayName(symbol, ofMemberOf: owner)
    return (
      name == symbol ? symbol : "OPERATOR(\(name))", found.argumentTypes,
      SQLType(found.resultType)
    )
  }

  func resolve(_ symbol: String, _ left: TypedExpression, _ right: TypedExpression)
    throws(EngineError) -> ResolvedOperator
  {
    let found = try overload(symbol, left.type.id, right.type.id)
    return ResolvedOperator(
      name: found.name, left: coerced(left, to: found.arguments[0]),
      right: coerced(right, to: found.arguments[1]), result: found.result)
  }

  private func prefix(_ symbol: String, _ value: TypedExpression) throws(EngineError)
    -> TypedExpression
  {
    let found = try overload(symbol, nil, value.type.id)
    let argument = operand(coerced(value, to: found.arguments[0]))
    return TypedExpression(found.result, .operation(nil), enclosed("\(found.name) \(argument)"))
  }

  private func binary(_ symbol: String, _ left: Expression, _ right: Expression)
    throws(EngineError) -> TypedExpression
  {
    if case .row = left.kind, case .subquery(let query) = right.kind {
      return try comparison(left, symbol, nil, query)
    }
    return try binary(symbol, try analyze(left), try analyze(right))
  }

  private func binary(_ symbol: String, _ left: TypedExpression, _ right: TypedExpression)
    throws(EngineError) -> TypedExpression
  {
    guard let lefts = left.rowParts, let rights = right.rowParts else {
      return applied(try resolve(symbol, left, right))
    }
    var pairs: [ResolvedOperator] = []
    for (a, b) in zip(lefts, rights) { pairs.append(try resolve(symbol, a, b)) }
    if symbol == "=" || symbol == "<>" || pairs.count == 1 {
      return logical(pairs.map(applied), isAnd: symbol == "=")
    }
    let sides = [row(pairs.map(\.left)).layout, row(pairs.map(\.right)).layout]
    return TypedExpression(.bool, .other, "(\(sides[0]) \(symbol) \(sides[1]))")
  }

  private func applied(_ found: ResolvedOperator) -> TypedExpression {
    let left = operand(found.left, of: .operation(found.name, isLeft: true))
    let right = operand(found.right, of: .operation(found.name, isLeft: false))
    return TypedExpression(
      found.result, .operation(found.name), enclosed("\(left) \(found.name) \(right)"))
  }

  // MARK: - Boolean operators and tests

  private func conditions(_ parts: [Expression]) throws(EngineError) -> [TypedExpression] {
    try analyze(parts).map { coerced($0, to: .bool) }
  }

  private func logical(_ parts: [TypedExpression], isAnd: Bool) -> TypedExpression {
    if parts.count == 1 { return parts[0] }
    let operands = parts.map { bareOperand($0, of: isAnd ? .and : .or) }
    return TypedExpression(
      .bool, isAnd ? .conjunction : .disjunction,
      enclosed(Layout(joining: operands, separator: isAnd ? " AND " : " OR ")))
  }

  private func negated(_ value: TypedExpression, if isNegated: Bool = true) -> TypedExpression {
    guard isNegated else { return value }
    return TypedExpression(.bool, .conjunction, enclosed("NOT \(bareOperand(value, of: .not))"))
  }

  private func test(_ syntax: Expression, _ kind: Expression.Test, _ isNegated: Bool)
    throws(EngineError) -> TypedExpression
  {
    let value = try analyze(syntax)
    let verb = isNegated ? "IS NOT" : "IS"
    switch kind {
    case .null: return TypedExpression(.bool, .test, enclosed("\(operand(value)) \(verb) NULL"))
    case .normalized(let form):
      let text = bareOperand(coerced(value, to: .text))
      let words = form.map { "\($0) NORMALIZED" } ?? "NORMALIZED"
      return negated(TypedExpression(.bool, .call, "(\(text) IS \(words))"), if: isNegated)
    default:
      let word = kind == .isTrue ? "TRUE" : kind == .isFalse ? "FALSE" : "UNKNOWN"
      let truth = bareOperand(coerced(value, to: .bool))
      return TypedExpression(.bool, .test, enclosed("\(truth) \(verb) \(word)"))
    }
  }

  private func distinct(_ a: Expression, _ b: Expression, _ isNegated: Bool) throws(EngineError)
    -> TypedExpression
  {
    if case .literal(.null) = b.kind { return try test(a, .null, !isNegated) }
    if case .literal(.null) = a.kind { return try test(b, .null, !isNegated) }
    let (left, right) = (try analyze(a), try analyze(b))
    var pairs = [(left, right)]
    if let lefts = left.rowParts, let rights = right.rowParts { pairs = Array(zip(lefts, rights)) }
    var result: [TypedExpression] = []
    for (x, y) in pairs {
      let found = try resolve("=", x, y)
      let layout = enclosed("\(operand(found.left)) IS DISTINCT FROM \(operand(found.right))")
      result = [logical(result + [TypedExpression(.bool, .test, layout)], isAnd: false)]
    }
    return negated(logical(result, isAnd: false), if: isNegated)
  }

  private func between(_ syntax: Expression.Between) throws(EngineError) -> TypedExpression {
    let isNegated = syntax.isNegated
    if isForStorage {
      let lower = try resolve(">=", try analyze(syntax.operand), try analyze(syntax.low))
      let upper = try resolve("<=", try analyze(syntax.operand), try analyze(syntax.high))
      let words = (isNegated ? "NOT " : "") + (syntax.isSymmetric ? "BETWEEN SYMMETRIC" : "BETWEEN")
      return TypedExpression(
        .bool, .other,
        "(\(lower.left.layout) \(words) \(lower.right.layout) AND \(upper.right.layout))")
    }
    func range(_ low: Expression, _ high: Expression) throws(EngineError) -> TypedExpression {
      let above = try binary(isNegated ? "<" : ">=", syntax.operand, low)
      let below = try binary(isNegated ? ">" : "<=", syntax.operand, high)
      return logical([above, below], isAnd: !isNegated)
    }
    let forward = try range(syntax.low, syntax.high)
    guard syntax.isSymmetric else { return forward }
    return logical([forward, try range(syntax.high, syntax.low)], isAnd: isNegated)
  }

  /// Two or more items without columns become an array. The others are compared one by one.
  private func inList(_ syntax: Expression, _ list: [Expression], _ isNegated: Bool)
    throws(EngineError) -> TypedExpression
  {
    let symbol = isNegated ? "<>" : "="
    let left = try analyze(syntax)
    var items: [(value: TypedExpression, isFixed: Bool)] = []
    for item in list {
      let before = scope.referenceCount
      let value = try analyze(item)
      items.append((value, scope.referenceCount == before))
    }
    var result: [TypedExpression] = []
    let fixed = items.filter(\.isFixed).map(\.value)
    if fixed.count > 1,
      let id = try? OverloadResolution.commonType(
        ([left] + fixed).map(\.type.id), context: "IN", catalog: session.access),
      id != .record, let type = arrayType(of: SQLType(id)), type.id != id
    {
      let values = fixed.map { coerced($0, to: id) }
      result = [try quantified(left, symbol, isNegated ? .all : .any, array(values, of: type))]
      if isForStorage {
        result[0].layout =
          "(\(left.layout) \(isNegated ? "NOT IN" : "IN") (\(list: values.map(\.layout))))"
      }
      items.removeAll(where: \.isFixed)
    }
    for item in items {
      result = [logical(result + [try binary(symbol, left, item.value)], isAnd: isNegated)]
    }
    return logical(result, isAnd: isNegated)
  }

  private func quantified(
    _ left: TypedExpression, _ symbol: String, _ quantifier: Expression.Quantifier,
    _ list: TypedExpression
  ) throws(EngineError) -> TypedExpression {
    let element = session.access.typeInfo(session.access.baseType(of: list.type).id)?.elementID
    let found = try overload(symbol, left.type.id, element ?? .unknown)
    let array = coerced(list, to: arrayType(of: SQLType(found.arguments[1]))?.id ?? list.type.id)
    var right = operand(array)
    // Without a cast it would be read as a comparison with the rows of the subquery.
    if case .subquery(isScalar: true) = array.form { right += "::\(typeName(array.type))" }
    let value = operand(coerced(left, to: found.arguments[0]))
    let word = quantifier == .all ? "ALL" : "ANY"
    return TypedExpression(.bool, .other, enclosed("\(value) \(found.name) \(word) (\(right))"))
  }

  // MARK: - Subqueries

  private func subquery(_ expression: Expression) throws(EngineError) -> TypedExpression {
    switch expression.kind {
    case .exists(let syntax):
      let inner = try query(syntax, .unnamed)
      return TypedExpression(.bool, .subquery(isScalar: false), "(EXISTS (\(inner.layout)))")
    case .subquery(let syntax):
      let inner = try query(syntax, .unnamed)
      let output = inner.columns.first?.value
      var value = TypedExpression(
        output?.type ?? .text, .subquery(isScalar: true), "(\(inner.layout))")
      value.fields = output?.fields
      return value
    case .arrayQuery(let syntax):
      let inner = try query(syntax, .unnamed)
      let type = arrayType(of: inner.columns.first?.value.type ?? .text) ?? .text
      return TypedExpression(type, .subquery(isScalar: false), "ARRAY(\(inner.layout))")
    case .inQuery(let value, let syntax, let isNegated):
      return negated(try comparison(value, "=", .any, syntax), if: isNegated)
    case .quantifiedQuery(let value, let name, let quantifier, let syntax):
      return try comparison(value, name.symbol, quantifier, syntax)
    default: throw .unsupported("this expression in a definition")
    }
  }

  private func comparison(
    _ syntax: Expression, _ symbol: String, _ quantifier: Expression.Quantifier?, _ rows: Query
  ) throws(EngineError) -> TypedExpression {
    let inner = try query(rows, .unnamed)
    let value = try analyze(syntax)
    var lefts: [Layout] = []
    var name = symbol
    for (part, column) in zip(value.rowParts ?? [value], inner.columns) {
      let found = try overload(symbol, part.type.id, column.value.type.id)
      if lefts.isEmpty { name = found.name }
      lefts.append(coerced(part, to: found.arguments[0]).layout)
    }
    if let quantifier {
      name = quantifier == .all ? name + " ALL" : name == "=" ? "IN" : name + " ANY"
    }
    let left = lefts.count == 1 ? lefts[0] : "(\(list: lefts))"
    return TypedExpression(.bool, .subquery(isScalar: false), "(\(left) \(name) (\(inner.layout)))")
  }
}

extension TypedExpression {
  /// The fields of a row constructor; nil for any other expression.
  fileprivate var rowParts: [TypedExpression]? {
    if case .row(let parts) = form { parts } else { nil }
  }
}
