import EngineAPI
import SQLSyntax

/// TABLESAMPLE, as a filter on the table's scan.
///
/// **Source:** PostgreSQL 15, manual, "SELECT".
/// **Differs:** SYSTEM samples individual rows like BERNOULLI, because a page of 1,024 rows would
/// be too coarse. A seed therefore selects different rows than in PostgreSQL.
extension FromBinder {
  func sampled(_ item: FromItem, by sample: TableSample, at span: SyntaxSpan) throws(EngineError)
    -> FromItem
  {
    guard let table = item.source.tables.first,
      let relation = table.relation.flatMap({ session.catalog.relation($0) }),
      [.table, .materializedView].contains(relation.kind),
      let position = table.systemColumns.first(where: { $0.name == "ctid" })
    else {
      throw .sql(
        .featureNotSupported,
        "TABLESAMPLE clause can only be applied to tables and materialized views", at: span
      )
    }
    let method = sample.method.name.text
    guard ["system", "bernoulli"].contains(method) else {
      throw .sql(
        .undefinedObject, "tablesample method \(method) does not exist", at: sample.method.span)
    }
    guard sample.arguments.count == 1 else {
      throw .sql(
        .invalidTablesampleArgument,
        "tablesample method \(method) requires 1 argument, not \(sample.arguments.count)",
        at: sample.method.span)
    }
    var arguments = [try number(sample.arguments[0], as: SQLType(.float4), in: "TABLESAMPLE")]
    if let seed = sample.seed {
      arguments += [try number(seed, as: .float8, in: "REPEATABLE"), position.expression]
    }
    let call = BoundCall(
      name: method, body: .scalar(Self.isSampled), arguments: arguments,
      types: CallTypes(arguments: arguments.map(\.type), result: .bool), isStrict: false,
      volatility: sample.seed == nil ? .volatile : .stable)
    var result = item
    result.plan = .filter(item.plan, .call(call))
    return result
  }

  private func number(_ syntax: Expression, as type: SQLType, in clause: String)
    throws(EngineError) -> BoundExpression
  {
    let bound = try inClause(Clause(name: "functions in FROM")) { () throws(EngineError) in
      try binder.bind(syntax)
    }
    guard let number = try binder.coercion.coerced(bound, to: type, in: .assignment) else {
      let (wanted, given) = (
        session.typeCatalog.displayName(of: type), session.typeCatalog.displayName(of: bound.type)
      )
      throw .sql(
        .datatypeMismatch, "argument of \(clause) must be type \(wanted), not type \(given)",
        at: syntax.span)
    }
    return number
  }

  /// The sampling predicate. Takes the percentage and, with REPEATABLE, the seed and row position.
  private static let isSampled: ScalarBody = { a, context throws(EngineError) in
    guard !a[0].isNull else {
      throw .sql(.invalidTablesampleArgument, "TABLESAMPLE parameter cannot be null")
    }
    guard (0...100).contains(a[0].double) else {
      throw .sql(.invalidTablesampleArgument, "sample percentage must be between 0 and 100")
    }
    let bits: UInt64
    if a.count == 1 {
      bits = context.random.next()
    } else if a[1].isNull {
      throw .sql(.invalidTablesampleRepeat, "TABLESAMPLE REPEATABLE parameter cannot be null")
    } else {
      let position = try TextForm.printed(a[2], as: SQLType(.tid), &context)
      bits = StableHash.hash(position, seed: a[1].double.bitPattern)
    }
    return .bool(Double(bits >> 11) / 0x1p53 * 100 < a[0].double)
  }
}
