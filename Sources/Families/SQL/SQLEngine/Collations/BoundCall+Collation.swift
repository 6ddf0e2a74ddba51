import EngineAPI

/// The built-in functions and operators whose result depends on the collation of their arguments.
extension BoundCall {
  private static let comparisons: [String: @Sendable (Int) -> Bool] = [
    "=": { $0 == 0 }, "<>": { $0 != 0 }, "<": { $0 < 0 }, "<=": { $0 <= 0 }, ">": { $0 > 0 },
    ">=": { $0 >= 0 },
  ]

  /// The operations that reject a nondeterministic collation, by the name that errors give them.
  private static let searches: [String: [String]] = [
    "LIKE": ["~~", "!~~", "like", "notlike"], "ILIKE": ["~~*", "!~~*"],
    "regular expressions": [
      "~", "!~", "~*", "!~*", "regexp_match", "regexp_matches", "regexp_replace", "regexp_like",
      "regexp_count", "regexp_instr", "regexp_substr", "regexp_split_to_array",
    ],
    "substring searches": [
      "^@", "starts_with", "strpos", "position", "replace", "split_part", "string_to_array",
    ],
  ]

  /// The functions that compare the elements of arrays for equality.
  private static let arraySearches = ["@>", "<@", "&&", "array_position", "array_positions"]

  var isComparison: Bool { isOperator && Self.comparisons[name] != nil }

  /// Replaces the body with one for the collation in the argument types, if that matters.
  mutating func applyCollation() {
    guard let type = types.arguments.first(where: { $0.collation != nil }),
      let collation = type.collation, type.id != .citext, !returnsSet
    else { return }
    if case .routine = body { return }
    let replacement: ScalarBody?
    if isOperator, let test = Self.comparisons[name] {
      replacement = comparison(type, collation, test)
    } else if ["lower", "upper", "initcap"].contains(name) {
      replacement = caseConversion(collation)
    } else if type.isText {
      replacement = search(collation)
    } else {
      replacement = arraySearch(type, collation)
    }
    guard let replacement else { return }
    body = .scalar(replacement)
    vectorBody = nil
  }

  private func comparison(
    _ type: SQLType, _ collation: Collation, _ test: @escaping @Sendable (Int) -> Bool
  ) -> ScalarBody? {
    if collation.isConflict { return Self.indeterminate("string comparison") }
    let order = name == "=" || name == "<>" ? type.comparedAs.forEquality : type.comparedAs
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

  private func search(_ collation: Collation) -> ScalarBody? {
    guard let kind = Self.searches.first(where: { $0.value.contains(name) })?.key else {
      return nil
    }
    if collation.isConflict, kind != "LIKE" {
      return Self.indeterminate(
        ["ILIKE": kind, "regular expressions": "regular expression"][kind] ?? "string comparison")
    }
    guard collation.rules.isDeterministic else {
      return { _, _ throws(EngineError) in
        throw .sql("0A000", "nondeterministic collations are not supported for \(kind)")
      }
    }
    guard kind == "ILIKE", collation.rules.contains(.unicodeCase) else { return nil }
    let mapping = CaseMapping(rules: collation.rules)
    return { [isNegated = name == "!~~*"] values, context throws(EngineError) in
      let (text, pattern) = (mapping.lower(values[0].bytes), mapping.lower(values[1].bytes))
      return .bool(try LikePattern.matches(text, pattern, budget: context.budget) != isNegated)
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
    return { [body, types] values, context throws(EngineError) in
      switch body {
      case .scalar(let run), .asking(let run): try run(values.map(keyed), &context)
      case .typed(let run): try run(values.map(keyed), types, &context)
      case .set, .routine: .null
      }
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
      "42P22", "could not determine which collation to use for \(purpose)", hint: collationHint)
  }
}
