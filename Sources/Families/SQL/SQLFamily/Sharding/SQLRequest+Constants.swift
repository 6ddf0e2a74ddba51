import EngineAPI
import SQLSyntax
import Topologies

/// Handles subqueries that span shards: the router runs them first and substitutes their results as
/// constants.
extension SQLRequest {
  /// A copy of this request with a different statement.
  private func request(_ text: String) -> SQLRequest {
    var request = self
    request.statement = statement.replacingText(with: Array((text + ";").utf8))
    return request
  }

  /// Runs a query whose rows the router reads.
  func result(of query: Query) throws(EngineError) -> Outcome {
    var request = request(Deparser.text(query))
    request.formats = nil
    return try request.run(query)
  }

  /// Runs a query and returns its rows as constants.
  /// - Parameter columns: the target columns; nil for an unknown one.
  func values(of query: Query, for columns: [SQLTables.Column?]) throws(EngineError)
    -> [[Expression]]
  {
    guard case .rows(let source) = try result(of: query) else { return [] }
    // Keep the source type if it differs from the target's, so that an assignment cast converts the
    // value instead of the input function.
    var casts: [TypeName?] = []
    for (index, column) in source.columns.enumerated() {
      let isRead =
        column.type == "text" || index < columns.count && columns[index]?.type == column.type
      casts.append(isRead ? nil : try SQLParser.parseTypeName(column.type))
    }
    return try source.cellTexts().map { row in
      zip(row, casts).map { text, type in
        let literal = Expression(.literal(text.map { .string($0) } ?? .null))
        return type.map { Expression(.cast(literal, $0)) } ?? literal
      }
    }
  }

  /// Evaluates an uncorrelated expression to a constant.
  func constant(for expression: Expression, in column: SQLTables.Column? = nil)
    throws(EngineError) -> Expression
  {
    var core = SelectCore()
    core.items = [SelectItem(expression)]
    let found = try values(of: Query(.select(core)), for: [column])
    return found.first?.first ?? Expression(.literal(.null))
  }

  /// Runs a statement after replacing its cross-shard subqueries with constants.
  /// - Parameter refusal: the error to throw if a subquery is correlated.
  func runWithConstants(_ parsed: Statement, or refusal: EngineError) throws(EngineError)
    -> Outcome
  {
    var failure: EngineError?
    var mapping = SyntaxMapping()
    mapping.expression = { expression in
      guard failure == nil, SQLReferences([expression], in: tables).needsShards else { return nil }
      do throws(EngineError) { return try evaluatedSubquery(expression) } catch {
        failure = error
        return nil
      }
    }
    let settled = mapping.map(parsed)
    if let failure {
      // A correlated subquery fails on its own, because the outer columns are missing.
      throw [.reference, .syntax].contains(failure.category) ? refusal : failure
    }
    guard settled != parsed, let text = Deparser.text(settled) else { throw refusal }
    return try request(text).run(settled)
  }

  /// - Returns: nil if the expression is not a subquery.
  private func evaluatedSubquery(_ expression: Expression) throws(EngineError) -> Expression? {
    switch expression.kind {
    case .subquery, .exists, .arrayQuery: return try constant(for: expression)
    case .inQuery(let operand, let query, let isNegated):
      let list = try values(of: query, for: []).map { row in
        row.count == 1 ? row[0] : Expression(.row(row, isExplicit: false))
      }
      if list.isEmpty { return Expression(.literal(.boolean(isNegated))) }
      return Expression(.inList(operand, list, isNegated: isNegated))
    default: return nil
    }
  }
}
