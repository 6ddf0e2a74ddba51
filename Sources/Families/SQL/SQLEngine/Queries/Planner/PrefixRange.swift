import Collations
import EngineAPI

/// A pattern condition on an index key, whose fixed prefix limits the scan to a range. The pattern
/// is still tested on each row.
struct PrefixRange {
  /// The position of the condition among the scan's conditions.
  let position: Int
  /// Nil if the pattern is not known until the scan starts.
  let known: PatternPrefix?
  /// The inclusive and the exclusive bound, computed from the pattern when the scan starts.
  let lower: BoundExpression
  let upper: BoundExpression
  private let subject: BoundExpression
  private let usesPatternOperators: Bool

  /// Matches `key LIKE pattern` and similar conditions. Returns nil if the key is not in byte
  /// order, or if the pattern is known and has no prefix.
  init?(
    _ condition: BoundExpression, at position: Int, _ key: IndexDefinition.Key,
    _ table: ScannedTable
  ) {
    let searched = key.searchedType(table.session).collated(key.storedType.collation)
    guard let (subject, pattern, syntax) = condition.patternMatch, table.isKey(subject, key),
      [.text, .varchar, .bpchar, .name].contains(searched.comparedAs),
      table.isKnownAtStart(pattern)
    else { return nil }
    let isPadded = key.bound.type.id.base == .bpchar
    switch table.session.plainPlanner().knownValue(pattern) {
    case .text(let text)?: known = PatternPrefix(text, syntax, isPadded: isPadded)
    case nil: known = nil
    default: return nil
    }
    guard known?.text.isEmpty != true else { return nil }
    self.position = position
    self.subject = subject
    usesPatternOperators = key.hasPatternClass
    lower = Self.call("pattern_prefix", [pattern], .text) { values, _ in
      .text(PatternPrefix(values[0].bytes, syntax, isPadded: isPadded).text)
    }
    upper = Self.call("pattern_prefix_end", [pattern], .text) { values, _ in
      // No UTF-8 text starts with this byte.
      .text(PatternPrefix(values[0].bytes, syntax, isPadded: isPadded).upperBound ?? [0xFF])
    }
  }

  /// The range as EXPLAIN shows it in `Index Cond`.
  var conditions: [BoundExpression] {
    guard let known else { return [comparison(">=", lower), comparison("<", upper)] }
    let start = BoundExpression.constant(.text(known.text), .text)
    if known.isExact { return [comparison("=", start)] }
    let end = known.upperBound.map { [comparison("<", .constant(.text($0), .text))] }
    return [comparison(">=", start)] + (end ?? [])
  }

  /// The fraction of rows in the range.
  func selectivity(_ planner: Planner) -> Double { planner.selectivity(of: known, in: subject) }

  private func comparison(_ symbol: String, _ value: BoundExpression) -> BoundExpression {
    let name = usesPatternOperators && symbol != "=" ? "~\(symbol)~" : symbol
    return Self.call(name, [subject, value], .bool, isOperator: true) { values, _ in
      let order = ValueOrder.compareBytes(values[0].bytes, values[1].bytes)
      return .bool(symbol == "=" ? order == 0 : (order < 0) == (symbol == "<"))
    }
  }

  private static func call(
    _ name: String, _ arguments: [BoundExpression], _ result: SQLType, isOperator: Bool = false,
    _ body: @escaping ScalarBody
  ) -> BoundExpression {
    .call(
      BoundCall(
        name: name, body: .scalar(body), arguments: arguments,
        types: CallTypes(arguments: arguments.map(\.type), result: result), isStrict: true,
        volatility: .immutable, isOperator: isOperator))
  }
}

extension BoundExpression {
  /// Matches a built-in test of text against a pattern. It excludes citext, which ignores case, and
  /// collations under which the test fails.
  var patternMatch:
    (subject: BoundExpression, pattern: BoundExpression, syntax: PatternPrefix.Syntax)?
  {
    guard case .call(let call) = self, call.routineID == nil, call.arguments.count == 2,
      let syntax = PatternPrefix.Syntax(call.name),
      [.text, .varchar, .bpchar, .name].contains(call.arguments[0].type.id),
      call.types.collation.map({ $0.rules.isDeterministic && !$0.isConflict }) ?? true
    else { return nil }
    return (call.arguments[0], call.arguments[1], syntax)
  }
}

extension IndexDefinition.Key {
  /// The type of the values that the key can be searched for: its own, or a domain's base type.
  func searchedType(_ session: any PlanningContext) -> SQLType {
    session.typeCatalog.baseType(of: bound.type).collated(bound.type.collation)
  }
}
