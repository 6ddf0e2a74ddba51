/// The Blowfish cipher, whose expensive key schedule is the basis of bcrypt.
///
/// Its initial tables are the fractional digits of π, which are computed once.
///
/// **Source:** Schneier, *Description of a New Variable-Length Key, 64-Bit Block Cipher* (1994).
struct Blowfish {
  private static let subkeyCount = 18
  private static let boxSize = 256

  private var subkeys: [UInt32]
  /// The four S-boxes, concatenated.
  private var boxes: [UInt32]

  init() {
    subkeys = Array(Self.digits[..<Self.subkeyCount])
    boxes = Array(Self.digits[Self.subkeyCount...])
  }

  /// Runs the key schedule, mixing in `salt` if it is not empty.
  mutating func expand(key: [UInt8], salt: [UInt8]) {
    var keyIndex = 0
    for index in subkeys.indices {
      var word: UInt32 = 0
      for _ in 0..<4 {
        word = word << 8 | UInt32(key[keyIndex])
        keyIndex = (keyIndex + 1) % key.count
      }
      subkeys[index] ^= word
    }
    let words = stride(from: 0, to: salt.count, by: 4).map { Self.word(salt, at: $0) }
    var left: UInt32 = 0
    var right: UInt32 = 0
    var turn = 0
    func mix(_ left: inout UInt32, _ right: inout UInt32) {
      guard !words.isEmpty else { return }
      left ^= words[turn % 4]
      right ^= words[(turn + 1) % 4]
      turn += 2
    }
    for index in stride(from: 0, to: Self.subkeyCount, by: 2) {
      mix(&left, &right)
      encrypt(&left, &right)
      subkeys[index] = left
      subkeys[index + 1] = right
    }
    for index in stride(from: 0, to: boxes.count, by: 2) {
      mix(&left, &right)
      encrypt(&left, &right)
      boxes[index] = left
      boxes[index + 1] = right
    }
  }

  func encrypt(_ left: inout UInt32, _ right: inout UInt32) {
    boxes.withUnsafeBufferPointer { boxes in
      for round in 0..<16 {
        left ^= subkeys[round]
        let sum = boxes[Int(left >> 24)] &+ boxes[Self.boxSize + Int(left >> 16 & 255)]
        let mixed =
          (sum ^ boxes[2 * Self.boxSize + Int(left >> 8 & 255)])
          &+ boxes[3 * Self.boxSize + Int(left & 255)]
        (left, right) = (right ^ mixed, left)
      }
    }
    (left, right) = (right ^ subkeys[17], left ^ subkeys[16])
  }

  static func word(_ bytes: [UInt8], at start: Int) -> UInt32 {
    (0..<4).reduce(UInt32(0)) { $0 << 8 | UInt32(bytes[start + $1]) }
  }

  /// The fractional part of π in 32-bit words, computed in fixed point as 16 arctan(1/5) − 4
  /// arctan(1/239).
  private static let digits: [UInt32] = {
    let count = subkeyCount + 4 * boxSize
    // Two extra guard words absorb the rounding error.
    var sum = arctangent(ofInverse: 5, times: 16, wordCount: count + 3)
    subtract(arctangent(ofInverse: 239, times: 4, wordCount: count + 3), from: &sum)
    return Array(sum[1...count])
  }()

  /// Returns `factor` × arctan(1/`divisor`) in fixed point: the integer word, then the fraction
  /// words.
  private static func arctangent(
    ofInverse divisor: UInt64, times factor: UInt32, wordCount: Int
  ) -> [UInt32] {
    var power = [UInt32](repeating: 0, count: wordCount)
    power[0] = factor
    divide(&power, by: divisor)
    var sum = power
    var odd: UInt64 = 1
    var isNegative = false
    while power.contains(where: { $0 != 0 }) {
      divide(&power, by: divisor * divisor)
      odd += 2
      isNegative.toggle()
      var term = power
      divide(&term, by: odd)
      if isNegative { subtract(term, from: &sum) } else { add(term, to: &sum) }
    }
    return sum
  }

  private static func divide(_ number: inout [UInt32], by divisor: UInt64) {
    var rest: UInt64 = 0
    for index in number.indices {
      let value = rest << 32 | UInt64(number[index])
      number[index] = UInt32(truncatingIfNeeded: value / divisor)
      rest = value % divisor
    }
  }

  private static func add(_ other: [UInt32], to number: inout [UInt32]) {
    var carry: UInt64 = 0
    for index in number.indices.reversed() {
      let value = UInt64(number[index]) + UInt64(other[index]) + carry
      number[index] = UInt32(truncatingIfNeeded: value)
      carry = value >> 32
    }
  }

  private static func subtract(_ other: [UInt32], from number: inout [UInt32]) {
    var borrow: UInt32 = 0
    for index in number.indices.reversed() {
      let (first, low) = number[index].subtractingReportingOverflow(other[index])
      let (second, high) = first.subtractingReportingOverflow(borrow)
      number[index] = second
      borrow = low || high ? 1 : 0
    }
  }
}
