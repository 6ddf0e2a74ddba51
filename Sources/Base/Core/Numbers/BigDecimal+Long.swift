/// Long numbers: two digits of base 10000 are taken as one of 10⁸, which saves three quarters of
/// the products.
extension BigDecimal {
  private static let longBase: UInt64 = 100_000_000
  /// With fewer digits than these the rearrangement costs more than it saves.
  static let longCountMin = 8

  /// The digits of a product, as many as both have.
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
      // 2^64 / 10^16 products fit in a sum.
      if start % 1024 == 1023 { carry(&sums) }
    }
    carry(&sums)
    return unpaired(sums, count: a.count + b.count)
  }

  /// Least significant first.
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

  /// The way back of ``paired(_:)``, with `count` digits.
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

  /// 1 · 2 · … · n.
  /// - Parameter poll: called now and then, to end what takes too long.
  public static func factorial<Stop: Error>(
    _ n: Int64, poll: () throws(Stop) -> Void
  ) throws(Stop) -> BigDecimal {
    var numbers: [UInt64] = [1]
    var next: UInt64 = 2
    while next <= n.magnitude {
      // Two factors at a time still fit in a word with a number of the base.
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

  /// - Parameter numbers: base 10⁸, least significant first.
  init(paired numbers: [UInt64], isNegative: Bool) {
    let count = numbers.count * 2
    self.init(
      isNegative: isNegative, weight: count - 1, displayScale: 0,
      digits: Self.unpaired(numbers, count: count))
    strip()
  }
}
