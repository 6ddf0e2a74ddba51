import EngineAPI
import SQLSyntax

/// Roots, powers and logarithms, with the same result scales as in PostgreSQL.
///
/// **Source:** PostgreSQL 15, numeric.c.
extension Numeric {
  /// The minimum number of significant digits in an inexact result.
  private static let significantDigitsMin = 16
  private static let displayScaleBound = 1000

  private static func boundedScale(_ scale: Int, _ inputs: BigDecimal...) -> Int {
    let least = inputs.reduce(0) { max($0, $1.displayScale) }
    return min(max(scale, least), Self.displayScaleBound)
  }

  func squareRoot() throws(EngineError) -> Numeric {
    guard let value = decimal else {
      if case .negativeInfinity = self { throw Self.negativeRoot }
      return self
    }
    if value.isNegative { throw Self.negativeRoot }
    let weight = ((value.isZero ? 0 : value.weight) + 1) * 4 / 2 - 1
    let scale = Self.boundedScale(Self.significantDigitsMin - weight, value)
    return Numeric(value.squareRoot(scale: scale))
  }

  /// The square root with the same scale as the input, as used for standard deviations.
  func squareRootKeepingScale() throws(EngineError) -> Numeric {
    guard let value = decimal else { return try squareRoot() }
    if value.isNegative { throw Self.negativeRoot }
    return Numeric(value.squareRoot(scale: value.displayScale))
  }

  private static let negativeRoot = EngineError.sql(
    .invalidArgumentForPowerFunction, "cannot take square root of a negative number")

  func exponential() throws(EngineError) -> Numeric {
    guard let value = decimal else {
      if case .negativeInfinity = self { return .zero }
      return self
    }
    let weight = max(-2000, min(value.double * 0.434294481903252, 2000))
    let scale = Self.boundedScale(Self.significantDigitsMin - Int(weight), value)
    // As in PostgreSQL, a larger argument overflows, or underflows to zero if it is negative.
    guard abs(value.double) < 6_000 else {
      guard value.isNegative else {
        throw .sql(.numericValueOutOfRange, "value overflows numeric format")
      }
      return Numeric.zero.rounded(toScale: scale)
    }
    guard let result = value.exponential(scale: scale) else { throw .numericOverflow }
    return try Numeric(result).checked()
  }

  func naturalLogarithm() throws(EngineError) -> Numeric {
    try checkLogarithm()
    guard let value = decimal else { return self }
    let scale = Self.boundedScale(
      Self.significantDigitsMin - value.logarithmWeightEstimate, value)
    return Numeric(value.naturalLogarithm(scale: scale))
  }

  private func checkLogarithm() throws(EngineError) {
    if signum < 0 {
      throw .sql(.invalidArgumentForLogarithm, "cannot take logarithm of a negative number")
    }
    if signum == 0 { throw .sql(.invalidArgumentForLogarithm, "cannot take logarithm of zero") }
  }

  /// The logarithm to any base.
  static func logarithm(base: Numeric, of number: Numeric) throws(EngineError) -> Numeric {
    if base.isNaN || number.isNaN { return .nan }
    try base.checkLogarithm()
    try number.checkLogarithm()
    guard let b = base.decimal, let x = number.decimal else {
      if base.decimal == nil { return number.decimal == nil ? .nan : .zero }
      return .infinity
    }
    let baseWeight = b.logarithmWeightEstimate
    let numberWeight = x.logarithmWeightEstimate
    let weight = numberWeight - baseWeight
    let scale = boundedScale(Self.significantDigitsMin - weight, b, x)
    let lnBase = b.naturalLogarithm(scale: max(0, scale + weight - baseWeight + 8))
    let lnNumber = x.naturalLogarithm(scale: max(0, scale + weight - numberWeight + 8))
    if lnBase.isZero { throw .divisionByZero }
    return Numeric(BigDecimal.divide(lnNumber, lnBase, scale: scale))
  }

  static func power(_ base: Numeric, _ exponent: Numeric, _ budget: StatementBudget)
    throws(EngineError) -> Numeric
  {
    guard let x = base.decimal, let y = exponent.decimal else {
      return try powerOfSpecials(base, exponent)
    }
    if x.isZero, y.isNegative {
      throw .sql(.invalidArgumentForPowerFunction, "zero raised to a negative power is undefined")
    }
    if x.isNegative, !y.isInteger {
      throw .sql(
        .invalidArgumentForPowerFunction,
        "a negative number raised to a non-integer power yields a complex result")
    }
    if y.isInteger, let integer = y.int64, Int32(exactly: integer) != nil {
      return try power(x, integer: Int(integer), budget)
    }
    return try power(x, fraction: y)
  }

  private static func power(_ x: BigDecimal, integer: Int, _ budget: StatementBudget)
    throws(EngineError) -> Numeric
  {
    var weight = 0.0
    if !x.isZero {
      var f = Double(x.digits[0])
      var p = x.weight * 4
      for digit in x.digits.dropFirst().prefix(3) {
        f = f * 10_000 + Double(digit)
        p -= 4
      }
      weight = Double(integer) * (Math.log(f) / 2.302585092994046 + Double(p))
    }
    if weight > 131_072 { throw .numericOverflow }
    let scale = boundedScale(Self.significantDigitsMin, x)
    let power = try x.power(integer: integer, scale: scale) { () throws(EngineError) in
      try budget.check(taking: 0)
    }
    guard var result = power else { throw .numericOverflow }
    result.displayScale = scale
    return try Numeric(result).checked()
  }

  private static func power(_ x: BigDecimal, fraction y: BigDecimal) throws(EngineError)
    -> Numeric
  {
    if x.isZero {
      return Numeric(BigDecimal(zeroWithScale: 16))
    }
    // If the base is negative, the exponent is an integer too large for exponentiation by squaring.
    let isNegative =
      x.isNegative && y.digits.count == y.weight + 1
      && (y.digits.last ?? 0) % 2 == 1
    let magnitude = x.magnitude
    let rough = magnitude.naturalLogarithm(scale: 24)
    let estimate = (rough * y).double
    if abs(estimate) > 2000 * 3.01 * 100 {
      if estimate > 0 { throw .numericOverflow }
      return Numeric(BigDecimal(zeroWithScale: 1000))
    }
    let weight = estimate * 0.434294481903252
    let scale = boundedScale(Self.significantDigitsMin - Int(weight), x, y)
    let margin = max(0, y.leadingDecimalPosition) + max(0, Int(weight)) + scale + 12
    let logarithm = magnitude.naturalLogarithm(scale: margin)
    let product = BigDecimal.multiply(logarithm, y, scale: margin)
    guard var result = product.exponential(scale: scale) else { throw .numericOverflow }
    if isNegative { result = result.negated }
    return try Numeric(result).checked()
  }

  /// Handles NaN and infinite operands as C's `pow` does, but without signed zeros.
  private static func powerOfSpecials(_ base: Numeric, _ exponent: Numeric) throws(EngineError)
    -> Numeric
  {
    if case .small(1, scale: 0) = base { return .small(1, scale: 0) }
    if exponent.decimal != nil, exponent.signum == 0 { return .small(1, scale: 0) }
    if base.isNaN || exponent.isNaN {
      if let x = base.decimal, BigDecimal.compare(x, .one) == 0 { return Numeric(1) }
      return .nan
    }
    if base.decimal != nil {
      if base.signum == 0, exponent.signum < 0 {
        throw .sql(.invalidArgumentForPowerFunction, "zero raised to a negative power is undefined")
      }
      let order = compare(base.magnitude, Numeric(1))
      if order == 0 { return Numeric(1) }
      return (order > 0) == (exponent.signum > 0) ? .infinity : .zero
    }
    if exponent.signum < 0 { return .zero }
    guard case .negativeInfinity = base, let y = exponent.decimal else { return .infinity }
    if !y.isInteger {
      throw .sql(
        .invalidArgumentForPowerFunction,
        "a negative number raised to a non-integer power yields a complex result")
    }
    return y.digit(at: 0) % 2 == 1 ? .negativeInfinity : .infinity
  }

  static func greatestCommonDivisor(_ a: Numeric, _ b: Numeric) -> Numeric {
    guard var x = a.decimal?.magnitude, var y = b.decimal?.magnitude else { return .nan }
    let scale = max(x.displayScale, y.displayScale)
    while !y.isZero {
      let rest = BigDecimal.remainder(x, y)
      x = y
      y = rest
    }
    x.displayScale = scale
    return Numeric(x)
  }

  static func leastCommonMultiple(_ a: Numeric, _ b: Numeric) throws(EngineError) -> Numeric {
    guard let x = a.decimal, let y = b.decimal else { return .nan }
    let scale = max(x.displayScale, y.displayScale)
    if x.isZero || y.isZero {
      return Numeric(BigDecimal(zeroWithScale: scale))
    }
    guard let divisor = greatestCommonDivisor(a, b).decimal else { return .nan }
    let part = BigDecimal.divide(x, divisor, scale: 0, .towardsZero)
    var result = BigDecimal.multiply(part, y, scale: scale).magnitude
    result.displayScale = scale
    return try Numeric(result).checked()
  }

  static func factorial(_ n: Int64, _ budget: StatementBudget) throws(EngineError) -> Numeric {
    if n < 0 { throw .sql(.numericValueOutOfRange, "factorial of a negative number is undefined") }
    if n > 32_177 { throw .numericOverflow }
    let product = try BigDecimal.factorial(n) { () throws(EngineError) in
      try budget.check(taking: 0)
    }
    return Numeric(product)
  }
}
