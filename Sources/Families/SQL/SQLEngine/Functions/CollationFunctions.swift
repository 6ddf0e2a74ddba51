import Collations

/// Collation functions. Earlier releases implemented COLLATE with the functions named `… root`,
/// which stored constraints, defaults and index expressions may still reference.
enum CollationFunctions {
  private static let mapping = CaseMapping(rules: .root)

  /// Whether an expression was bound by a release that used the functions named `… root`.
  static func areLegacy(in expression: BoundExpression) -> Bool {
    if case .call(let call) = expression, call.name.hasSuffix(" root") { return true }
    return expression.children.contains(where: areLegacy)
  }

  static let functions: [FunctionDefinition] = [
    function("pg_collation_is_visible(oid) bool", .stable) { a, context in
      let collations = (context.catalog as? SessionAccess)?.session.collations
      return collations?.isVisible(ObjectID(truncatingIfNeeded: a[0].integer)).map(SQLValue.bool)
        ?? .null
    },
    function("collate root(text) text") { a, _ in a[0] },
    function("order root(text) bytea") { a, _ in .text(CollationKey.make(a[0].bytes, .root)) },
    function("lower root(text) text") { a, _ in .text(mapping.lower(a[0].bytes)) },
    function("upper root(text) text") { a, _ in .text(mapping.upper(a[0].bytes)) },
    function("initcap root(text) text") { a, _ in .text(mapping.capitalized(a[0].bytes)) },
  ]
}
