extension BigDecimal {
  /// What becomes of decimals that are cut off.
  public enum Rounding: Sendable {
    /// Half away from zero.
    case halfUp
    /// Half to the even neighbour.
    case halfEven
    case towardsZero
  }

  /// Rounded half away from zero; a negative scale rounds before the point.
  public func rounded(toScale scale: Int) -> BigDecimal { cut(toScale: scale, .halfUp) }

  public func truncated(toScale scale: Int) -> BigDecimal { cut(toScale: scale, .towardsZero) }

  /// - Parameter scale: how many decimals stay; below 0 zeros take the place of digits before the
  ///   point.
  public func cut(toScale scale: Int, _ rounding: Rounding) -> BigDecimal {
    var result = self
    result.displayScale = max(0, scale)
    // Decimal digits kept, counted from the front of the first digit.
    let kept = (weight + 1) * 4 + scale
    if kept < 0 || (kept == 0 && rounding == .towardsZero) {
      return BigDecimal(zeroWithScale: result.displayScale)
    }
    let whole = kept / 4
    if whole >= digits.count { return result }
    // The unit of the last decimal that stays, in its digit.
    let unit = Int32(truncatingIfNeeded: Self.units[4 - kept % 4])
    let extra = digits[whole] % unit
    let isAdding = addsUnit(rounding, extra: extra, unit: unit, at: whole)
    result.digits.removeSubrange((whole + 1)...)
    result.digits[whole] -= extra
    if isAdding { result.add(unit, at: whole) }
    result.strip()
    return result
  }

  /// Whether what is cut off makes the last decimal one more.
  /// - Parameters:
  ///   - extra: the part of the digit at `index` that goes, with all digits behind it.
  ///   - unit: of the last decimal that stays.
  private func addsUnit(_ rounding: Rounding, extra: Int32, unit: Int32, at index: Int) -> Bool {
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

  /// The number times a power of ten, with as many decimals less.
  public func shifted(by exponent: Int) -> BigDecimal {
    var result = self
    result.displayScale -= exponent
    if isZero { return result }
    result.weight += exponent >> 2
    let factor = Int32(truncatingIfNeeded: Self.units[exponent & 3])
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
