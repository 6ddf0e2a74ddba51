/// Arithmetic on long operands. Pairs of base-10000 digits are combined into base-10⁸ digits, which
/// saves three quarters of the multiplications.
extension BigDecimal {
  private static let longBase: UInt64 = 100_000_000
  /// Below this digit count, converting to base 10⁸ costs more than it saves.
  static let longCountMin = 8

  /// Multiplies two digit arrays. The result has `a.count + b.count` digits.
  static func longProduct(_ a: [Int32], _ b: [Int32]) -> [Int32] {
    let (x, y) = (paired(a), paired(b))
    var sums = [UInt64](repeating: 0, count: x.count + y.count)
    for (start, factor) in x.enumerated() where factor != 0 {
      sums.withUnsafeMutableBufferPointer { sums in
        y.withUnsafeBufferPointer { y in
          let factor = UInt64(factor)
          for index in y.indices { sums[start &+ index] &+= factor &* UInt64(y[index]) }
        }
      }
      // A 64-bit sum holds only 2^64 / 10^16 products, so propagate carries periodically.
      if start % 1024 == 1023 { carry(&sums) }
    }
    carry(&sums)
    return unpaired(sums, count: a.count + b.count)
  }

  /// Combines digit pairs into base-10⁸ digits, least significant first.
  private static func paired(_ digits: [Int32]) -> [UInt32] {
    let count = (digits.count + 1) / 2
    return [UInt32](unsafeUninitializedCapacity: count) { buffer, size in
      for index in 0..<count {
        let low = digits.count - 1 - 2 * index
        let high = low > 0 ? digits[low - 1] : 0
        buffer[index] = UInt32(truncatingIfNeeded: high * 10_000 + digits[low])
      }
      size = count
    }
  }

  /// The inverse of ``paired(_:)``, producing `count` digits.
  private static func unpaired(_ numbers: [UInt64], count: Int) -> [Int32] {
    [Int32](unsafeUninitializedCapacity: count) { buffer, size in
      for (index, number) in numbers.enumerated() {
        let low = count - 1 - 2 * index
        if low >= 0 { buffer[low] = Int32(truncatingIfNeeded: number % 10_000) }
        if low > 0 { buffer[low - 1] = Int32(truncatingIfNeeded: number / 10_000) }
      }
      size = count
    }
  }

  private static func carry(_ sums: inout [UInt64]) {
    var carry: UInt64 = 0
    for index in sums.indices {
      let sum = sums[index] + carry
      carry = sum / longBase
      sums[index] = sum % longBase
    }
  }

  /// Computes n!, the product 1 · 2 · … · n.
  /// - Parameter poll: called periodically; it can throw to cancel the computation.
  public static func factorial<Stop: Error>(
    _ n: Int64, poll: () throws(Stop) -> Void
  ) throws(Stop) -> BigDecimal {
    var numbers: [UInt64] = [1]
    var next: UInt64 = 2
    while next <= n.magnitude {
      // Multiply by two factors at once; their product times a base-10⁸ digit still fits in a word.
      let factor = next < n.magnitude ? next * (next + 1) : next
      next += 2
      var carry: UInt64 = 0
      for index in numbers.indices {
        let product = numbers[index] * factor + carry
        carry = product / longBase
        numbers[index] = product % longBase
      }
      while carry > 0 {
        numbers.append(carry % longBase)
        carry /= longBase
      }
      if next % 64 == 0 { try poll() }
    }
    return BigDecimal(paired: numbers, isNegative: false)
  }

  /// Creates an integer from paired digits.
  /// - Parameter numbers: the base-10⁸ digits, least significant first.
  init(paired numbers: [UInt64], isNegative: Bool) {
    let count = numbers.count * 2
    self.init(
      isNegative: isNegative, weight: count - 1, displayScale: 0,
      digits: Self.unpaired(numbers, count: count))
    strip()
  }
}
