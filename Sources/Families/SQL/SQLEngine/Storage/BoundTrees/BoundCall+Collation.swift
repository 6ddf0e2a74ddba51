import Collations
import EngineAPI
import RegularExpressions
import SQLSyntax

/// The built-in functions and operators whose result depends on the collation of their arguments.
extension BoundCall {
  private static let comparisons: [String: @Sendable (Int) -> Bool] = [
    "=": { $0 == 0 }, "<>": { $0 != 0 }, "<": { $0 < 0 }, "<=": { $0 <= 0 }, ">": { $0 > 0 },
    ">=": { $0 >= 0 },
  ]

  /// The operations that reject a nondeterministic collation, keyed by their name in errors.
  private static let searches: [String: [String]] = [
    "LIKE": ["~~", "!~~", "like", "notlike"], "ILIKE": ["~~*", "!~~*"],
    "regular expressions": [
      "~", "!~", "~*", "!~*", "regexp_match", "regexp_matches", "regexp_replace", "regexp_like",
      "regexp_count", "regexp_instr", "regexp_substr", "regexp_split_to_array",
      "regexp_split_to_table", "substring",
    ],
    "substring searches": [
      "^@", "starts_with", "strpos", "position", "replace", "split_part", "string_to_array",
      "string_to_table",
    ],
  ]

  /// The functions that compare the elements of arrays for equality.
  private static let arraySearches = ["@>", "<@", "&&", "array_position", "array_positions"]

  var isComparison: Bool { isOperator && Self.comparisons[name] != nil }

  /// The operator that a call applies, also if it names the operator's function; else its name.
  private var operation: String { OperatorFunctions.textOperators[name] ?? name }

  /// Replaces the body with one for the collation in the argument types, if that matters.
  mutating func applyCollation() {
    guard let type = types.arguments.first(where: { $0.collation != nil }),
      let collation = type.collation
    else { return }
    if case .routine = body { return }
    let replacement: Body?
    if let test = Self.comparisons[operation] {
      replacement = comparison(type, collation, test).map(Body.scalar)
    } else if ["lower", "upper", "initcap"].contains(name) {
      replacement = caseConversion(collation).map(Body.scalar)
    } else if type.isText {
      replacement = search(collation)
    } else {
      replacement = arraySearch(type, collation).map(Body.scalar)
    }
    guard let replacement else { return }
    body = replacement
    vectorBody = nil
  }

  private func comparison(
    _ type: SQLType, _ collation: Collation, _ test: @escaping @Sendable (Int) -> Bool
  ) -> ScalarBody? {
    if collation.isConflict { return Self.indeterminate("string comparison") }
    let order = ["=", "<>"].contains(operation) ? type.comparedAs.forEquality : type.comparedAs
    guard order.isCollated else { return nil }
    return { values, _ in .bool(test(ValueOrder.compare(values[0], values[1], as: order))) }
  }

  private func caseConversion(_ collation: Collation) -> ScalarBody? {
    if collation.isConflict { return Self.indeterminate("\(name)() function") }
    guard collation.rules.contains(.unicodeCase) else { return nil }
    let mapping = CaseMapping(rules: collation.rules)
    return { [name] values, _ in
      switch name {
      case "lower": .text(mapping.lower(values[0].bytes))
      case "upper": .text(mapping.upper(values[0].bytes))
      default: .text(mapping.capitalized(values[0].bytes))
      }
    }
  }

  private func search(_ collation: Collation) -> Body? {
    guard let kind = Self.searches.first(where: { $0.value.contains(operation) })?.key,
      name != "substring" || types.arguments.allSatisfy(\.isText)
    else { return nil }
    if collation.isConflict, kind != "LIKE" {
      let purposes = ["ILIKE": kind, "regular expressions": "regular expression"]
      return failing(.indeterminateCollation(for: purposes[kind] ?? "string comparison"))
    }
    guard collation.rules.isDeterministic else {
      return failing(
        .sql(.featureNotSupported, "nondeterministic collations are not supported for \(kind)"))
    }
    guard collation.rules.contains(.unicodeCase) else { return nil }
    if kind == "regular expressions" { return withUnicodeClasses }
    guard kind == "ILIKE" else { return nil }
    let mapping = CaseMapping(rules: collation.rules)
    return .scalar { [isNegated = operation == "!~~*"] values, context throws(EngineError) in
      let (text, pattern) = (mapping.lower(values[0].bytes), mapping.lower(values[1].bytes))
      return .bool(try LikePattern.matches(text, pattern, budget: context.budget) != isNegated)
    }
  }

  /// PostgreSQL reports these errors when it evaluates the call, not when it binds it.
  private func failing(_ error: EngineError) -> Body {
    returnsSet
      ? .set { _, _, _ throws(EngineError) in throw error }
      : .scalar { _, _ throws(EngineError) in throw error }
  }

  /// The body, with regular expression classes extended to non-ASCII letters.
  private var withUnicodeClasses: Body {
    if case .set(let run) = body {
      return .set { values, types, context throws(EngineError) in
        context.regularExpressions.isUnicode = true
        defer { context.regularExpressions.isUnicode = false }
        return try run(values, types, &context)
      }
    }
    return .scalar { [run = scalarBody] values, context throws(EngineError) in
      context.regularExpressions.isUnicode = true
      defer { context.regularExpressions.isUnicode = false }
      return try run(values, &context)
    }
  }

  private var scalarBody: ScalarBody {
    switch body {
    case .scalar(let run), .reentrant(let run): run
    case .typed(let run):
      { [types] values, context throws(EngineError) in try run(values, types, &context) }
    case .set, .routine: { _, _ throws(EngineError) in throw .internalError("no scalar body") }
    }
  }

  /// Runs the ordinary body on the sort keys of the strings.
  private func arraySearch(_ type: SQLType, _ collation: Collation) -> ScalarBody? {
    guard !collation.rules.isDeterministic, Self.arraySearches.contains(name) else { return nil }
    let order = type.comparedAs
    @Sendable func keyed(_ value: SQLValue) -> SQLValue {
      switch value {
      case .text(let text): return .text(order.sortKey(of: text))
      case .array(var array):
        array.elements = array.elements.map(keyed)
        return .array(array)
      default: return value
      }
    }
    return { [run = scalarBody] values, context throws(EngineError) in
      try run(values.map(keyed), &context)
    }
  }

  private static func indeterminate(_ purpose: String) -> ScalarBody {
    { _, _ throws(EngineError) in throw .indeterminateCollation(for: purpose) }
  }
}

extension EngineError {
  static let collationHint = "Use the COLLATE clause to set the collation explicitly."

  static func indeterminateCollation(for purpose: String) -> EngineError {
    .sql(
      .indeterminateCollation, "could not determine which collation to use for \(purpose)",
      hint: collationHint)
  }
}
