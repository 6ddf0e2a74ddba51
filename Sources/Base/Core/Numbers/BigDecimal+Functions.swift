/// Square roots, exponentials, logarithms and powers, computed to a given scale.
extension BigDecimal {
  /// Above this absolute weight, the logarithm splits a number into mantissa and exponent first.
  private static let plainWeightMax = 64

  /// The square root, computed by Newton's method and rounded to `scale`.
  public func squareRoot(scale: Int) -> BigDecimal {
    if isZero { return BigDecimal(zeroWithScale: scale) }
    let working = scale + 8
    // Take the initial guess from a `Double` approximation of the leading digits.
    let halfWeight = weight >= 0 ? weight / 2 : -((-weight + 1) / 2)
    var head = self
    head.weight -= halfWeight * 2
    let start = head.double.squareRoot()
    var guess = BigDecimal(Math.format(start, significantDigits: 15).utf8) ?? .one
    guess.weight += halfWeight
    var correctDigits = 14
    let needed = working + max(0, leadingDecimalPosition / 2) + 4
    while true {
      let quotient = BigDecimal.divide(self, guess, scale: working)
      guess = BigDecimal.divide(guess + quotient, .two, scale: working)
      if correctDigits > needed { break }
      correctDigits *= 2
    }
    // The iteration may be off in the last digit, so verify the rounding by squaring exactly.
    let result = guess.rounded(toScale: scale)
    let half = BigDecimal(5, scale: scale + 1)
    let below = result - half
    if !below.isNegative, Self.compare(self, below * below) < 0 {
      return (below - half).rounded(toScale: scale)
    }
    let above = result + half
    if Self.compare(self, above * above) >= 0 { return (above + half).rounded(toScale: scale) }
    return result
  }

  /// e raised to this value, rounded to `scale`.
  ///
  /// **Source:** PostgreSQL 15, numeric.c: exp_var. Halve the argument until it is below 0.01, sum
  /// the Taylor series, then square repeatedly.
  /// - Returns: nil if the result has more digits than PostgreSQL can store.
  public func exponential(scale: Int) -> BigDecimal? {
    if isZero {
      var one = BigDecimal.one
      one.displayScale = scale
      return one
    }
    let estimate = double
    if Swift.abs(estimate) >= 16_383 * 3 {
      return estimate > 0 ? nil : BigDecimal(zeroWithScale: scale)
    }
    let decimalWeight = Int(estimate * 0.434294481903252)
    var reduced = self
    var halvings = 0
    var size = estimate
    while Swift.abs(size) > 0.01 {
      halvings += 1
      size /= 2
    }
    let significant = max(1, decimalWeight + scale + Int(Double(halvings) * 0.301029995663981) + 8)
    let working = max(significant - decimalWeight, scale + 8) + halvings
    if halvings > 0 {
      var divisor = BigDecimal.one
      for _ in 0..<halvings { divisor = divisor * .two }
      reduced = BigDecimal.divide(self, divisor, scale: working)
    }
    var result = BigDecimal.one + reduced
    var term = reduced
    var index: Int64 = 2
    while true {
      term = BigDecimal.multiply(term, reduced, scale: working)
      term = BigDecimal.divide(term, BigDecimal(index), scale: working)
      if term.isZero { break }
      result = result + term
      index += 1
    }
    for _ in 0..<halvings { result = BigDecimal.multiply(result, result, scale: working) }
    return result.rounded(toScale: scale)
  }

  /// The natural logarithm of a positive number, rounded to `scale`.
  ///
  /// **Source:** PostgreSQL 15, numeric.c: ln_var. Take square roots until x is within 0.9…1.1,
  /// then use `ln x = 2 (z + z³/3 + z⁵/5 …)` with `z = (x − 1) / (x + 1)`.
  public func naturalLogarithm(scale: Int) -> BigDecimal {
    let working = scale + 16
    if Swift.abs(weight) > Self.plainWeightMax {
      // ln (m · 10000ʷ) = ln m + w · ln 10000, where m is needed only to the requested precision.
      var head = self
      head.weight = 0
      let rest = BigDecimal(10_000).naturalLogarithm(scale: working) * BigDecimal(Int64(weight))
      let sum = head.keeping(significantDigits: working + 8).naturalLogarithm(scale: working) + rest
      return sum.rounded(toScale: scale)
    }
    var x = self
    var factor = BigDecimal.two
    let low = BigDecimal(9, scale: 1)
    let high = BigDecimal(11, scale: 1)
    // A small number needs extra fractional digits for its first square root; later roots lose no
    // precision.
    var rootScale = working + max(0, -leadingDecimalPosition)
    while BigDecimal.compare(x, low) <= 0 || BigDecimal.compare(x, high) >= 0 {
      x = x.squareRoot(scale: rootScale)
      factor = factor * .two
      rootScale = working + max(0, -x.leadingDecimalPosition)
    }
    let z = BigDecimal.divide(x - .one, x + .one, scale: working)
    let square = BigDecimal.multiply(z, z, scale: working)
    var power = z
    var sum = z
    var index: Int64 = 3
    while true {
      power = BigDecimal.multiply(power, square, scale: working)
      if power.isZero { break }
      sum = sum + BigDecimal.divide(power, BigDecimal(index), scale: working)
      index += 2
    }
    return BigDecimal.multiply(sum, factor, scale: scale)
  }

  /// Estimates the decimal weight of this value's natural logarithm.
  ///
  /// **Source:** PostgreSQL 15, numeric.c: estimate_ln_dweight.
  public var logarithmWeightEstimate: Int {
    let low = BigDecimal(9, scale: 1)
    let high = BigDecimal(11, scale: 1)
    if BigDecimal.compare(self, low) >= 0, BigDecimal.compare(self, high) <= 0 {
      let x = self - .one
      guard let first = x.digits.first else { return 0 }
      return x.weight * 4 + Int(log10(Double(first)))
    }
    guard !digits.isEmpty else { return 0 }
    var head = Int(digits[0])
    var headWeight = weight * 4
    if digits.count > 1 {
      head = head * 10_000 + Int(digits[1])
      headWeight -= 4
    }
    let logarithm = Math.log(Double(head)) + Double(headWeight) * 2.302585092994046
    return Int(log10(Swift.abs(logarithm)))
  }

  /// Raises the value to an integer power, rounded to `scale`, with enough intermediate precision.
  ///
  /// Negative powers of zero are undefined.
  /// - Parameter poll: called before each multiplication; it can throw to cancel the computation.
  /// - Returns: nil if the result has more digits than PostgreSQL can store.
  public func power<Stop: Error>(
    integer exponent: Int, scale: Int, poll: () throws(Stop) -> Void
  ) throws(Stop) -> BigDecimal? {
    var magnitude = exponent.magnitude
    if exponent == 0 { return BigDecimal.one.rounded(toScale: scale) }
    if isZero { return BigDecimal(zeroWithScale: scale) }
    // The working precision is the result's integer digits, plus its scale, plus guard digits.
    let logarithm =
      (Double(digits[0]) + (digits.count > 1 ? Double(digits[1]) / 10_000 : 0))
    let decimalWeight = Double(exponent) * (log10(logarithm) + Double(weight) * 4)
    if decimalWeight > 131_073 { return nil }
    if decimalWeight + 1 < -Double(scale) {
      return BigDecimal(zeroWithScale: scale)
    }
    let significant = max(1, Int(decimalWeight)) + scale + 24
    var square = self
    var result = BigDecimal.one
    while magnitude > 0 {
      try poll()
      if magnitude & 1 == 1 {
        result = (result * square).keeping(significantDigits: significant)
      }
      magnitude >>= 1
      if magnitude > 0 { square = (square * square).keeping(significantDigits: significant) }
    }
    if exponent < 0 { result = BigDecimal.divide(.one, result, scale: scale) }
    return result.rounded(toScale: scale)
  }

  private func keeping(significantDigits count: Int) -> BigDecimal {
    let scale = count - leadingDecimalPosition
    return scale < displayScale ? rounded(toScale: scale) : self
  }
}

/// The base-10 logarithm.
private func log10(_ x: Double) -> Double { Math.log(x) / 2.302585092994046 }
