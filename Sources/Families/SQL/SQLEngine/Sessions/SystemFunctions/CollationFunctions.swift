import Collations

/// Collation functions. Earlier releases implemented COLLATE with the functions named `… root`,
/// which stored constraints, defaults and index expressions may still reference.
enum CollationFunctions {
  private static let mapping = CaseMapping(rules: .root)

  static let functions: [FunctionDefinition] = [
    systemFunction("pg_collation_is_visible(oid) bool", .stable) { a, session, _ in
      session.collations.isVisible(ObjectID(truncatingIfNeeded: a[0].integer)).map(SQLValue.bool)
        ?? .null
    },
    function("collate root(text) text") { a, _ in a[0] },
    function("order root(text) bytea") { a, _ in .text(CollationKey.make(a[0].bytes, .root)) },
    function("lower root(text) text") { a, _ in .text(mapping.lower(a[0].bytes)) },
    function("upper root(text) text") { a, _ in .text(mapping.upper(a[0].bytes)) },
    function("initcap root(text) text") { a, _ in .text(mapping.capitalized(a[0].bytes)) },
  ]
}
