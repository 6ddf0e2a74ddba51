import Collations
import EngineAPI
import SQLSyntax

/// Binds the key expressions of a table's indexes and partitions.
struct IndexKeyBinder {
  let session: any BindingContext
  let relation: Relation

  /// Binds a key of an index or of a partitioned table, with its COLLATE clause.
  func bindKey(_ element: IndexElement, _ clause: Clause = .index) throws(EngineError)
    -> BoundExpression
  {
    let plain = try session.binder(over: relation, clause).bind(element.expression)
    let bound = try Binder(session: session).coercion.collate(plain, element.collation)
    if bound.type.collation?.isConflict == true {
      throw .indeterminateCollation(for: String(clause.name.dropLast()))
    }
    if let name = element.operatorClass?.name.text, name.hasSuffix("_pattern_ops"),
      bound.type.collation?.rules.isDeterministic == false
    {
      throw .sql(
        .featureNotSupported,
        "nondeterministic collations are not supported for operator class \"\(name)\"")
    }
    return bound
  }

  /// A stored key in the form in which its expression is bound now, without its own COLLATE clause.
  func comparable(_ key: IndexDefinition.Key) -> BoundExpression {
    guard IndexKeyBinder.usesLegacyCollation(in: key.bound), let syntax = key.syntax,
      let bound = try? session.binder(over: relation, .index).bind(syntax)
    else { return key.bound.withoutCollation }
    return bound.withoutCollation
  }

  /// Whether an expression was bound by a release that used the functions named `… root`.
  static func usesLegacyCollation(in expression: BoundExpression) -> Bool {
    if case .call(let call) = expression, call.name.hasSuffix(" root") { return true }
    return expression.children.contains(where: usesLegacyCollation)
  }
}
