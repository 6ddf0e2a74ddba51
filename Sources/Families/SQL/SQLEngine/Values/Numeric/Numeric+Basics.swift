import EngineAPI

extension Numeric {
  static let powersOfTen: [Int64] = {
    var powers: [Int64] = [1]
    for _ in 0..<18 { powers.append((powers.last ?? 1) * 10) }
    return powers
  }()

  init(_ value: Int64) {
    self =
      value.magnitude <= UInt64(Self.smallMagnitudeMax)
      ? .small(value, scale: 0) : .big(BigDecimal(value))
  }

  /// Uses the small representation if the value fits.
  init(_ value: BigDecimal) {
    let scale = value.displayScale
    guard scale <= Self.smallScaleMax, value.digits.count <= 5, value.weight < 5,
      value.isZero || value.weight - value.digits.count + 1 >= -5
    else {
      self = .big(value)
      return
    }
    var coefficient: Int64 = 0
    let lowest = -((scale + 3) / 4)
    var overflow = false
    for position in stride(from: max(value.weight, 0), through: lowest, by: -1) {
      let unit: Int64 = position == lowest && scale % 4 != 0 ? Self.powersOfTen[scale % 4] : 10_000
      let digit = Int64(value.digit(at: position)) / (10_000 / unit)
      let (product, high) = coefficient.multipliedReportingOverflow(by: unit)
      let (sum, low) = product.addingReportingOverflow(digit)
      overflow = overflow || high || low
      coefficient = sum
    }
    self =
      overflow || coefficient > Self.smallMagnitudeMax
      ? .big(value) : .small(value.isNegative ? -coefficient : coefficient, scale: Int16(scale))
  }

  /// The value if it is finite.
  var decimal: BigDecimal? {
    switch self {
    case .small(let coefficient, let scale): BigDecimal(coefficient, scale: Int(scale))
    case .big(let value): value
    default: nil
    }
  }

  var isNaN: Bool { if case .nan = self { true } else { false } }

  /// The sign as -1, 0 or 1. NaN counts as positive.
  var signum: Int {
    switch self {
    case .small(let coefficient, _): Int(coefficient.signum())
    case .big(let value): value.isZero ? 0 : value.isNegative ? -1 : 1
    case .nan, .infinity: 1
    case .negativeInfinity: -1
    }
  }

  var displayScale: Int {
    switch self {
    case .small(_, let scale): Int(scale)
    case .big(let value): value.displayScale
    default: 0
    }
  }

  var text: [UInt8] {
    switch self {
    case .small(let coefficient, let scale): Self.text(coefficient, scale: Int(scale))
    case .big(let value): value.text
    case .nan: Array("NaN".utf8)
    case .infinity: Array("Infinity".utf8)
    case .negativeInfinity: Array("-Infinity".utf8)
    }
  }

  private static func text(_ coefficient: Int64, scale: Int) -> [UInt8] {
    var digitCount = 1
    var rest = coefficient.magnitude
    while rest >= 10 { (rest, digitCount) = (rest / 10, digitCount + 1) }
    let signCount = coefficient < 0 ? 1 : 0
    let length = signCount + (scale > 0 ? max(digitCount, scale + 1) + 1 : digitCount)
    return Array(unsafeUninitializedCapacity: length) { text, count in
      let point = scale > 0 ? length - scale - 1 : length
      var rest = coefficient.magnitude
      for offset in (signCount..<length).reversed() {
        text[offset] = offset == point ? UInt8(ascii: ".") : UInt8(ascii: "0") + UInt8(rest % 10)
        if offset != point { rest /= 10 }
      }
      if coefficient < 0 { text[0] = UInt8(ascii: "-") }
      count = length
    }
  }

  /// Compares as PostgreSQL does: NaN equals itself and sorts above all other values.
  static func compare(_ a: Numeric, _ b: Numeric) -> Int {
    if case .small(let x, let xScale) = a, case .small(let y, let yScale) = b, xScale == yScale {
      return x < y ? -1 : x > y ? 1 : 0
    }
    if let x = a.wide, let y = b.wide, let order = compare(wide: x, y) { return order }
    if let x = a.decimal, let y = b.decimal { return BigDecimal.compare(x, y) }
    return a.rank - b.rank
  }

  /// The number as `digits × 10^exponent`; nil if it is not finite or has more than 36 digits.
  var wide: (digits: Int128, exponent: Int)? {
    switch self {
    case .small(let coefficient, let scale): return (Int128(coefficient), -Int(scale))
    case .big(let big):
      var count = big.digits.count
      while count > 0, big.digits[count - 1] == 0 { count -= 1 }
      guard count <= 9 else { return nil }
      var total: Int128 = 0
      for index in 0..<count { total = total &* 10_000 &+ Int128(big.digits[index]) }
      return (big.isNegative ? -total : total, (big.weight - count + 1) * 4)
    case .nan, .infinity, .negativeInfinity: return nil
    }
  }

  /// Compares without allocating.
  /// - Returns: nil if the operands might overflow 128 bits when scaled to a common exponent.
  private static func compare(
    wide a: (digits: Int128, exponent: Int), _ b: (digits: Int128, exponent: Int)
  ) -> Int? {
    guard a.exponent >= b.exponent else { return compare(wide: b, a).map { -$0 } }
    guard a.exponent - b.exponent <= 18, let digits = Int64(exactly: a.digits) else { return nil }
    var factor: Int64 = 1
    for _ in b.exponent..<a.exponent { factor &*= 10 }
    let scaled = Int128(digits) &* Int128(factor)
    return scaled < b.digits ? -1 : scaled > b.digits ? 1 : 0
  }

  private var rank: Int {
    switch self {
    case .negativeInfinity: -1
    case .small, .big: 0
    case .infinity: 1
    case .nan: 2
    }
  }

  /// The nearest double.
  var double: Double {
    switch self {
    case .small(let coefficient, let scale):
      // Both operands are exact as doubles, so the division is correctly rounded.
      if coefficient.magnitude < 1 << 53 { return Double(coefficient) / doublePowers[Int(scale)] }
      return Double(String(decoding: text, as: UTF8.self)) ?? .nan
    case .big(let value): return value.double
    case .nan: return .nan
    case .infinity: return .infinity
    case .negativeInfinity: return -.infinity
    }
  }

  /// Converts a float as PostgreSQL's cast does, through text with 15 significant digits (6 for
  /// `real`).
  init(_ value: Double, significantDigits: Int) {
    if value.isNaN {
      self = .nan
    } else if value.isInfinite {
      self = value < 0 ? .negativeInfinity : .infinity
    } else {
      let text = Math.format(value, significantDigits: significantDigits)
      self = (try? Numeric(parsing: Array(text.utf8))) ?? .zero
    }
  }

  /// The value rounded half away from zero; nil if it is not finite or does not fit.
  var int64: Int64? {
    switch self {
    case .small(let coefficient, let scale):
      if scale == 0 { return coefficient }
      let unit = Self.powersOfTen[Int(scale)]
      let (quotient, rest) = coefficient.quotientAndRemainder(dividingBy: unit)
      return rest.magnitude * 2 >= unit.magnitude ? quotient + coefficient.signum() : quotient
    case .big(let value): return value.int64
    default: return nil
    }
  }
}

private let doublePowers: [Double] = Numeric.powersOfTen.map(Double.init)
