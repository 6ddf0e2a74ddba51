/// Splits a script into identifiers, numbers, strings and symbols.
struct ScriptScanner {
  private static let signs = [
    ">>>=", ">>>", "<<=", ">>=", "===", "==~", "=~", "!==", "&&", "||", "==", "!=", "<=", ">=",
    "+=",
    "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<", ">>", "++", "--", "?:", "?.", "->", "::",
  ]

  private let source: String
  private let text: [Unicode.Scalar]
  private var place = 0
  /// A slash begins a pattern unless it follows an operand.
  private var expectsPattern = true

  init(_ source: String) {
    self.source = source
    text = Array(source.unicodeScalars)
  }

  /// - Returns: nil at the end of the source.
  mutating func next() throws(SearchFault) -> ScriptParser.Token? {
    Self.skipBlanks(in: text, at: &place)
    guard place < text.count else { return nil }
    let first = text[place]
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
      Self.signs.first { text[place...].starts(with: $0.unicodeScalars) } ?? String(first)
    place += sign.unicodeScalars.count
    expectsPattern = ![")", "]", "++", "--"].contains(sign)
    return .sign(sign)
  }

  /// `/pattern/flags`
  private mutating func pattern() throws(SearchFault) -> ScriptParser.Token {
    expectsPattern = false
    var end = place + 1
    while end < text.count, text[end] != "/" { end += text[end] == "\\" ? 2 : 1 }
    guard text[place] == "/", end < text.count else {
      throw ScriptParser.fault(source, "expected a pattern such as /a+/")
    }
    let pattern = String(String.UnicodeScalarView(text[(place + 1)..<end]))
    place = end + 1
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
    while place < text.count, isWanted(text[place]) {
      result.unicodeScalars.append(text[place])
      place += 1
    }
    return result
  }

  /// Skips whitespace and comments, whose syntax is the same in scripts and ES|QL.
  static func skipBlanks(in text: [Unicode.Scalar], at place: inout Int) {
    while place < text.count {
      if text[place].properties.isWhitespace {
        place += 1
      } else if text[place...].starts(with: "//".unicodeScalars) {
        while place < text.count, text[place] != "\n" { place += 1 }
      } else if text[place...].starts(with: "/*".unicodeScalars) {
        while place < text.count, !text[place...].starts(with: "*/".unicodeScalars) { place += 1 }
        place = min(place + 2, text.count)
      } else {
        return
      }
    }
  }

  private mutating func quoted(_ mark: Unicode.Scalar) throws(SearchFault) -> String {
    var value = ""
    place += 1
    while place < text.count, text[place] != mark {
      if text[place] == "\\", place + 1 < text.count {
        place += 1
        value.unicodeScalars.append(text[place] == "n" ? "\n" : text[place])
      } else {
        value.unicodeScalars.append(text[place])
      }
      place += 1
    }
    guard place < text.count else {
      throw ScriptParser.fault(source, "unterminated string")
    }
    place += 1
    return value
  }

  private mutating func number() -> String {
    var digits = take(while: Self.isDigit)
    if digits == "0", place < text.count, text[place] == "x" || text[place] == "X" {
      place += 1
      digits = String(
        Int64(bitPattern: UInt64(take { $0.properties.isASCIIHexDigit }, radix: 16) ?? 0))
    }
    if place + 1 < text.count, text[place] == ".", Self.isDigit(text[place + 1]) {
      place += 1
      digits += "." + take(while: Self.isDigit)
    }
    let exponent = text[place...].dropFirst().prefix(2).drop { $0 == "-" || $0 == "+" }
    if let digit = exponent.first, Self.isDigit(digit), text[place] == "e" || text[place] == "E" {
      digits += String(String.UnicodeScalarView(text[place..<exponent.startIndex]))
      place = exponent.startIndex
      digits += take(while: Self.isDigit)
    }
    // A type suffix, as in `10L`.
    if place < text.count, "LlDdFf".unicodeScalars.contains(text[place]) {
      if "DdFf".unicodeScalars.contains(text[place]), Int64(digits) != nil { digits += ".0" }
      if "Ll".unicodeScalars.contains(text[place]) { digits += "L" }
      place += 1
    }
    return digits
  }
}
