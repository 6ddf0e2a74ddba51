extension BigDecimal {
  /// The exact sum, with the larger of the operands' scales.
  public static func + (a: BigDecimal, b: BigDecimal) -> BigDecimal {
    let scale = max(a.displayScale, b.displayScale)
    if a.isZero || b.isZero {
      var result = a.isZero ? b : a
      result.displayScale = scale
      return result
    }
    if a.isNegative == b.isNegative { return addMagnitudes(a, b, scale: scale) }
    let order = compareMagnitudes(a, b)
    if order == 0 { return BigDecimal(zeroWithScale: scale) }
    return order > 0
      ? subtractMagnitudes(a, b, scale: scale) : subtractMagnitudes(b, a, scale: scale)
  }

  /// The exact difference, with the larger of the operands' scales.
  public static func - (a: BigDecimal, b: BigDecimal) -> BigDecimal { a + b.negated }

  private static func addMagnitudes(_ a: BigDecimal, _ b: BigDecimal, scale: Int) -> BigDecimal {
    let top = max(a.weight, b.weight)
    let bottom = min(a.weight - a.digits.count, b.weight - b.digits.count) + 1
    let count = top - bottom + 1
    var carry: Int32 = 0
    let digits = [Int32](unsafeUninitializedCapacity: count) { buffer, size in
      for position in bottom...top {
        var sum = a.digit(at: position) + b.digit(at: position) + carry
        carry = 0
        if sum >= base {
          sum -= base
          carry = 1
        }
        buffer[top - position] = sum
      }
      size = count
    }
    var result = BigDecimal(
      isNegative: a.isNegative, weight: top, displayScale: scale, digits: digits)
    if carry > 0 {
      result.digits.insert(carry, at: 0)
      result.weight += 1
    }
    result.strip()
    return result
  }

  /// Subtracts the magnitude of `b` from that of `a`.
  /// - Parameter a: the operand with the larger magnitude; the result takes its sign.
  private static func subtractMagnitudes(
    _ a: BigDecimal, _ b: BigDecimal, scale: Int
  ) -> BigDecimal {
    let top = a.weight
    let bottom = min(a.weight - a.digits.count, b.weight - b.digits.count) + 1
    let count = top - bottom + 1
    let digits = [Int32](unsafeUninitializedCapacity: count) { buffer, size in
      var borrow: Int32 = 0
      for position in bottom...top {
        var difference = a.digit(at: position) - b.digit(at: position) - borrow
        borrow = 0
        if difference < 0 {
          difference += base
          borrow = 1
        }
        buffer[top - position] = difference
      }
      size = count
    }
    var result = BigDecimal(
      isNegative: a.isNegative, weight: top, displayScale: scale, digits: digits)
    result.strip()
    return result
  }

  /// The product, rounded to `scale` fractional digits.
  public static func multiply(_ a: BigDecimal, _ b: BigDecimal, scale: Int) -> BigDecimal {
    let product = a * b
    return product.displayScale == scale ? product : product.rounded(toScale: scale)
  }

  /// The exact product.
  public static func * (a: BigDecimal, b: BigDecimal) -> BigDecimal {
    let scale = a.displayScale + b.displayScale
    if a.isZero || b.isZero { return BigDecimal(zeroWithScale: scale) }
    let digits =
      min(a.digits.count, b.digits.count) >= longCountMin
      ? longProduct(a.digits, b.digits) : shortProduct(a.digits, b.digits)
    var result = BigDecimal(
      isNegative: a.isNegative != b.isNegative, weight: a.weight + b.weight + 1,
      displayScale: scale, digits: digits)
    result.strip()
    return result
  }

  /// Multiplies one result digit at a time, so only the result needs to be allocated.
  private static func shortProduct(_ a: [Int32], _ b: [Int32]) -> [Int32] {
    let count = a.count + b.count
    return a.withUnsafeBufferPointer { a in
      b.withUnsafeBufferPointer { b in
        [Int32](unsafeUninitializedCapacity: count) { buffer, size in
          var sum: Int64 = 0
          for column in stride(from: count - 2, through: 0, by: -1) {
            for index in max(0, column - b.count + 1)...min(column, a.count - 1) {
              sum += Int64(a[index]) * Int64(b[column - index])
            }
            buffer[column + 1] = Int32(truncatingIfNeeded: sum % 10_000)
            sum /= 10_000
          }
          buffer[0] = Int32(truncatingIfNeeded: sum)
          size = count
        }
      }
    }
  }

  /// The quotient, rounded to `scale` fractional digits. `b` must not be zero.
  public static func divide(
    _ a: BigDecimal, _ b: BigDecimal, scale: Int, _ rounding: Rounding = .halfUp
  ) -> BigDecimal {
    precondition(!b.isZero, "the caller must check for division by zero")
    let weight = a.weight - b.weight
    let count = weight + 1 + (scale + 3) / 4 + 1
    if a.isZero || count < 0 { return BigDecimal(zeroWithScale: max(0, scale)) }
    var result = BigDecimal(
      isNegative: a.isNegative != b.isNegative, weight: weight, displayScale: max(0, scale) + 4,
      digits: quotient(a.digits, b.digits, count: max(1, count) + 1))
    result.strip()
    // It is an exact tie only if the division left no remainder.
    let isHalf = rounding == .halfEven && compare(result * b, a) == 0
    return result.rounded(toScale: scale, rounding == .halfEven && !isHalf ? .halfUp : rounding)
  }

  /// Chooses the scale of a quotient: at least 16 significant digits, and no less than the scale of
  /// either input.
  ///
  /// **Source:** PostgreSQL 15, numeric.c: select_div_scale.
  public static func quotientScale(_ a: BigDecimal, _ b: BigDecimal) -> Int {
    var weight = a.weight - b.weight
    // If the dividend's first digit is not greater than the divisor's, assume that the quotient
    // starts one digit further right.
    if a.digits.first ?? 0 <= b.digits.first ?? 0 { weight -= 1 }
    let scale = max(16 - weight * 4, a.displayScale, b.displayScale, 0)
    return min(scale, 1000)
  }

  /// The remainder of truncating integer division. It has the dividend's sign.
  public static func remainder(_ a: BigDecimal, _ b: BigDecimal) -> BigDecimal {
    let quotient = divide(a, b, scale: 0, .towardsZero)
    return a - multiply(b, quotient, scale: b.displayScale)
  }
}
