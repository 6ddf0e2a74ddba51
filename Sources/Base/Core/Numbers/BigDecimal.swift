/// An exact, arbitrary-precision decimal number.
///
///     value = ± Σ digits[i] · 10000^(weight − i)
///
/// Arbitrary-precision integers are represented with no fractional digits.
///
/// Invariants:
/// 1. Every digit is within 0…9999, and the first and last digits are nonzero. Zero has no digits,
///    has weight 0, and is not negative.
/// 2. `displayScale` is the number of fractional digits displayed; any further digits are zero. As
///    in Java, a negative scale counts the trailing zeros before the decimal point.
///
/// Two numbers are therefore `==` only if both their values and their display scales are equal.
///
/// **Source:** PostgreSQL 15, numeric.c.
public struct BigDecimal: Hashable, Sendable {
  public var isNegative: Bool
  /// The base-10000 exponent of the first digit.
  public var weight: Int
  public var displayScale: Int
  /// The base-10000 digits, most significant first.
  public var digits: [Int32]

  public init(isNegative: Bool, weight: Int, displayScale: Int, digits: [Int32]) {
    self.isNegative = isNegative
    self.weight = weight
    self.displayScale = displayScale
    self.digits = digits
  }
}

extension BigDecimal {
  static let base: Int32 = 10_000

  public static let zero = BigDecimal(zeroWithScale: 0)
  public static let one = BigDecimal(1)
  public static let two = BigDecimal(2)

  /// Creates the number `value / 10^scale`.
  public init(_ value: Int64, scale: Int = 0) {
    self.init(magnitude: value.magnitude, isNegative: value < 0, scale: scale)
  }

  public init(zeroWithScale scale: Int) {
    self.init(isNegative: false, weight: 0, displayScale: scale, digits: [])
  }

  /// Creates the number `± magnitude / 10^scale`.
  /// - Parameter scale: must not be negative.
  public init(magnitude: UInt64, isNegative: Bool, scale: Int) {
    // Pad the fraction to a whole number of base-10000 digits.
    let fraction = (scale + 3) / 4
    let unit = Self.powersOfTen[4 - (fraction * 4 - scale)]
    let (whole, part) = magnitude.quotientAndRemainder(dividingBy: unit)
    let count = 1 + Self.digitCount(of: whole)
    let digits = [Int32](unsafeUninitializedCapacity: count) { buffer, size in
      var rest = whole
      for index in stride(from: count - 2, through: 0, by: -1) {
        buffer[index] = Int32(truncatingIfNeeded: rest % 10_000)
        rest /= 10_000
      }
      buffer[count - 1] = Int32(truncatingIfNeeded: part * (10_000 / unit))
      size = count
    }
    self.init(
      isNegative: isNegative, weight: count - 1 - fraction, displayScale: scale,
      digits: digits)
    strip()
  }

  public init(unsigned value: UInt128) {
    var rest = value
    var digits: [Int32] = []
    while rest > UInt128(UInt64.max) {
      digits.append(Int32(truncatingIfNeeded: rest % 10_000))
      rest /= 10_000
    }
    var low = UInt64(truncatingIfNeeded: rest)
    while low > 0 {
      digits.append(Int32(truncatingIfNeeded: low % 10_000))
      low /= 10_000
    }
    self.init(
      isNegative: false, weight: digits.count - 1, displayScale: 0, digits: digits.reversed())
    strip()
  }

  /// The number of base-10000 digits in `value`; 0 for zero.
  private static func digitCount(of value: UInt64) -> Int {
    var count = 0
    var rest = value
    while rest > 0 {
      rest /= 10_000
      count += 1
    }
    return count
  }

  /// The powers of ten from 10⁰ to 10⁴, indexed by exponent.
  static let powersOfTen: [UInt64] = [1, 10, 100, 1000, 10_000]

  public var isZero: Bool { digits.isEmpty }

  /// Removes leading and trailing zero digits.
  public mutating func strip() {
    var end = digits.count
    while end > 0, digits[end - 1] == 0 { end -= 1 }
    if end < digits.count { digits.removeSubrange(end...) }
    var first = 0
    while first < end, digits[first] == 0 { first += 1 }
    if first > 0 { digits.removeFirst(first) }
    weight -= first
    if digits.isEmpty {
      weight = 0
      isNegative = false
    }
  }

  /// The digit that multiplies `10000^position`.
  public func digit(at position: Int) -> Int32 {
    let index = weight - position
    return index >= 0 && index < digits.count ? digits[index] : 0
  }

  static func compareMagnitudes(_ a: BigDecimal, _ b: BigDecimal) -> Int {
    if a.isZero || b.isZero { return (a.isZero ? 0 : 1) - (b.isZero ? 0 : 1) }
    if a.weight != b.weight { return a.weight < b.weight ? -1 : 1 }
    for index in 0..<min(a.digits.count, b.digits.count) where a.digits[index] != b.digits[index] {
      return a.digits[index] < b.digits[index] ? -1 : 1
    }
    // The last digit is never zero, so the number with more digits is larger.
    return (a.digits.count - b.digits.count).signum()
  }

  /// Compares by numeric value, ignoring the display scales. Returns -1, 0 or 1.
  public static func compare(_ a: BigDecimal, _ b: BigDecimal) -> Int {
    if a.isNegative != b.isNegative { return a.isNegative ? -1 : 1 }
    let order = compareMagnitudes(a, b)
    return a.isNegative ? -order : order
  }

  public var negated: BigDecimal {
    var result = self
    if !isZero { result.isNegative.toggle() }
    return result
  }

  public var magnitude: BigDecimal {
    var result = self
    result.isNegative = false
    return result
  }

  /// The smallest scale that represents the value exactly. Negative for an integer with trailing
  /// zeros.
  public var exactScale: Int {
    guard let last = digits.last else { return 0 }
    var scale = (digits.count - 1 - weight) * 4
    var rest = last
    while rest % 10 == 0 {
      scale -= 1
      rest /= 10
    }
    return scale
  }

  /// The number of fractional digits needed to print the value without trailing zeros.
  public var minimalScale: Int { max(0, exactScale) }

  public var isInteger: Bool { digits.count <= weight + 1 }

  /// The number of decimal digits before the decimal point; 0 or less if the magnitude is below 1.
  public var leadingDecimalPosition: Int {
    guard let first = digits.first else { return 0 }
    return weight * 4 + (first >= 1000 ? 4 : first >= 100 ? 3 : first >= 10 ? 2 : 1)
  }

  /// The value rounded to an integer, or nil if it overflows `Int64`.
  public var int64: Int64? {
    let whole = rounded(toScale: 0)
    if whole.isZero { return 0 }
    guard whole.weight <= 4 else { return nil }
    var result: Int64 = 0
    for position in stride(from: whole.weight, through: 0, by: -1) {
      let (product, overflow) = result.multipliedReportingOverflow(by: 10_000)
      let (next, borrow) = product.subtractingReportingOverflow(Int64(whole.digit(at: position)))
      if overflow || borrow { return nil }
      result = next
    }
    if whole.isNegative { return result }
    return result == .min ? nil : -result
  }
}
