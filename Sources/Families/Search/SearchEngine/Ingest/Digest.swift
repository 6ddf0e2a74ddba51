import Core

/// Short sums of long texts, as others compute them, too.
///
/// **Source:** RFC 1321 for MD5; FIPS 180-4 for the others.
enum Digest: String, CaseIterable {
  case md5 = "MD5"
  case sha1 = "SHA-1"
  case sha256 = "SHA-256"

  func hash(_ bytes: [UInt8]) -> [UInt8] {
    var message = bytes + [0x80]
    while message.count % 64 != 56 { message.append(0) }
    let bitCount = UInt64(bytes.count) &* 8
    let shifts = (0..<8).map { UInt64(self == .md5 ? $0 : 7 - $0) * 8 }
    message += shifts.map { UInt8(truncatingIfNeeded: bitCount >> $0) }
    var state: [UInt32] =
      self == .sha256
      ? Self.roots(of: 8, power: 0.5)
      : [0x6745_2301, 0xEFCD_AB89, 0x98BA_DCFE, 0x1032_5476, 0xC3D2_E1F0]
    if self == .md5 { state.removeLast() }
    for start in stride(from: 0, to: message.count, by: 64) {
      let words = (0..<16).map { word in
        (0..<4).reduce(UInt32(0)) { sum, byte in
          sum | UInt32(message[start + word * 4 + byte])
            << UInt32((self == .md5 ? byte : 3 - byte) * 8)
        }
      }
      let next =
        switch self {
        case .md5: Self.md5(state, words)
        case .sha1: Self.sha1(state, words)
        case .sha256: Self.sha256(state, words)
        }
      state = zip(state, next).map { $0 &+ $1 }
    }
    return state.flatMap { word in
      (0..<4).map { UInt8(truncatingIfNeeded: word >> UInt32((self == .md5 ? $0 : 3 - $0) * 8)) }
    }
  }

  private static func left(_ word: UInt32, _ count: UInt32) -> UInt32 {
    word << count | word >> (32 - count)
  }

  /// The first digits behind the point of the roots of the first prime numbers.
  private static func roots(of count: Int, power: Double) -> [UInt32] {
    var primes: [Int] = []
    var number = 2
    while primes.count < count {
      if primes.allSatisfy({ number % $0 != 0 }) { primes.append(number) }
      number += 1
    }
    return primes.map { prime in
      let root = power == 0.5 ? Double(prime).squareRoot() : Math.cubeRoot(Double(prime))
      return UInt32((root - root.rounded(.down)) * 4_294_967_296)
    }
  }

  private static let cubeRoots = roots(of: 64, power: 1 / 3)

  private static let sines = (1...64).map {
    UInt32((Math.sin(Double($0)).magnitude * 4_294_967_296))
  }

  private static func md5(_ state: [UInt32], _ words: [UInt32]) -> [UInt32] {
    let turns: [[UInt32]] = [[7, 12, 17, 22], [5, 9, 14, 20], [4, 11, 16, 23], [6, 10, 15, 21]]
    var (a, b, c, d) = (state[0], state[1], state[2], state[3])
    for step in 0..<64 {
      let (mixed, word): (UInt32, Int) =
        switch step / 16 {
        case 0: (b & c | ~b & d, step)
        case 1: (d & b | ~d & c, (5 * step + 1) % 16)
        case 2: (b ^ c ^ d, (3 * step + 5) % 16)
        default: (c ^ (b | ~d), 7 * step % 16)
        }
      let sum = a &+ mixed &+ sines[step] &+ words[word]
      (a, d, c, b) = (d, c, b, b &+ left(sum, turns[step / 16][step % 4]))
    }
    return [a, b, c, d]
  }

  private static func sha1(_ state: [UInt32], _ words: [UInt32]) -> [UInt32] {
    var words = words
    for place in 16..<80 {
      words.append(
        left(words[place - 3] ^ words[place - 8] ^ words[place - 14] ^ words[place - 16], 1))
    }
    var (a, b, c, d, e) = (state[0], state[1], state[2], state[3], state[4])
    for step in 0..<80 {
      let (mixed, constant): (UInt32, UInt32) =
        switch step / 20 {
        case 0: (b & c | ~b & d, 0x5A82_7999)
        case 1: (b ^ c ^ d, 0x6ED9_EBA1)
        case 2: (b & c | b & d | c & d, 0x8F1B_BCDC)
        default: (b ^ c ^ d, 0xCA62_C1D6)
        }
      let next = left(a, 5) &+ mixed &+ e &+ constant &+ words[step]
      (e, d, c, b, a) = (d, c, left(b, 30), a, next)
    }
    return [a, b, c, d, e]
  }

  private static func sha256(_ state: [UInt32], _ words: [UInt32]) -> [UInt32] {
    func right(_ word: UInt32, _ count: UInt32) -> UInt32 { left(word, 32 - count) }
    var words = words
    for place in 16..<64 {
      let (x, y) = (words[place - 15], words[place - 2])
      let first = right(x, 7) ^ right(x, 18) ^ x >> 3
      let second = right(y, 17) ^ right(y, 19) ^ y >> 10
      words.append(words[place - 16] &+ first &+ words[place - 7] &+ second)
    }
    var own = state
    for step in 0..<64 {
      let (a, e) = (own[0], own[4])
      let choice = e & own[5] ^ ~e & own[6]
      let majority = a & own[1] ^ a & own[2] ^ own[1] & own[2]
      let first = right(e, 6) ^ right(e, 11) ^ right(e, 25)
      let second = right(a, 2) ^ right(a, 13) ^ right(a, 22)
      let sum = own[7] &+ first &+ choice &+ cubeRoots[step] &+ words[step]
      own = [sum &+ second &+ majority, a, own[1], own[2], own[3] &+ sum, e, own[5], own[6]]
    }
    return own
  }
}
