import EngineAPI
import SQLSyntax

/// The text forms of numbers, booleans, strings, uuid, bytea and bits.
enum ScalarText {
  /// - Parameter typeName: the type's name for error messages, as `format_type` prints it.
  static func parseInteger(
    _ text: [UInt8], _ range: ClosedRange<Int64>, typeName: String
  ) throws(EngineError) -> Int64 {
    let body = Blanks.trimmed(text)
    var index = body.startIndex
    let isNegative = body.skipSign(at: &index)
    guard index < body.endIndex, body[index...].allSatisfy({ (48...57).contains($0) }) else {
      throw .invalidText(text, for: typeName)
    }
    var value: Int64 = 0
    for digit in body[index...] {
      let (product, high) = value.multipliedReportingOverflow(by: 10)
      let (next, low) = product.subtractingReportingOverflow(Int64(digit - 48))
      if high || low { throw valueOutOfRange(text, typeName) }
      value = next
    }
    if !isNegative {
      if value == .min { throw valueOutOfRange(text, typeName) }
      value = -value
    }
    guard range.contains(value) else { throw valueOutOfRange(text, typeName) }
    return value
  }

  static func valueOutOfRange(_ text: [UInt8], _ typeName: String) -> EngineError {
    .sql(
      .numericValueOutOfRange,
      "value \"\(String(decoding: text, as: UTF8.self))\" is out of range for type \(typeName)")
  }

  /// Parses an OID, which is an unsigned 32-bit number. Negative input wraps around.
  static func parseOID(_ text: [UInt8]) throws(EngineError) -> Int64 {
    let value = try parseInteger(text, -0x8000_0000...0xffff_ffff, typeName: "oid")
    return value < 0 ? value + 0x1_0000_0000 : value
  }

  /// Accepts any unique prefix of true, false, yes, no, on or off, as well as 1 and 0.
  static func parseBoolean(_ text: [UInt8]) throws(EngineError) -> Bool {
    let word = String(decoding: Blanks.trimmed(text), as: UTF8.self).lowercased()
    if !word.isEmpty {
      if "true".hasPrefix(word) || "yes".hasPrefix(word) || word == "on" || word == "1" {
        return true
      }
      if "false".hasPrefix(word) || "no".hasPrefix(word) || word == "0"
        || word == "of" || word == "off"
      {
        return false
      }
    }
    throw .invalidText(text, for: "boolean")
  }

  static func parseDouble(_ text: [UInt8], isReal: Bool) throws(EngineError) -> Double {
    let typeName = isReal ? "real" : "double precision"
    let body = String(decoding: Blanks.trimmed(text), as: UTF8.self)
    switch body.lowercased() {
    case "nan", "+nan", "-nan": return .nan
    case "infinity", "inf", "+infinity", "+inf": return .infinity
    case "-infinity", "-inf": return -.infinity
    default: break
    }
    guard isDecimalNumber(body), let value = isReal ? Float(body).map(Double.init) : Double(body)
    else { throw .invalidText(text, for: typeName) }
    let mantissa = body.utf8.prefix { $0 | 0x20 != UInt8(ascii: "e") }
    let isZero = !mantissa.contains { (49...57).contains($0) }
    if value.isInfinite || (value == 0 && !isZero) {
      throw .sql(.numericValueOutOfRange, "\"\(body)\" is out of range for type \(typeName)")
    }
    return value
  }

  private static func isDecimalNumber(_ text: String) -> Bool {
    !text.isEmpty
      && text.utf8.allSatisfy { byte in
        (48...57).contains(byte) || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "-")
          || byte == UInt8(ascii: "+") || byte | 0x20 == UInt8(ascii: "e")
      }
  }

  static func printDouble(_ value: Double, isReal: Bool, extraFloatDigits: Int) -> [UInt8] {
    if value.isNaN { return Array("NaN".utf8) }
    if value.isInfinite { return Array((value < 0 ? "-Infinity" : "Infinity").utf8) }
    if extraFloatDigits <= 0 {
      let digits = max(1, (isReal ? 6 : 15) + extraFloatDigits)
      return Array(Math.format(value, significantDigits: digits).utf8)
    }
    if value == 0 { return Array((value.sign == .minus ? "-0" : "0").utf8) }
    let shortest = isReal ? Float(value).description : value.description
    let text = reformat(Array(shortest.utf8), fixedDigitsMax: isReal ? 6 : 15)
    guard abs(value) >= (isReal ? 0x1p24 : 0x1p53), isHalfway(text, isReal: isReal) else {
      return text
    }
    for digitCount in 2...17 {
      let longer = Math.format(value, significantDigits: digitCount)
      let text = reformat(Array(longer.utf8), fixedDigitsMax: isReal ? 6 : 15)
      guard (isReal ? Float(longer).map(Double.init) : Double(longer)) == value else { continue }
      if !isHalfway(text, isReal: isReal) { return text }
    }
    return text
  }

  /// Whether a large number in scientific notation, such as 1e+23, is exactly between two floats.
  /// PostgreSQL prints more digits then, because reading it back depends on how ties are rounded.
  private static func isHalfway(_ text: [UInt8], isReal: Bool) -> Bool {
    let parts = text.split(separator: UInt8(ascii: "e")).map { $0.filter(ASCII.isDigit) }
    let numbers = parts.map { $0.reduce(0) { $0 * 10 + Int($1 - 48) } }
    guard numbers.count == 2, case let power = numbers[1] + 1 - parts[0].count,
      (0...23).contains(power)
    else { return false }
    var odd = Int128(numbers[0] >> numbers[0].trailingZeroBitCount)
    for _ in 0..<power { odd *= 5 }
    return 128 - odd.leadingZeroBitCount == (isReal ? 25 : 54)
  }

  /// Reformats Swift's shortest round-trip text in the style of C's `%g`.
  private static func reformat(_ shortest: [UInt8], fixedDigitsMax: Int) -> [UInt8] {
    var digits: [UInt8] = []
    var pointAt: Int?
    var exponent = 0
    var isNegative = false
    for (index, byte) in shortest.enumerated() {
      if byte == UInt8(ascii: "-") { isNegative = true }
      if (48...57).contains(byte) { digits.append(byte) }
      if byte == UInt8(ascii: ".") { pointAt = digits.count }
      if byte == UInt8(ascii: "e") {
        exponent = Int(String(decoding: shortest[(index + 1)...], as: UTF8.self)) ?? 0
        break
      }
    }
    // The value is 0.d1d2d3… · 10^position.
    var position = (pointAt ?? digits.count) + exponent
    while digits.count > 1, digits.last == 48 { digits.removeLast() }
    while digits.count > 1, digits.first == 48 {
      digits.removeFirst()
      position -= 1
    }
    var result: [UInt8] = isNegative ? [UInt8(ascii: "-")] : []
    let power = position - 1
    if power < -4 || power >= fixedDigitsMax {
      result.append(digits[0])
      if digits.count > 1 { result += [UInt8(ascii: ".")] + digits[1...] }
      let magnitude = String(abs(power))
      result += Array("e\(power < 0 ? "-" : "+")\(magnitude.count < 2 ? "0" : "")\(magnitude)".utf8)
    } else if position <= 0 {
      result += Array("0.".utf8) + [UInt8](repeating: 48, count: -position) + digits
    } else if digits.count <= position {
      result += digits + [UInt8](repeating: 48, count: position - digits.count)
    } else {
      result += digits[..<position] + [UInt8(ascii: ".")] + digits[position...]
    }
    return result
  }
}

extension ArraySlice<UInt8> {
  /// Steps over a plus or minus sign, if there is one, and returns whether it was a minus.
  func skipSign(at index: inout Int) -> Bool {
    let byte = index < endIndex ? self[index] : 0
    if byte == UInt8(ascii: "-") || byte == UInt8(ascii: "+") { index += 1 }
    return byte == UInt8(ascii: "-")
  }
}
