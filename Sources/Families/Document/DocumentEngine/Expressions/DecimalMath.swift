import EngineAPI

/// Transcendental functions for decimals, computed with guard digits and rounded to 34 digits.
///
/// **Differs:** MongoDB computes them in binary128, so its last digit is sometimes off by one or
/// two.
enum DecimalMath {
  /// A high-precision function. It returns nil at special points of its domain, to fall back to the
  /// double version.
  typealias Function = @Sendable (BigDecimal) -> BigDecimal?

  private static let scale = 100
  private static let halfPi = arcTangent(.one) * .two

  /// Applies `function`, or `fallback` for arguments that need more precision than the guard digits
  /// provide.
  static func apply(_ value: Decimal128, _ function: Function, fallback: (Double) -> Double)
    -> Decimal128
  {
    guard let x = value.bigDecimal, !x.isZero, (-30...40).contains(x.leadingDecimalPosition),
      let result = function(x)
    else { return value.mapDouble(fallback) }
    return rounded(result)
  }

  private static func rounded(_ value: BigDecimal) -> Decimal128 {
    guard !value.isZero else { return .zero }
    var padded = value
    padded.displayScale = max(value.displayScale, 34 - value.leadingDecimalPosition)
    return Decimal128(padded)
  }

  private static func divide(_ a: BigDecimal, _ b: BigDecimal) -> BigDecimal {
    BigDecimal.divide(a, b, scale: scale, .halfEven)
  }

  // MARK: - Powers and logarithms

  static func exponential(_ value: Decimal128) -> Decimal128 {
    guard let x = value.bigDecimal else { return value.mapDouble(Math.exp) }
    return x.isZero ? Decimal128(Int64(1)) : rounded(exponentialOf: x)
  }

  private static func rounded(exponentialOf x: BigDecimal) -> Decimal128 {
    guard x.double.magnitude < 14_300 else { return x.isNegative ? .underflow : .infinity }
    // e^x = e^(x − k ln 10) · 10^k, so the cost does not depend on the exponent.
    let power = Int(x.double / Math.log(10))
    let rest = x.rounded(toScale: scale) - tenLogarithm * BigDecimal(Int64(power))
    return rounded((rest.exponential(scale: 60) ?? .zero).shifted(by: power))
  }

  private static let tenLogarithm = BigDecimal(10).naturalLogarithm(scale: scale)

  /// - Parameter value: positive or NaN.
  static func logarithm(_ value: Decimal128, isCommon: Bool = false) -> Decimal128 {
    guard let x = value.bigDecimal else { return value }
    if isCommon, x.significantDecimals == [UInt8(ascii: "1")] {
      return Decimal128(Int64(x.leadingDecimalPosition - 1))
    }
    let natural = x.naturalLogarithm(scale: scale)
    return rounded(isCommon ? divide(natural, tenLogarithm) : natural)
  }

  static func power(_ base: Decimal128, _ exponent: Decimal128) -> Decimal128 {
    if exponent.isZero { return rounded(.one) }
    guard let x = base.bigDecimal, let y = exponent.bigDecimal, !x.isZero,
      !x.isNegative || y.isInteger
    else {
      let result = base.mapDouble { Math.pow($0, exponent.double) }
      return result.isZero ? .underflow : result
    }
    let result = rounded(exponentialOf: x.magnitude.naturalLogarithm(scale: scale) * y)
    return x.isNegative && !BigDecimal.remainder(y, .two).isZero ? result.negated : result
  }

  // MARK: - Trigonometry

  /// The trigonometric functions, keyed by operator name.
  static let trigonometry: [String: Function] = [
    "$sin": { sine($0) }, "$cos": { sine($0 + halfPi) },
    "$tan": { divide(sine($0), sine($0 + halfPi)) }, "$atan": { arcTangent($0) },
    "$asin": { arcSine($0) },
    "$acos": { x in arcSine(x).map { (halfPi - $0).rounded(toScale: 90) } },
    "$sinh": { x in growth(x).map { divide($0 - divide(.one, $0), .two) } },
    "$cosh": { x in growth(x).map { divide($0 + divide(.one, $0), .two) } },
    "$tanh": { x in growth(x * .two).map { divide($0 - .one, $0 + .one) } },
    "$asinh": { x in
      let result = (x.magnitude + (x * x + .one).squareRoot(scale: scale)).naturalLogarithm(
        scale: scale)
      return x.isNegative ? result.negated : result
    },
    "$acosh": { x in root(x * x - .one).map { (x + $0).naturalLogarithm(scale: scale) } },
    "$atanh": { x in
      guard BigDecimal.compare(x.magnitude, .one) < 0 else { return nil }
      return divide(divide(.one + x, .one - x).naturalLogarithm(scale: scale), .two)
    },
  ]

  private static func root(_ x: BigDecimal) -> BigDecimal? {
    x.isNegative ? nil : x.squareRoot(scale: scale)
  }

  private static func growth(_ x: BigDecimal) -> BigDecimal? {
    x.double.magnitude < 120 ? x.exponential(scale: scale) : nil
  }

  /// Computes the sine by its Taylor series, after reducing the argument to one period.
  private static func sine(_ angle: BigDecimal) -> BigDecimal {
    let x = BigDecimal.remainder(angle, halfPi * BigDecimal(4))
    let square = (x * x).rounded(toScale: scale)
    var (sum, term, order) = (x, x, Int64(1))
    while !term.isZero {
      order += 2
      term = divide(term * square, BigDecimal(order * (1 - order)))
      sum = sum + term
    }
    return sum
  }

  /// Halves the angle five times, then sums the Taylor series.
  private static func arcTangent(_ tangent: BigDecimal) -> BigDecimal {
    var x = tangent
    for _ in 0..<5 { x = divide(x, .one + (x * x + .one).squareRoot(scale: scale)) }
    var (sum, power, order) = (x, x, Int64(1))
    while !power.isZero {
      order += 2
      power = (power * x * x).rounded(toScale: scale).negated
      sum = sum + divide(power, BigDecimal(order))
    }
    return sum * BigDecimal(32)
  }

  private static func arcSine(_ x: BigDecimal) -> BigDecimal? {
    root(.one - x * x).map { arcTangent(divide(x, .one + $0)) * .two }
  }

  /// Computes `$atan2`. Returns nil for a point on an axis or for non-finite values.
  static func angle(y: Decimal128, x: Decimal128) -> Decimal128? {
    guard let y = y.bigDecimal, let x = x.bigDecimal, !y.isZero, !x.isZero,
      abs(y.leadingDecimalPosition - x.leadingDecimalPosition) < 30
    else { return nil }
    let angle = arcTangent(divide(y, x))
    guard x.isNegative else { return rounded(angle) }
    return rounded(y.isNegative ? angle - halfPi * .two : angle + halfPi * .two)
  }
}
