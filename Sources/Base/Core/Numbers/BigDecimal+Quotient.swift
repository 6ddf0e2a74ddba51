/// Long division.
extension BigDecimal {
  private static let pairBase: Int64 = 100_000_000

  /// The first `count` digits of `a / b`, treating the leading digits of both as having the same
  /// weight.
  ///
  /// **Source:** Knuth 1997, volume 2, 4.3.1, algorithm D, on pairs of digits (base 10⁸).
  static func quotient(_ a: [Int32], _ b: [Int32], count: Int) -> [Int32] {
    if b.count <= 3 { return shortQuotient(a, b, count: count) }
    let pairCount = count / 2 + 1
    // The divisor and the remainder each have one extra leading digit.
    let divisorSize = (b.count + 1) / 2 + 1
    return withUnsafeTemporaryAllocation(
      of: Int64.self, capacity: pairCount + 2 * divisorSize
    ) { memory in
      let divisor = UnsafeMutableBufferPointer(rebasing: memory[..<divisorSize])
      let remainder = UnsafeMutableBufferPointer(rebasing: memory[divisorSize...])
      let factor = pairBase / (pair(b, at: 0) + 1)
      scale(b, by: factor, into: divisor)
      scale(a, by: factor, into: remainder)
      return [Int32](unsafeUninitializedCapacity: count) { buffer, size in
        for position in 0..<pairCount {
          let digit = nextDigit(of: remainder, at: position, by: divisor)
          // The first pair is below 10000, so only its low half produces a digit.
          if position > 0 { buffer[2 * position - 1] = Int32(truncatingIfNeeded: digit / 10_000) }
          if 2 * position < count {
            buffer[2 * position] = Int32(truncatingIfNeeded: digit % 10_000)
          }
        }
        size = count
      }
    }
  }

  /// Short division, for a divisor so small that the remainder with one more digit fits in a word.
  private static func shortQuotient(_ a: [Int32], _ b: [Int32], count: Int) -> [Int32] {
    let divisor = b.reduce(UInt64(0)) { $0 * 10_000 + UInt64(truncatingIfNeeded: $1) }
    return [Int32](unsafeUninitializedCapacity: count) { buffer, size in
      var remainder: UInt64 = 0
      for next in 0..<(b.count - 1 + count) {
        remainder = remainder * 10_000 + (next < a.count ? UInt64(truncatingIfNeeded: a[next]) : 0)
        if next < b.count - 1 { continue }
        let digit = remainder / divisor
        remainder -= digit * divisor
        buffer[next - b.count + 1] = Int32(truncatingIfNeeded: digit)
      }
      size = count
    }
  }

  @inline(__always)
  private static func pair(_ digits: [Int32], at index: Int) -> Int64 {
    let low = 2 * index + 1 < digits.count ? digits[2 * index + 1] : 0
    return Int64(digits[2 * index] * 10_000 + low)
  }

  /// Multiplies `digits` by `factor` into `output`: the carry first, then as many pairs as fit.
  private static func scale(
    _ digits: [Int32], by factor: Int64, into output: UnsafeMutableBufferPointer<Int64>
  ) {
    output.initialize(repeating: 0)
    var carry: Int64 = 0
    for index in stride(from: (digits.count - 1) / 2, through: 0, by: -1) {
      let product = pair(digits, at: index) * factor + carry
      carry = product / pairBase
      if index + 1 < output.count { output[index + 1] = product % pairBase }
    }
    output[0] = carry
  }

  /// Computes the next quotient digit and subtracts that multiple of the divisor from the
  /// remainder.
  @inline(__always)
  private static func nextDigit(
    of remainder: UnsafeMutableBufferPointer<Int64>, at position: Int,
    by divisor: UnsafeMutableBufferPointer<Int64>
  ) -> Int64 {
    let head = remainder[position] * pairBase + remainder[position + 1]
    var guess = min(head / divisor[1], pairBase - 1)
    while guess > 0,
      guess * divisor[2] > (head - guess * divisor[1]) * pairBase + remainder[position + 2]
    {
      guess -= 1
    }
    if guess == 0 { return 0 }
    var carry: Int64 = 0
    for index in stride(from: divisor.count - 1, to: 0, by: -1) {
      carry &+= divisor[index] &* guess
      // A negative difference borrows one, which is folded into the carry.
      let quotient = carry / pairBase
      let difference = remainder[position &+ index] &- (carry &- quotient &* pairBase)
      let borrow = difference >> 63
      remainder[position &+ index] = difference &+ (borrow & pairBase)
      carry = quotient &- borrow
    }
    remainder[position] -= carry
    if remainder[position] >= 0 { return guess }
    addBack(divisor, to: remainder, at: position)
    return guess - 1
  }

  private static func addBack(
    _ divisor: UnsafeMutableBufferPointer<Int64>, to remainder: UnsafeMutableBufferPointer<Int64>,
    at position: Int
  ) {
    var carry: Int64 = 0
    for index in stride(from: divisor.count - 1, to: 0, by: -1) {
      let sum = remainder[position + index] + divisor[index] + carry
      carry = sum >= pairBase ? 1 : 0
      remainder[position + index] = sum >= pairBase ? sum - pairBase : sum
    }
    remainder[position] += carry
  }
}
