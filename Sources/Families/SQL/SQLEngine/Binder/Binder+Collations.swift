import EngineAPI
import SQLSyntax
import UnicodeText

/// COLLATE: what order text has.
///
/// Texts are compared byte by byte, as `C` says. Another collation marks its operand; what compares
/// a marked text compares keys in its place.
extension Binder {
  /// Collations that order by bytes.
  private static let byteOrders: Set<String> = ["C", "POSIX", "default", "ucs_basic", "C.utf8"]

  func bindCollation(_ operand: Expression, _ name: QualifiedName) throws(EngineError)
    -> BoundExpression
  {
    let bound = try decided(try bind(operand))
    return try isByteOrder(name, of: bound.type)
      ? bound : try resolveCall(CollationFunctions.mark, [bound], at: name.span)
  }

  /// A column's own collation, which every use of the column would have to follow, orders by bytes.
  func checkCollation(_ name: QualifiedName?, ofColumn type: SQLType) throws(EngineError) {
    guard let name, try !isByteOrder(name, of: type) else { return }
    throw .unsupported(
      "a column with the collation \"\(name.name.text)\" (COLLATE in a query has its effect)",
      at: name.span)
  }

  /// Whether a collation orders as the bytes do; otherwise it is the root collation.
  private func isByteOrder(_ name: QualifiedName, of type: SQLType) throws(EngineError) -> Bool {
    let text = name.name.text
    guard type.isText || typeInfo(type)?.isDomain == true else {
      throw .sql("42804", "collations are not supported by type \(typeName(type))", at: name.span)
    }
    if Self.byteOrders.contains(text) { return true }
    let parts = text.split(separator: "-")
    guard parts.count > 2, parts.suffix(2) == ["x", "icu"] else {
      throw .sql(
        "42704", "collation \"\(text)\" for encoding \"UTF8\" does not exist", at: name.span)
    }
    guard CollationLocale.hasRootOrder(parts.dropLast(2).joined(separator: "-")) else {
      throw .unsupported("the collation \"\(text)\"", at: name.span)
    }
    return false
  }

  /// What to compare in place of a text that has a collation.
  func collationKey(of expression: BoundExpression, at span: SyntaxSpan) throws(EngineError)
    -> BoundExpression
  {
    expression.isCollated
      ? try resolveCall(CollationFunctions.key, [expression], at: span) : expression
  }

  /// What finds the greatest of several texts compares their bytes.
  func refuseCollation(of arguments: [BoundExpression], in name: String, at span: SyntaxSpan)
    throws(EngineError)
  {
    guard arguments.contains(where: \.isCollated) else { return }
    throw .unsupported("\(name) of texts with a collation", at: span)
  }

  /// `upper` and its kin know more letters under a collation than under `C`.
  func collated(_ bound: BoundExpression, at span: SyntaxSpan) throws(EngineError)
    -> BoundExpression
  {
    guard case .call(let call) = bound, CollationFunctions.counterparts.contains(call.name),
      call.arguments.contains(where: \.isCollated)
    else { return bound }
    return try resolveCall("\(call.name) root", call.arguments, at: span)
  }
}

extension SQLType {
  var isText: Bool { [.text, .varchar, .bpchar, .name, .unknown].contains(id) }
}

extension BoundExpression {
  /// Whether its order is another than that of its bytes.
  var isCollated: Bool {
    guard type.isText else { return false }
    switch self {
    case .call(let call):
      return call.name == CollationFunctions.mark || call.arguments.contains(where: \.isCollated)
    case .constant, .column, .parameter, .subquery: return false
    default: return children.contains(where: \.isCollated)
    }
  }
}
