import EngineAPI

/// Texts with their escapes resolved.
extension ScriptParser {
  /// The content of a string, without its quotes.
  func stringValue(of token: ScriptToken) throws(Fault) -> String {
    let range = token.range.lowerBound + 1..<token.range.upperBound - 1
    let bytes = UnsafeBufferPointer(rebasing: text[range])
    guard bytes.contains(UInt8(ascii: "\\")) else { return String(decoding: bytes, as: UTF8.self) }
    return try unescaped(range, isTemplate: false) ?? ""
  }

  /// A piece of a template: its value, nil if an escape is none, and its text as written.
  func templatePiece(of token: ScriptToken) throws(Fault) -> (cooked: String?, raw: String) {
    guard case .template(let isLast) = token.kind else { throw unexpected(token) }
    let range = token.range.lowerBound + 1..<token.range.upperBound - (isLast ? 1 : 2)
    var raw: [UInt8] = []
    for (index, byte) in zip(range, text[range]) {
      // A line ends with one byte, whatever the file has.
      if byte == 0x0D, index + 1 < range.upperBound, text[index + 1] == 0x0A { continue }
      raw.append(byte == 0x0D ? 0x0A : byte)
    }
    let cooked =
      raw.contains(UInt8(ascii: "\\"))
      ? try unescaped(range, isTemplate: true) : String(decoding: raw, as: UTF8.self)
    return (cooked, String(decoding: raw, as: UTF8.self))
  }

  /// - Returns: nil if a template has an escape that means nothing.
  func unescaped(_ range: Range<Int>, isTemplate: Bool) throws(Fault) -> String? {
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
        if isTemplate { return nil }
        throw fault("Invalid escape sequence", range)
      }
    }
    return String(decoding: units, as: UTF8.self)
  }

  /// The value of a number as written: `0x1F`, `1_000`, `.5e3`.
  func numberValue(of token: ScriptToken) throws(Fault) -> Double {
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
            throw fault("Invalid or unexpected token", token.range)
          }
          value = value * radix + Double(part)
        }
        return value
      }
      // `010` is eight.
      if digits.allSatisfy({ (0x30...0x37).contains($0) }) {
        return digits.reduce(0) { $0 * 8 + Double($1 - 0x30) }
      }
    }
    guard let value = Double(String(decoding: digits, as: UTF8.self)) else {
      throw fault("Invalid or unexpected token", token.range)
    }
    return value
  }
}
