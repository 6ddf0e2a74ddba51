/// The errors that strict code and class bodies report before they run.
///
/// **Source:** ECMAScript 2024, annex C; the messages follow Node.js 20.
extension Compiler {
  private static let strictReservedWords: Set<String> = [
    "implements", "interface", "let", "package", "private", "protected", "public", "static",
    "yield",
  ]

  /// Checks a name that is declared or assigned.
  func checkBindable(_ name: String, _ range: Range<Int>) throws(ParseError) {
    guard isStrict else { return }
    if name == "eval" || name == "arguments" {
      throw ParseError(message: "Unexpected eval or arguments in strict mode", range: range)
    }
    if Self.strictReservedWords.contains(name) {
      throw ParseError(message: "Unexpected strict mode reserved word", range: range)
    }
  }

  func checkParameters(of syntax: FunctionSyntax) throws(ParseError) {
    if !isStrict, case .plain = syntax.form { return }
    var names: [String] = []
    for parameter in syntax.parameters { parameter.collectNames(into: &names) }
    syntax.rest?.collectNames(into: &names)
    for name in names { try checkBindable(name, syntax.range) }
    guard Set(names).count < names.count else { return }
    throw ParseError(
      message: "Duplicate parameter name not allowed in this context", range: syntax.range)
  }

  func checkNumber(at range: Range<Int>) throws(ParseError) {
    guard isStrict, range.count > 1, text[range.lowerBound] == 0x30,
      (0x30...0x39).contains(text[range.lowerBound + 1])
    else { return }
    throw ParseError(message: "Octal literals are not allowed in strict mode.", range: range)
  }

  /// Checks that an enclosing class declares the name in `base.#name`.
  func checkPrivateName(of expression: Expression) throws(ParseError) {
    guard case .privateMember(_, let name, _) = expression.kind, !privateNames.contains(name) else {
      return
    }
    throw ParseError(
      message: "Private field '\(name)' must be declared in an enclosing class",
      range: expression.range)
  }
}

extension Block {
  /// Whether `"use strict"` is among the strings that start a script or a function's body.
  var hasStrictDirective: Bool {
    for statement in statements {
      guard case .expression(let value) = statement.kind, case .string(let text) = value.kind else {
        break
      }
      if text == "use strict" { return true }
    }
    return false
  }
}
