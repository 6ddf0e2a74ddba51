/// Splits a script into identifiers, numbers, strings and symbols.
struct ScriptScanner {
  private static let symbols = [
    ">>>=", ">>>", "<<=", ">>=", "===", "==~", "=~", "!==", "&&", "||", "==", "!=", "<=", ">=",
    "+=",
    "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<", ">>", "++", "--", "?:", "?.", "->", "::",
  ]

  private let source: String
  private let text: [Unicode.Scalar]
  private var position = 0
  /// A slash begins a pattern unless it follows an operand.
  private var expectsPattern = true
  /// The first escape sequence that Painless does not have.
  private(set) var invalidEscape: String?

  init(_ source: String) {
    self.source = source
    text = Array(source.unicodeScalars)
  }

  /// - Returns: nil at the end of the source.
  mutating func next() throws(SearchError) -> ScriptParser.Token? {
    Self.skipBlanks(in: text, at: &position)
    guard position < text.count else { return nil }
    let first = text[position]
    if expectsPattern, first == "/" { return try pattern() }
    expectsPattern = false
    if first == "'" || first == "\"" { return .text(try quoted(first)) }
    if Self.isDigit(first) { return .number(number()) }
    if Self.isLetter(first) {
      let name = take { Self.isLetter($0) || Self.isDigit($0) }
      expectsPattern = name == "return"
      return .name(name)
    }
    let sign =
      Self.symbols.first { text[position...].starts(with: $0.unicodeScalars) } ?? String(first)
    position += sign.unicodeScalars.count
    expectsPattern = ![")", "]", "++", "--"].contains(sign)
    return .symbol(sign)
  }

  /// `/pattern/flags`
  private mutating func pattern() throws(SearchError) -> ScriptParser.Token {
    expectsPattern = false
    var end = position + 1
    while end < text.count, text[end] != "/" { end += text[end] == "\\" ? 2 : 1 }
    guard text[position] == "/", end < text.count else {
      throw ScriptParser.compileError(source, "expected a pattern such as /a+/")
    }
    let pattern = String(String.UnicodeScalarView(text[(position + 1)..<end]))
    position = end + 1
    return .pattern(pattern, flags: take { "ilmsUux".unicodeScalars.contains($0) })
  }

  private static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
    scalar.properties.isAlphabetic || scalar == "_" || scalar == "$"
  }

  private static func isDigit(_ scalar: Unicode.Scalar) -> Bool {
    scalar.properties.numericType != nil
  }

  private mutating func take(while isWanted: (Unicode.Scalar) -> Bool) -> String {
    var result = ""
    while position < text.count, isWanted(text[position]) {
      result.unicodeScalars.append(text[position])
      position += 1
    }
    return result
  }

  /// Skips whitespace and comments, whose syntax is the same in scripts and ES|QL.
  static func skipBlanks(in text: [Unicode.Scalar], at position: inout Int) {
    while position < text.count {
      if text[position].properties.isWhitespace {
        position += 1
      } else if text[position...].starts(with: "//".unicodeScalars) {
        while position < text.count, text[position] != "\n" { position += 1 }
      } else if text[position...].starts(with: "/*".unicodeScalars) {
        while position < text.count, !text[position...].starts(with: "*/".unicodeScalars) {
          position += 1
        }
        position = min(position + 2, text.count)
      } else {
        return
      }
    }
  }

  private mutating func quoted(_ mark: Unicode.Scalar) throws(SearchError) -> String {
    var value = ""
    position += 1
    while position < text.count, text[position] != mark {
      if text[position] == "\\", position + 1 < text.count {
        position += 1
        if invalidEscape == nil, text[position] != mark, text[position] != "\\" {
          invalidEscape = "\\" + String(text[position])
        }
        value.unicodeScalars.append(text[position] == "n" ? "\n" : text[position])
      } else {
        value.unicodeScalars.append(text[position])
      }
      position += 1
    }
    guard position < text.count else {
      throw ScriptParser.compileError(source, "unterminated string")
    }
    position += 1
    return value
  }

  private mutating func number() -> String {
    var digits = take(while: Self.isDigit)
    if digits == "0", position < text.count, text[position] == "x" || text[position] == "X" {
      position += 1
      digits = String(
        Int64(bitPattern: UInt64(take { $0.properties.isASCIIHexDigit }, radix: 16) ?? 0))
    }
    if position + 1 < text.count, text[position] == ".", Self.isDigit(text[position + 1]) {
      position += 1
      digits += "." + take(while: Self.isDigit)
    }
    let exponent = text[position...].dropFirst().prefix(2).drop { $0 == "-" || $0 == "+" }
    if let digit = exponent.first, Self.isDigit(digit),
      text[position] == "e" || text[position] == "E"
    {
      digits += String(String.UnicodeScalarView(text[position..<exponent.startIndex]))
      position = exponent.startIndex
      digits += take(while: Self.isDigit)
    }
    // A type suffix, as in `10L`.
    var suffix = ""
    if position < text.count, "LlDdFf".unicodeScalars.contains(text[position]) {
      suffix = String(text[position]).uppercased()
      position += 1
    }
    if suffix == "D" { return Int64(digits) == nil ? digits : digits + ".0" }
    if suffix != "F", digits.hasPrefix("0"), let octal = Int64(digits, radix: 8) {
      digits = String(octal)
    }
    return digits + suffix
  }
}
