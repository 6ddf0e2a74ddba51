extension BigDecimal {
  /// The rounding mode for discarded digits.
  public enum Rounding: Sendable {
    /// Rounds to nearest, with ties away from zero.
    case halfUp
    /// Rounds to nearest, with ties to even.
    case halfEven
    case towardsZero
  }

  /// Rounds to nearest, with ties away from zero. A negative scale rounds to the left of the
  /// decimal point.
  public func rounded(toScale scale: Int) -> BigDecimal { rounded(toScale: scale, .halfUp) }

  public func truncated(toScale scale: Int) -> BigDecimal { rounded(toScale: scale, .towardsZero) }

  /// Rounds with the given rounding mode.
  /// - Parameter scale: the number of fractional digits to keep. A negative scale zeroes that many
  ///   digits before the decimal point.
  public func rounded(toScale scale: Int, _ rounding: Rounding) -> BigDecimal {
    var result = self
    result.displayScale = max(0, scale)
    // The number of decimal digits to keep, counted from the start of the first base-10000 digit.
    let kept = (weight + 1) * 4 + scale
    if kept < 0 || (kept == 0 && rounding == .towardsZero) {
      return BigDecimal(zeroWithScale: result.displayScale)
    }
    let whole = kept / 4
    if whole >= digits.count { return result }
    // The value of one unit in the last retained decimal position, within its base-10000 digit.
    let unit = Int32(truncatingIfNeeded: Self.powersOfTen[4 - kept % 4])
    let extra = digits[whole] % unit
    let isAdding = roundsUp(rounding, extra: extra, unit: unit, at: whole)
    result.digits.removeSubrange((whole + 1)...)
    result.digits[whole] -= extra
    if isAdding { result.add(unit, at: whole) }
    result.strip()
    return result
  }

  /// Whether rounding increments the last retained decimal digit.
  /// - Parameters:
  ///   - extra: the discarded part of the digit at `index`. All later digits are discarded too.
  ///   - unit: the value of one unit in the last retained decimal position.
  private func roundsUp(_ rounding: Rounding, extra: Int32, unit: Int32, at index: Int) -> Bool {
    if rounding == .towardsZero || extra * 2 < unit { return false }
    if rounding == .halfUp || extra * 2 > unit || index + 1 < digits.count { return true }
    let last = unit == Self.base ? (index > 0 ? digits[index - 1] : 0) : digits[index] / unit
    return last % 2 == 1
  }

  private mutating func add(_ unit: Int32, at start: Int) {
    digits[start] += unit
    var index = start
    while digits[index] >= Self.base {
      digits[index] -= Self.base
      if index == 0 {
        digits.insert(1, at: 0)
        weight += 1
        return
      }
      index -= 1
      digits[index] += 1
    }
  }

  /// Multiplies by `10^exponent` and reduces the display scale by `exponent`.
  public func shifted(by exponent: Int) -> BigDecimal {
    var result = self
    result.displayScale -= exponent
    if isZero { return result }
    result.weight += exponent >> 2
    let factor = Int32(truncatingIfNeeded: Self.powersOfTen[exponent & 3])
    if factor == 1 { return result }
    var carry: Int32 = 0
    for index in digits.indices.reversed() {
      let product = digits[index] * factor + carry
      carry = product / Self.base
      result.digits[index] = product % Self.base
    }
    if carry > 0 {
      result.digits.insert(carry, at: 0)
      result.weight += 1
    }
    result.strip()
    return result
  }

  public var floor: BigDecimal {
    let whole = truncated(toScale: 0)
    return isNegative && BigDecimal.compare(whole, self) != 0 ? whole - .one : whole
  }

  public var ceiling: BigDecimal {
    let whole = truncated(toScale: 0)
    return !isNegative && BigDecimal.compare(whole, self) != 0 ? whole + .one : whole
  }
}
