import EngineAPI

/// A 34-digit decimal, ± coefficient · 10^exponent, in MongoDB's binary encoding.
///
/// | bits of `high` | |
/// | --- | --- |
/// | 63 | sign |
/// | 62 … 58 | 11110: infinity; 11111: NaN |
/// | 62 … 49 | the exponent + 6176, unless the top two of these bits are 11 |
/// | 48 … 0 | the coefficient's upper bits; `low` has the others |
///
/// The other encodings that start with 11 would have an out-of-range coefficient, and are treated
/// as 0.
///
/// **Source:** IEEE 754-2008, section 3.5.2 (binary integer decimal); MongoDB drivers, "BSON
/// Decimal128", for the string format.
package struct Decimal128: Hashable, Sendable {
  package var high: UInt64
  package var low: UInt64

  static let digitCountMax = 34
  static let exponentMin = -6176
  static let exponentMax = 6111
  private static let coefficientMax: UInt128 = {
    var value: UInt128 = 1
    for _ in 0..<digitCountMax { value *= 10 }
    return value - 1
  }()

  package init(high: UInt64, low: UInt64) {
    self.high = high
    self.low = low
  }

  package static let infinity = Decimal128(high: 0x7800 << 48, low: 0)
  static let notANumber = Decimal128(high: 0x7C00 << 48, low: 0)
  package static let zero = Decimal128(isNegative: false, coefficient: 0, exponent: 0)

  /// - Parameters:
  ///   - coefficient: at most 34 digits.
  ///   - exponent: within `exponentMin ... exponentMax`.
  package init(isNegative: Bool, coefficient: UInt128, exponent: Int) {
    let biased = UInt64(exponent - Self.exponentMin) & 0x3FFF
    high = (isNegative ? 1 << 63 : 0) | biased << 49 | UInt64(truncatingIfNeeded: coefficient >> 64)
    low = UInt64(truncatingIfNeeded: coefficient)
  }

  package var isNegative: Bool { high >> 63 != 0 }
  package var isNaN: Bool { high >> 58 & 0x1F == 0x1F }
  package var isInfinite: Bool { high >> 58 & 0x1F == 0x1E }
  package var isFinite: Bool { high >> 59 & 0xF != 0xF }
  package var isZero: Bool { isFinite && coefficient == 0 }

  private var hasLargeForm: Bool { high >> 61 & 3 == 3 }

  var coefficient: UInt128 {
    if hasLargeForm { return 0 }
    let value = UInt128(high & 0x1_FFFF_FFFF_FFFF) << 64 | UInt128(low)
    return value > Self.coefficientMax ? 0 : value
  }

  package var exponent: Int {
    Int(hasLargeForm ? high >> 47 & 0x3FFF : high >> 49 & 0x3FFF) + Self.exponentMin
  }

  package var negated: Decimal128 { Decimal128(high: high ^ 1 << 63, low: low) }

  package var magnitude: Decimal128 { Decimal128(high: high & ~(1 << 63), low: low) }

  /// The exact value, or nil for infinity and NaN.
  package var bigDecimal: BigDecimal? {
    guard isFinite else { return nil }
    var number = BigDecimal(unsigned: coefficient).shifted(by: exponent)
    if isNegative { number = number.negated }
    return number
  }

  /// Rounds `number` to 34 digits, half to even, preserving its display scale if that fits.
  package init(_ number: BigDecimal) {
    var (value, scale) = (number, number.displayScale)
    let fitting = Self.digitCountMax - value.leadingDecimalPosition
    if !value.isZero, scale > fitting {
      value = value.rounded(toScale: fitting, .halfEven)
      // Rounding up may have added a digit.
      scale = Self.digitCountMax - value.leadingDecimalPosition
    }
    if scale > -Self.exponentMin {
      value = value.rounded(toScale: -Self.exponentMin, .halfEven)
      scale = -Self.exponentMin
    }
    if scale < -Self.exponentMax {
      // The exponent is too large, so clamp it and pad the coefficient with zeros.
      let digitCount = value.isZero ? 0 : value.leadingDecimalPosition - Self.exponentMax
      guard digitCount <= Self.digitCountMax else {
        self = number.isNegative ? Self.infinity.negated : Self.infinity
        return
      }
      scale = -Self.exponentMax
    }
    var coefficient: UInt128 = 0
    for digit in value.significantDecimals { coefficient = coefficient * 10 + UInt128(digit - 48) }
    if !value.isZero, scale > value.exactScale {
      for _ in 0..<(scale - value.exactScale) { coefficient *= 10 }
    }
    self.init(isNegative: number.isNegative, coefficient: coefficient, exponent: -scale)
  }

  package init(_ value: Int64) {
    self.init(isNegative: value < 0, coefficient: UInt128(value.magnitude), exponent: 0)
  }

  /// Converts a double by rounding it to 15 digits, as MongoDB does.
  package init(_ value: Double) {
    guard value.isFinite else {
      self = value.isNaN ? Self.notANumber : value < 0 ? Self.infinity.negated : Self.infinity
      return
    }
    guard value != 0, var number = BigDecimal(Math.format(value, significantDigits: 15).utf8)
    else {
      self.init(isNegative: value.sign == .minus, coefficient: 0, exponent: 0)
      return
    }
    number.displayScale = 15 - number.leadingDecimalPosition
    self.init(number)
  }

  /// The nearest double.
  package var double: Double {
    guard let bigDecimal else { return isNaN ? .nan : isNegative ? -.infinity : .infinity }
    return isZero && isNegative ? -0.0 : bigDecimal.double
  }

  /// The value as an integer, or nil if it is not integral or does not fit in 64 bits.
  package var integer: Int64? {
    guard let bigDecimal, bigDecimal.isInteger else { return nil }
    return bigDecimal.int64
  }
}

extension Decimal128 {
  /// Parses a string such as `1.50`, `-1E+3`, `NaN` or `Infinity`, rounding to 34 digits. Returns
  /// nil if it is invalid.
  package init?(_ text: String) {
    let word = text.lowercased()
    let unsigned = word.first == "-" || word.first == "+" ? word.dropFirst() : word[...]
    switch unsigned {
    case "nan": self = Self.notANumber
    case "inf", "infinity": self = word.first == "-" ? Self.infinity.negated : Self.infinity
    default:
      guard let number = BigDecimal(text.utf8) else { return nil }
      self.init(number)
      if number.isZero, word.first == "-" { self = negated }
    }
  }

  /// The string form, such as `1.50`, `1E+3` or `-Infinity`.
  package var text: String {
    if isNaN { return "NaN" }
    let sign = isNegative ? "-" : ""
    if isInfinite { return sign + "Infinity" }
    let digits = String(coefficient)
    let exponent = exponent
    let adjusted = exponent + digits.utf8.count - 1
    if exponent > 0 || adjusted < -6 {
      let rest = digits.dropFirst()
      let mantissa = rest.isEmpty ? digits : digits.prefix(1) + "." + rest
      return sign + mantissa + "E" + (adjusted < 0 ? "" : "+") + String(adjusted)
    }
    if exponent == 0 { return sign + digits }
    let whole = digits.utf8.count + exponent
    if whole > 0 { return sign + digits.prefix(whole) + "." + digits.dropFirst(whole) }
    return sign + "0." + String(repeating: "0", count: -whole) + digits
  }
}
