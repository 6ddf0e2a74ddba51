import EngineAPI

/// A value of one of the four numeric BSON types: int, long, double or decimal.
package enum BSONNumber {
  case int32(Int32)
  case int64(Int64)
  case double(Double)
  case decimal(Decimal128)

  package var value: BSONValue {
    switch self {
    case .int32(let number): .int32(number)
    case .int64(let number): .int64(number)
    case .double(let number): .double(number)
    case .decimal(let number): .decimal128(number)
    }
  }

  package var isNaN: Bool {
    switch self {
    case .double(let number): number.isNaN
    case .decimal(let number): number.isNaN
    case .int32, .int64: false
    }
  }

  package var double: Double {
    switch self {
    case .int32(let number): Double(number)
    case .int64(let number): Double(number)
    case .double(let number): number
    case .decimal(let number): number.double
    }
  }

  /// The value converted to a decimal. As in MongoDB, doubles are rounded to 15 digits.
  package var decimal: Decimal128 {
    switch self {
    case .int32(let number): Decimal128(Int64(number))
    case .int64(let number): Decimal128(number)
    case .double(let number): Decimal128(number)
    case .decimal(let number): number
    }
  }

  /// Compares exactly by numeric value. NaN sorts first.
  package static func compare(_ a: BSONNumber, _ b: BSONNumber) -> Int {
    switch (a, b) {
    case (.int32(let first), .int32(let second)): BSONOrder.order(first, second)
    case (.int32(let first), .int64(let second)): BSONOrder.order(Int64(first), second)
    case (.int64(let first), .int32(let second)): BSONOrder.order(first, Int64(second))
    case (.int64(let first), .int64(let second)): BSONOrder.order(first, second)
    case (.double(let first), .double(let second)): BSONOrder.compare(first, second)
    case (.int32(let first), .double(let second)): BSONOrder.compare(Double(first), second)
    case (.double(let first), .int32(let second)): BSONOrder.compare(first, Double(second))
    case (.int64(let first), .double(let second)): compare(first, second)
    case (.double(let first), .int64(let second)): -compare(second, first)
    case (.decimal(let first), _): compare(first, b)
    case (_, .decimal(let second)): -compare(second, a)
    }
  }

  private static func compare(_ a: Int64, _ b: Double) -> Int {
    if b.isNaN { return 1 }
    let rounded = Double(a)
    if rounded != b { return rounded < b ? -1 : 1 }
    // They are equal after rounding, so the double is integral. Conversion fails only if it exceeds
    // `Int64.max`.
    guard let whole = Int64(exactly: b) else { return -1 }
    return BSONOrder.order(a, whole)
  }

  private static func compare(_ a: Decimal128, _ b: BSONNumber) -> Int {
    if a.isNaN || b.isNaN { return (a.isNaN ? 0 : 1) - (b.isNaN ? 0 : 1) }
    let (first, second) = (a.double, b.double)
    // Rounding to double is monotonic, so unequal doubles determine the order.
    if first != second { return first < second ? -1 : 1 }
    guard let exact = a.bigDecimal, let other = b.exact else {
      let isFinite = (a.isFinite, b.exact != nil)
      if isFinite == (false, false) { return 0 }
      // One is infinite, and the other is finite but overflows a double.
      return isFinite.0 == (first > 0) ? -1 : 1
    }
    return BigDecimal.compare(exact, other)
  }

  /// The exact value, or nil for infinity and NaN.
  package var exact: BigDecimal? {
    switch self {
    case .int32(let number): BigDecimal(Int64(number))
    case .int64(let number): BigDecimal(number)
    case .double(let number): BigDecimal(exactly: number)
    case .decimal(let number): number.bigDecimal
    }
  }
}

extension BSONView {
  /// The numeric value, or 0 if the type is not numeric.
  @inline(__always)
  package var number: BSONNumber {
    switch type {
    case .int32: .int32(int32)
    case .int64: .int64(int64)
    case .double: .double(double)
    case .decimal128: .decimal(decimal128)
    default: .int32(0)
    }
  }
}

extension BSONValue {
  /// The numeric value, or nil if this is not a number.
  package var number: BSONNumber? {
    switch self {
    case .int32(let number): .int32(number)
    case .int64(let number): .int64(number)
    case .double(let number): .double(number)
    case .decimal128(let number): .decimal(number)
    default: nil
    }
  }
}

extension BigDecimal {
  /// Creates the exact decimal expansion of a double. Returns nil for infinity and NaN.
  ///
  /// `m · 2^-k` is `m · 5^k / 10^k`.
  package init?(exactly value: Double) {
    guard value.isFinite else { return nil }
    guard value != 0 else {
      self = .zero
      return
    }
    let bits = value.significandBitPattern
    let isNormal = value.exponentBitPattern != 0
    let significand = isNormal ? bits | 1 << 52 : bits
    let exponent = (isNormal ? Int(value.exponentBitPattern) : 1) - 1075
    var result = BigDecimal(magnitude: significand, isNegative: value < 0, scale: 0)
    var factor = BigDecimal(exponent < 0 ? 5 : 2)
    var rest = abs(exponent)
    while rest > 0 {
      if rest & 1 == 1 { result = result * factor }
      rest >>= 1
      if rest > 0 { factor = factor * factor }
    }
    self = exponent < 0 ? result.shifted(by: exponent) : result
  }
}
