import EngineAPI

/// Decimal arithmetic with 34 digits, rounding half to even.
///
/// **Source:** IEEE 754-2008, section 5. Exact results have the standard's preferred exponent.
extension Decimal128 {
  /// Computes an operation with an infinite or NaN operand. Returns nil if both operands are
  /// finite.
  private static func nonFiniteResult(
    _ a: Decimal128, _ b: Decimal128, _ body: (Double, Double) -> Double
  ) -> Decimal128? {
    if a.isFinite, b.isFinite { return nil }
    func surrogate(_ value: Decimal128) -> Double {
      value.isNaN
        ? .nan
        : value.isInfinite
          ? (value.isNegative ? -.infinity : .infinity)
          : value.isZero ? 0 : value.isNegative ? -1 : 1
    }
    return Decimal128(body(surrogate(a), surrogate(b)))
  }

  package static func + (a: Decimal128, b: Decimal128) -> Decimal128 {
    guard let first = a.bigDecimal, let second = b.bigDecimal else {
      return nonFiniteResult(a, b, +) ?? .notANumber
    }
    if a.isZero, b.isZero { return Decimal128(first + second).signed(a.isNegative && b.isNegative) }
    return Decimal128(first + second)
  }

  package static func - (a: Decimal128, b: Decimal128) -> Decimal128 { a + b.negated }

  package static func * (a: Decimal128, b: Decimal128) -> Decimal128 {
    guard let first = a.bigDecimal, let second = b.bigDecimal else {
      return nonFiniteResult(a, b, *) ?? .notANumber
    }
    return Decimal128(first * second).signed(a.isNegative != b.isNegative)
  }

  package static func / (a: Decimal128, b: Decimal128) -> Decimal128 {
    guard let first = a.bigDecimal, let second = b.bigDecimal, !b.isZero else {
      if a.isFinite, b.isInfinite { return underflow.signed(a.isNegative != b.isNegative) }
      if let special = nonFiniteResult(a, b, /) { return special }
      if a.isZero { return .notANumber }
      return a.isNegative != b.isNegative ? infinity.negated : infinity
    }
    let preferred = first.displayScale - second.displayScale
    if first.isZero {
      return Decimal128(BigDecimal(zeroWithScale: preferred)).signed(a.isNegative != b.isNegative)
    }
    let position = first.leadingDecimalPosition - second.leadingDecimalPosition
    var result = BigDecimal.divide(
      first, second, scale: digitCountMax + 2 - position, .halfEven)
    // Drop trailing zeros, but not below the preferred scale.
    result.displayScale = max(preferred, result.exactScale)
    return Decimal128(result)
  }

  /// Returns the remainder of truncating division, which has the sign of `a`.
  package static func remainder(_ a: Decimal128, _ b: Decimal128) -> Decimal128 {
    guard let first = a.bigDecimal, let second = b.bigDecimal, !b.isZero else {
      return a.isFinite && b.isInfinite ? a : .notANumber
    }
    return Decimal128(BigDecimal.remainder(first, second)).signed(a.isNegative)
  }

  /// Rounds to `scale` fractional digits. A negative scale rounds to the left of the decimal point.
  package func cut(toScale scale: Int, _ rounding: BigDecimal.Rounding) -> Decimal128 {
    guard var result = bigDecimal?.rounded(toScale: scale, rounding) else { return self }
    result.displayScale = scale
    return Decimal128(result).signed(isNegative)
  }

  /// Rounds this number to an integer using `body`.
  package func roundedToInteger(_ body: (BigDecimal) -> BigDecimal) -> Decimal128 {
    guard let bigDecimal else { return self }
    return Decimal128(body(bigDecimal)).cut(toScale: 0, .halfEven).signed(isNegative)
  }

  /// The zero that represents a result that underflows.
  package static let underflow = Decimal128(
    isNegative: false, coefficient: 0, exponent: exponentMin)

  /// Restores the sign of a result, because `BigDecimal` has no negative zero.
  private func signed(_ isNegative: Bool) -> Decimal128 {
    isNegative ? magnitude.negated : magnitude
  }

  /// A double rounded to 34 digits instead of 15, without trailing zeros after the point.
  package init(allDigitsOf value: Double) {
    guard var exact = BigDecimal(exactly: value) else {
      self.init(value)
      return
    }
    exact.displayScale = exact.minimalScale
    self.init(exact)
  }

  package var squareRoot: Decimal128 {
    guard let bigDecimal else { return isNegative ? .notANumber : self }
    if isNegative { return isZero ? self : .notANumber }
    // Factor out an even power of ten, so that the cost does not depend on the exponent.
    let half = bigDecimal.isZero ? 0 : bigDecimal.leadingDecimalPosition >> 1
    let scaled = bigDecimal.shifted(by: -2 * half)
    let scale = Self.digitCountMax - (scaled.leadingDecimalPosition + 1) / 2
    var root = scaled.squareRoot(scale: scale).shifted(by: half)
    root.displayScale = root.isZero ? -(exponent >> 1) : max(-(exponent >> 1), root.exactScale)
    return Decimal128(root)
  }

  /// Evaluates a function in double precision, which gives about 16 significant digits.
  package func mapDouble(_ body: (Double) -> Double) -> Decimal128 {
    let result = body(double)
    guard result.isFinite, let number = BigDecimal("\(result)".utf8) else {
      return Decimal128(result)
    }
    return Decimal128(number)
  }
}
