import DataFormats
import EngineAPI

/// Compatibility with Java's `BigDecimal` and `BigInteger`: serialization, text formats and size
/// limits. A varint is a decimal with scale 0.
extension BigDecimal {
  /// The maximum number of digits to expand. An operation that needs more is rejected.
  static let digitCountMax = 100_000
  /// The limit on the combined digits of two factors, since multiplication takes quadratic time.
  static let factorDigitCountMax = 157_000

  /// Parses decimal digits with an optional sign; nil for any other text.
  init?(integer text: String) {
    let digits = text.utf8.first.map { [0x2B, 0x2D].contains($0) } == true ? 1 : 0
    guard text.utf8.dropFirst(digits).allSatisfy(ASCII.isDigit) else { return nil }
    self.init(text.utf8)
  }

  /// The shortest decimal that round-trips to `value`, like `BigDecimal.valueOf(double)`; nil if
  /// `value` is not finite.
  init?(shortest value: Double) {
    guard value.isFinite else { return nil }
    self.init(JavaNumber.text(value).utf8)
  }

  /// The serialized form: the scale as an int, followed by the unscaled value.
  var bytes: [UInt8] {
    BigEndian.bytes(Int32(clamping: displayScale)) + shifted(by: displayScale).twosComplement
  }

  init?(bytes: [UInt8]) {
    guard bytes.count > 4, let unscaled = BigDecimal(twosComplement: bytes[4...]) else {
      return nil
    }
    let scale = bytes[..<4].reduce(Int32(0)) { $0 << 8 | Int32(truncatingIfNeeded: $1) }
    self = unscaled.shifted(by: -Int(scale))
  }

  /// The digits without a sign or decimal point; `0` for zero.
  private var unscaledDigits: [UInt8] {
    if isZero { return [0x30] }
    return significantDecimals + [UInt8](repeating: 0x30, count: displayScale - exactScale)
  }

  /// The number of digits in the unscaled value; 1 for zero.
  var precision: Int { isZero ? 1 : leadingDecimalPosition + displayScale }

  /// The value without trailing zeros. Zero becomes plain 0.
  var strippingTrailingZeros: BigDecimal {
    var result = self
    result.displayScale = exactScale
    return result
  }

  /// The integer part; nil if it has too many digits.
  var integer: BigDecimal? {
    if displayScale >= precision { return .zero }
    return abs(displayScale) <= Self.digitCountMax ? truncated(toScale: 0) : nil
  }

  /// The integer's low 64 bits, like Java's `longValue()`.
  var truncatedInteger: Int64 {
    // Digits above position 15 contribute nothing, since 10000¹⁶ is a multiple of 2⁶⁴.
    var value: UInt64 = 0
    for position in stride(from: min(weight, 15), through: 0, by: -1) {
      value = value &* 10_000 &+ UInt64(truncatingIfNeeded: digit(at: position))
    }
    return Int64(truncatingIfNeeded: isNegative ? 0 &- value : value)
  }
}

/// Arithmetic that returns nil if the result would have too many digits.
extension BigDecimal {
  private func canAlignScale(_ other: BigDecimal) -> Bool {
    abs(displayScale - other.displayScale) <= Self.digitCountMax
  }

  func adding(_ other: BigDecimal) -> BigDecimal? { canAlignScale(other) ? self + other : nil }

  func subtracting(_ other: BigDecimal) -> BigDecimal? { canAlignScale(other) ? self - other : nil }

  func multiplied(by other: BigDecimal) -> BigDecimal? {
    guard Int32(exactly: displayScale + other.displayScale) != nil,
      precision + other.precision <= Self.factorDigitCountMax
    else { return nil }
    return self * other
  }

  /// - Parameter other: the divisor, which must not be zero.
  func remainder(dividingBy other: BigDecimal) -> BigDecimal? {
    canAlignScale(other) ? BigDecimal.remainder(self, other) : nil
  }

  /// The quotient, rounded to the given scale.
  /// - Parameter other: the divisor, which must not be zero.
  func divided(by other: BigDecimal, scale: Int, rounding: Rounding) -> BigDecimal? {
    guard abs(scale + other.displayScale - displayScale) <= Self.digitCountMax else { return nil }
    var result = BigDecimal.divide(self, other, scale: scale, rounding)
    result.displayScale = scale
    return result
  }
}

extension BigDecimal {
  /// Formats like Java's `toString()`, which uses an exponent if the number is very small or its
  /// scale is negative.
  var javaText: String {
    let digits = unscaledDigits
    let sign = isNegative ? "-" : ""
    let exponent = digits.count - 1 - displayScale
    if displayScale >= 0, exponent >= -6 { return String(decoding: text, as: UTF8.self) }
    let fraction =
      digits.count > 1 ? "." + String(decoding: digits.dropFirst(), as: UTF8.self) : ""
    let first = String(decoding: digits.prefix(1), as: UTF8.self)
    if exponent == 0 { return sign + first + fraction }
    return sign + first + fraction + "E" + (exponent > 0 ? "+" : "") + String(exponent)
  }

  /// Formats without an exponent, like Java's `toPlainString()`. Falls back to ``javaText`` if the
  /// result would be too long.
  var plainText: String {
    guard abs(displayScale) <= Self.digitCountMax else { return javaText }
    return String(decoding: text, as: UTF8.self)
  }
}
