import EngineAPI

/// Fast paths for parsing and formatting the most common sorted set scores.
extension NumberText {
  /// The powers of ten that a double represents exactly.
  private static let powersOfTen: [Double] = [
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17,
    1e18, 1e19, 1e20, 1e21, 1e22,
  ]

  /// Parses a decimal without an exponent whose digits fit in a double, so that a single division
  /// is correctly rounded. Returns nil for all other forms.
  ///
  /// **Source:** Clinger, "How to read floating point numbers accurately", PLDI 1990.
  static func plainDecimal(_ word: Word) -> Double? {
    guard word.count <= 20, word.count > 0 else { return nil }
    var index = word[0] == UInt8(ascii: "-") || word[0] == UInt8(ascii: "+") ? 1 : 0
    var digits: UInt64 = 0
    var digitCount = 0
    var decimals = -1
    while index < word.count {
      let digit = word[index] &- UInt8(ascii: "0")
      if digit <= 9 {
        digits = digits &* 10 &+ UInt64(digit)
        digitCount += 1
        if decimals >= 0 { decimals += 1 }
      } else if word[index] == UInt8(ascii: "."), decimals < 0 {
        decimals = 0
      } else {
        return nil
      }
      index += 1
    }
    guard digitCount > 0, digitCount < 19, digits <= 1 << 53 else { return nil }
    let magnitude = decimals > 0 ? Double(digits) / powersOfTen[decimals] : Double(digits)
    return word[0] == UInt8(ascii: "-") ? -magnitude : magnitude
  }

  /// The bytes of ``text(_:)``.
  ///
  /// **Source:** Redis 7.4, `d2string` and fpconv. **Differs:** fpconv's Grisu2 sometimes prints
  /// other final digits for the same double.
  static func bytes(_ value: Double) -> [UInt8] {
    guard value.isFinite else { return Array(value.description.utf8) }
    if value == 0, value.sign == .minus { return Array("-0".utf8) }
    if value.magnitude <= 0x1p62, let whole = Int64(exactly: value) {
      return withDigits(whole, \.copied)
    }
    let shortest = Array(value.description.utf8)
    if (1e-3..<1e4).contains(value.magnitude) { return shortest }
    let (zero, point) = (UInt8(ascii: "0"), UInt8(ascii: "."))
    let mantissa = shortest.prefix { $0 != UInt8(ascii: "e") }
    // The magnitude is digits × 10^scale.
    var scale = Int(String(decoding: shortest.dropFirst(mantissa.count + 1), as: UTF8.self)) ?? 0
    if let index = mantissa.firstIndex(of: point) { scale -= mantissa.count - index - 1 }
    var digits: [UInt8] = mantissa.drop { $0 <= zero }.filter { $0 != point }
    while digits.last == zero {
      digits.removeLast()
      scale += 1
    }
    let exponent = scale + digits.count - 1
    if (0...7).contains(scale) {
      digits += repeatElement(zero, count: scale)
    } else if (-6..<0).contains(scale) {
      digits.insert(contentsOf: repeatElement(zero, count: max(0, -exponent)), at: 0)
      digits.insert(point, at: digits.count + scale)
    } else {
      if digits.count > 1 { digits.insert(point, at: 1) }
      digits += "e\(exponent < 0 ? "" : "+")\(exponent)".utf8
    }
    if value < 0 { digits.insert(UInt8(ascii: "-"), at: 0) }
    return digits
  }

  /// Whether a decimal or hexadecimal mantissa is nonzero.
  static func hasNonzeroDigit(_ body: String) -> Bool {
    let isHexadecimal = body.hasPrefix("0x")
    let mantissa = body.dropFirst(isHexadecimal ? 2 : 0).prefix {
      $0 != (isHexadecimal ? "p" : "e")
    }
    return mantissa.contains { $0 != "0" && $0 != "." }
  }

  /// Parses a range bound. Unlike ``double(_:)``, it allows leading whitespace, reads an empty
  /// string as 0 and overflows to infinity. A NUL byte ends the number, because Redis calls
  /// `strtod` and checks only the next character.
  static func leadingDouble(_ word: Word) -> Double? {
    let word = Word(rebasing: word.prefix { $0 != 0 })
    if word.count == 0 { return 0 }
    if let plain = plainDecimal(word) { return plain }
    let text = String(word.text.drop { $0.isASCII && $0.isWhitespace })
    let body = text.drop { $0 == "+" || $0 == "-" }.lowercased()
    if body == "inf" || body == "infinity" { return text.hasPrefix("-") ? -.infinity : .infinity }
    guard !body.hasPrefix("n"), let value = Double(text), !value.isNaN else { return nil }
    return value
  }
}

extension Call {
  /// The reply for a score: a bulk string in RESP2, a double in RESP3.
  @inline(__always)
  func scoreReply(_ score: Double) -> Reply {
    if client.protocolVersion == 3 { return .double(NumberText.text(score)) }
    return .bulk(NumberText.bytes(score))
  }
}
