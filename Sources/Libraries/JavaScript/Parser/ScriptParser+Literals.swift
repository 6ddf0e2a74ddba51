import EngineAPI

/// Decodes string, template and number literals.
extension ScriptParser {
  /// The value of a string literal, without its quotes.
  func stringValue(of token: ScriptToken) throws(ParseError) -> String {
    let range = token.range.lowerBound + 1..<token.range.upperBound - 1
    let bytes = UnsafeBufferPointer(rebasing: text[range])
    guard bytes.contains(UInt8(ascii: "\\")) else { return String(decoding: bytes, as: UTF8.self) }
    return try unescaped(range, isTemplate: false) ?? ""
  }

  /// A template segment's cooked value (nil if it has an invalid escape) and its raw text.
  func templatePiece(of token: ScriptToken) throws(ParseError) -> (cooked: String?, raw: String) {
    guard case .template(let isLast) = token.kind else { throw unexpected(token) }
    let range = token.range.lowerBound + 1..<token.range.upperBound - (isLast ? 1 : 2)
    var raw: [UInt8] = []
    for (index, byte) in zip(range, text[range]) {
      // Normalize CRLF and CR to LF.
      if byte == 0x0D, index + 1 < range.upperBound, text[index + 1] == 0x0A { continue }
      raw.append(byte == 0x0D ? 0x0A : byte)
    }
    let cooked =
      raw.contains(UInt8(ascii: "\\"))
      ? try unescaped(range, isTemplate: true) : String(decoding: raw, as: UTF8.self)
    return (cooked, String(decoding: raw, as: UTF8.self))
  }

  /// - Returns: nil if a template contains an invalid escape.
  func unescaped(_ range: Range<Int>, isTemplate: Bool) throws(ParseError) -> String? {
    var units: [UInt8] = []
    var index = range.lowerBound
    while index < range.upperBound {
      let byte = text[index]
      index += 1
      guard byte == UInt8(ascii: "\\"), index < range.upperBound else {
        units.append(byte)
        continue
      }
      guard ScriptEscape.append(text, at: &index, to: range.upperBound, &units) else {
        if ScriptEscape.hasLoneSurrogate(text, in: range) {
          throw syntaxError(ScriptString.loneSurrogateMessage, range)
        }
        if isTemplate { return nil }
        throw syntaxError("Invalid escape sequence", range)
      }
    }
    return String(decoding: units, as: UTF8.self)
  }

  /// The value of a number literal, such as `0x1F`, `1_000` or `.5e3`.
  func numberValue(of token: ScriptToken) throws(ParseError) -> Double {
    let digits = text[token.range].filter { $0 != UInt8(ascii: "_") }
    if digits.count > 1, digits[0] == 0x30 {
      let radix: Double? =
        switch digits[1] | 0x20 {
        case UInt8(ascii: "x"): 16
        case UInt8(ascii: "o"): 8
        case UInt8(ascii: "b"): 2
        default: nil
        }
      if let radix {
        var value = 0.0
        for digit in digits.dropFirst(2) {
          guard let part = Hexadecimal.value(of: digit), Double(part) < radix else {
            throw syntaxError("Invalid or unexpected token", token.range)
          }
          value = value * radix + Double(part)
        }
        return value
      }
      // A legacy octal literal: `010` is eight.
      if digits.allSatisfy({ (0x30...0x37).contains($0) }) {
        return digits.reduce(0) { $0 * 8 + Double($1 - 0x30) }
      }
    }
    guard let value = Double(String(decoding: digits, as: UTF8.self)) else {
      throw syntaxError("Invalid or unexpected token", token.range)
    }
    return value
  }
}
