import EngineAPI

/// Converts between JavaScript numbers and strings.
///
/// **Source:** ECMAScript 2024, 6.1.6.1.20 (Number::toString) and 7.1.4.1 (StringToNumber).
public enum NumberText {
  /// Formats a number as `toString` does: `1`, `0.5`, `1e+21`.
  public static func text(of number: Double) -> String {
    if let whole = Int64(exactly: number), whole.magnitude < 1 << 53 { return String(whole) }
    if number.isNaN { return "NaN" }
    if number.isInfinite { return number < 0 ? "-Infinity" : "Infinity" }
    let (digits, exponent) = parts(of: number.magnitude)
    let sign = number < 0 ? "-" : ""
    // `exponent` is the position of the decimal point within the digits.
    if exponent > 21 || exponent < -5 {
      let fraction = digits.count > 1 ? "." + digits.dropFirst() : ""
      let power = exponent - 1
      return "\(sign)\(digits.prefix(1))\(fraction)e\(power < 0 ? "-" : "+")\(abs(power))"
    }
    if exponent <= 0 {
      return "\(sign)0.\(String(repeating: "0", count: -exponent))\(digits)"
    }
    if digits.count <= exponent {
      return sign + digits + String(repeating: "0", count: exponent - digits.count)
    }
    return "\(sign)\(digits.prefix(exponent)).\(digits.dropFirst(exponent))"
  }

  /// The shortest digits that round-trip, and the position of the decimal point within them.
  private static func parts(of number: Double) -> (digits: String, exponent: Int) {
    let text = number.description
    let pieces = text.split(separator: "e")
    var exponent = pieces.count > 1 ? Int(pieces[1]) ?? 0 : 0
    let mantissa = pieces[0].split(separator: ".", omittingEmptySubsequences: false)
    var digits = String(mantissa[0])
    exponent += digits.count
    if mantissa.count > 1, mantissa[1] != "0" || digits == "0" { digits += mantissa[1] }
    let zeros = digits.prefix { $0 == "0" }.count
    exponent -= zeros
    digits.removeFirst(zeros)
    while digits.last == "0" { digits.removeLast() }
    return (digits, exponent)
  }

  /// Converts a string as `Number(text)` does.
  public static func number(of text: String) -> Double {
    var bytes = Array(text.utf8)[...]
    // Non-ASCII whitespace is rare, so leave it to the slower Unicode-aware trimming.
    if bytes.contains(where: { $0 >= 0x80 }) { bytes = Array(trimmed(text).utf8)[...] }
    while let first = bytes.first, ASCII.isSpace(first) { bytes.removeFirst() }
    while let last = bytes.last, ASCII.isSpace(last) { bytes.removeLast() }
    guard let first = bytes.first else { return 0 }
    if first == 0x30, bytes.count > 2 {
      let radix = [UInt8(ascii: "x"): 16, UInt8(ascii: "o"): 8, UInt8(ascii: "b"): 2]
      if let radix = radix[bytes[bytes.startIndex + 1] | 0x20] {
        return whole(bytes.dropFirst(2), radix: radix) ?? .nan
      }
    }
    let isNumeral = bytes.allSatisfy { byte in
      ASCII.isDigit(byte) || byte == UInt8(ascii: ".") || byte | 0x20 == UInt8(ascii: "e")
        || byte == UInt8(ascii: "+") || byte == UInt8(ascii: "-")
    }
    let content = String(decoding: bytes, as: UTF8.self)
    if isNumeral { return Double(content) ?? .nan }
    switch content {
    case "Infinity", "+Infinity": return .infinity
    case "-Infinity": return -.infinity
    default: return .nan
    }
  }

  /// - Returns: nil if there are no digits, or any character is not a digit in this radix.
  private static func whole(_ digits: ArraySlice<UInt8>, radix: Int) -> Double? {
    var value = 0.0
    for digit in digits {
      guard let part = Hexadecimal.value(of: digit), part < radix else { return nil }
      value = value * Double(radix) + Double(part)
    }
    return digits.isEmpty ? nil : value
  }

  static func trimmed(_ text: String, atStart: Bool = true, atEnd: Bool = true) -> String {
    var rest = text.unicodeScalars[...]
    func isBlank(_ scalar: Unicode.Scalar) -> Bool {
      scalar.properties.isWhitespace || scalar == "\u{FEFF}"
    }
    while atStart, let first = rest.first, isBlank(first) { rest.removeFirst() }
    while atEnd, let last = rest.last, isBlank(last) { rest.removeLast() }
    return String(rest)
  }

  /// Implements `parseInt`, which parses the longest prefix of digits.
  static func leadingInteger(_ text: String, radix: Int) -> Double {
    var bytes = Array(trimmed(text).utf8)[...]
    let isNegative = bytes.first == UInt8(ascii: "-")
    if isNegative || bytes.first == UInt8(ascii: "+") { bytes.removeFirst() }
    var radix = radix
    if radix == 0 || radix == 16, bytes.count > 1, bytes.first == 0x30,
      bytes[bytes.startIndex + 1] | 0x20 == UInt8(ascii: "x")
    {
      bytes.removeFirst(2)
      radix = 16
    }
    if radix == 0 { radix = 10 }
    guard (2...36).contains(radix) else { return .nan }
    let digits = bytes.prefix { byte in digit(byte).map { $0 < radix } ?? false }
    guard !digits.isEmpty else { return .nan }
    var value = 0.0
    if radix == 10 {
      value = Double(String(decoding: digits, as: UTF8.self)) ?? .nan
    } else {
      for byte in digits { value = value * Double(radix) + Double(digit(byte) ?? 0) }
    }
    return isNegative ? -value : value
  }

  private static func digit(_ byte: UInt8) -> Int? {
    if ASCII.isDigit(byte) { return Int(byte - 0x30) }
    return ASCII.isLetter(byte) ? Int((byte | 0x20) - 0x61) + 10 : nil
  }

  /// Implements `parseFloat`, which parses the longest numeric prefix.
  static func leadingNumber(_ text: String) -> Double {
    let bytes = Array(trimmed(text).utf8)
    var end = 0
    func skipDigits() -> Bool {
      let start = end
      while end < bytes.count, ASCII.isDigit(bytes[end]) { end += 1 }
      return end > start
    }
    if end < bytes.count, bytes[end] == UInt8(ascii: "-") || bytes[end] == UInt8(ascii: "+") {
      end += 1
    }
    if bytes[end...].starts(with: "Infinity".utf8) {
      return bytes.first == UInt8(ascii: "-") ? -.infinity : .infinity
    }
    var hasDigits = skipDigits()
    if end < bytes.count, bytes[end] == UInt8(ascii: ".") {
      end += 1
      hasDigits = skipDigits() || hasDigits
    }
    guard hasDigits else { return .nan }
    let mantissaEnd = end
    if end < bytes.count, bytes[end] | 0x20 == UInt8(ascii: "e") {
      end += 1
      if end < bytes.count, bytes[end] == UInt8(ascii: "-") || bytes[end] == UInt8(ascii: "+") {
        end += 1
      }
      if !skipDigits() { end = mantissaEnd }
    }
    var numeral = bytes[..<end]
    if numeral.last == UInt8(ascii: ".") { numeral.removeLast() }
    return Double(String(decoding: numeral, as: UTF8.self)) ?? .nan
  }

  /// Implements `toString(radix)`, with just enough fractional digits to identify the number.
  static func text(of number: Double, radix: Int) -> String {
    guard number.isFinite else { return text(of: number) }
    var whole = number.magnitude.rounded(.down)
    var fraction = number.magnitude - whole
    var digits: [UInt8] = []
    repeat {
      let digit = Int(whole.truncatingRemainder(dividingBy: Double(radix)))
      digits.append(Self.letter(digit))
      whole = (whole / Double(radix)).rounded(.down)
    } while whole > 0
    if number < 0 { digits.append(UInt8(ascii: "-")) }
    digits.reverse()
    guard fraction > 0 else { return String(decoding: digits, as: UTF8.self) }
    digits.append(UInt8(ascii: "."))
    var precision = max(number.magnitude.ulp / 2, Double.leastNonzeroMagnitude)
    repeat {
      fraction *= Double(radix)
      precision *= Double(radix)
      let digit = Int(fraction)
      fraction -= Double(digit)
      let isLast = fraction < precision || fraction > 1 - precision
      digits.append(letter(isLast && fraction > 0.5 && digit < radix - 1 ? digit + 1 : digit))
      if isLast { break }
    } while digits.count < 1100
    return String(decoding: digits, as: UTF8.self)
  }

  private static func letter(_ digit: Int) -> UInt8 {
    UInt8(digit < 10 ? 0x30 + digit : 0x57 + digit)
  }

  /// Implements `toFixed`. It rounds the exact decimal value, with ties away from zero.
  static func fixed(_ number: Double, decimals: Int) -> String {
    let exact = Math.format(number.magnitude, decimals: decimals + 30)
    let rounded = BigDecimal(exact.utf8)?.rounded(toScale: decimals, .halfUp) ?? .zero
    return (number < 0 ? "-" : "") + String(decoding: rounded.text, as: UTF8.self)
  }
}
