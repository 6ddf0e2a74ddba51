import EngineAPI

/// Syntax that Neo4j 5 refuses. The parser recognizes it, so that the error names its replacement.
///
/// **Source:** Neo4j, *Cypher Manual 5*, "Additions, deprecations, removals, and compatibility".
enum RemovedSyntax: String {
  case propertyExists = """
    The property existence syntax `... exists(variable.property)` is no longer supported. \
    Please use `variable.property IS NOT NULL` instead.
    """
  case patternSize = """
    A pattern expression should only be used in order to test the existence of a pattern. \
    It can no longer be used inside the function size(), an alternative is to replace size() with \
    COUNT {}.
    """
  case distance = "'distance' has been replaced by 'point.distance'"
  case notEqual = """
    Unknown operation '!=' (you probably meant to use '<>', which is the operator for inequality \
    testing)
    """
  case octal =
    "The octal integer literal syntax `0…` is no longer supported, please use `0o…` instead"
  case hexadecimal =
    "The hex integer literal syntax `0X…` is no longer supported, please use `0x…` instead"
  case typeSeparator = """
    The semantics of using colon in the separation of alternative relationship types in \
    conjunction with the use of variable binding, inlined property predicates, or variable length \
    is no longer supported. Please separate the relationships types using `:A|B` instead.
    """
  case shortestMinimum = "shortestPath(...) does not support a minimal length different from 0 or 1"
  case shortestProperties =
    "shortestPath(...) contains properties. This is currently not supported."
  case periodicCommit = """
    The PERIODIC COMMIT query hint is no longer supported. Please use CALL { ... } IN TRANSACTIONS \
    instead.
    """
  case btree = "Invalid index type b-tree, use range, point or text index instead."
  case createIndexOn = "Invalid create index syntax, use `CREATE INDEX FOR ...` instead."
  case dropIndexOn = """
    Indexes cannot be dropped by schema, please drop by name instead: DROP INDEX index_name. \
    The index name can be found using SHOW INDEXES.
    """
  case dropConstraintOn = """
    Constraints cannot be dropped by schema, please drop by name instead: DROP CONSTRAINT \
    constraint_name. The constraint name can be found using SHOW CONSTRAINTS.
    """
  case assertion = """
    Invalid constraint syntax, ON and ASSERT should not be used. Replace ON with FOR and ASSERT \
    with REQUIRE.
    """

  func error(at span: CypherSpan) -> EngineError { .syntax(rawValue, at: span) }
}

extension CypherParser {
  /// Defers the error, because the parser tries several readings of an expression.
  mutating func note(_ syntax: RemovedSyntax, at span: CypherSpan) {
    removedSyntax = removedSyntax ?? syntax.error(at: span)
  }

  /// Notes the operators and literals that Neo4j 5 refuses wherever they occur.
  mutating func noteRemovedTokens() {
    for token in tokens where token.end - token.start > 1 {
      let (first, second) = (text[token.start], text[token.start + 1])
      if first == UInt8(ascii: "!"), second == UInt8(ascii: "=") { note(.notEqual, at: token.span) }
      guard first == UInt8(ascii: "0"), token.kind == .integer else { continue }
      if ASCII.isDigit(second) { note(.octal, at: token.span) }
      if second == UInt8(ascii: "X") { note(.hexadecimal, at: token.span) }
    }
  }

  mutating func noteRemovedCall(of name: String, _ arguments: [Expression]) {
    guard let first = arguments.first else { return }
    switch (name.lowercased(), first.kind) {
    case ("size", .pattern): note(.patternSize, at: first.span)
    case ("exists", .pattern): break
    case ("exists", _): note(.propertyExists, at: first.span)
    case ("distance", _): note(.distance, at: first.span)
    default: break
    }
  }
}
