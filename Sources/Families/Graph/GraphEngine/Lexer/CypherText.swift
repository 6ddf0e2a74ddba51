/// Decodes the text of name, string and number tokens.
enum CypherText {
  /// A name without its backticks.
  static func name(_ bytes: ArraySlice<UInt8>) -> String {
    guard bytes.first == UInt8(ascii: "`") else { return String(decoding: bytes, as: UTF8.self) }
    var name: [UInt8] = []
    var wasBacktick = false
    for byte in bytes.dropFirst().dropLast() {
      wasBacktick = byte == UInt8(ascii: "`") && !wasBacktick
      if !wasBacktick { name.append(byte) }
    }
    return String(decoding: name, as: UTF8.self)
  }

  /// Unquotes a string literal and decodes its escapes.
  /// - Returns: nil if it has an invalid escape sequence.
  static func unquoted(_ bytes: ArraySlice<UInt8>) -> [UInt8]? {
    let inner = bytes.dropFirst().dropLast()
    guard inner.contains(UInt8(ascii: "\\")) else { return Array(inner) }
    var text: [UInt8] = []
    var rest = inner
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "\\") else {
        text.append(byte)
        continue
      }
      switch rest.popFirst().map({ Unicode.Scalar($0) }) {
      case "n": text.append(0x0A)
      case "t": text.append(0x09)
      case "r": text.append(0x0D)
      case "b": text.append(0x08)
      case "f": text.append(0x0C)
      case "u":
        guard let scalar = scalar(&rest, digitCount: 4) else { return nil }
        text += Array(String(scalar).utf8)
      case "U":
        guard let scalar = scalar(&rest, digitCount: 8) else { return nil }
        text += Array(String(scalar).utf8)
      case let other? where "\\'\"`/%_".unicodeScalars.contains(other):
        text.append(UInt8(other.value))
      default: return nil
      }
    }
    return text
  }

  private static func scalar(_ rest: inout ArraySlice<UInt8>, digitCount: Int) -> Unicode.Scalar? {
    guard let value = hexadecimal(&rest, digitCount) else { return nil }
    guard 0xD800...0xDBFF ~= value else { return Unicode.Scalar(value) }
    // Combine a UTF-16 surrogate pair into one scalar.
    var lookahead = rest
    guard lookahead.popFirst() == UInt8(ascii: "\\"), lookahead.popFirst() == UInt8(ascii: "u"),
      let low = hexadecimal(&lookahead, 4), 0xDC00...0xDFFF ~= low
    else { return nil }
    rest = lookahead
    return Unicode.Scalar(0x10000 + (value - 0xD800) << 10 + (low - 0xDC00))
  }

  private static func hexadecimal(_ rest: inout ArraySlice<UInt8>, _ count: Int) -> UInt32? {
    let digits = String(decoding: rest.prefix(count), as: UTF8.self)
    rest = rest.dropFirst(count)
    return digits.utf8.count == count ? UInt32(digits, radix: 16) : nil
  }

  /// Parses an integer literal: decimal, `0x1F` or `0o17`, with optional underscores.
  /// - Parameter isNegative: applies the sign here, since `Int64.min` has no positive counterpart.
  /// - Returns: a nil `value` for an invalid literal; `isTooLarge` is set if the cause is overflow.
  static func integer(_ bytes: ArraySlice<UInt8>, isNegative: Bool) -> (
    value: Int64?, isTooLarge: Bool
  ) {
    var digits = bytes.filter { $0 != UInt8(ascii: "_") }
    var radix = 10
    if digits.count > 1, digits[0] == UInt8(ascii: "0") {
      let second = digits[1] | 0x20
      radix = second == UInt8(ascii: "x") ? 16 : second == UInt8(ascii: "o") ? 8 : 10
      if radix != 10 { digits.removeFirst(2) }
    }
    let text = String(decoding: digits, as: UTF8.self)
    let isNumber = !text.isEmpty && text.allSatisfy { ($0.hexDigitValue ?? 99) < radix }
    guard isNumber else { return (nil, false) }
    return (Int64((isNegative ? "-" : "") + text, radix: radix), true)
  }
}
