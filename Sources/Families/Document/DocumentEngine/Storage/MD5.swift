import Core

/// The message digest that hashed indexes are made with.
///
/// **Source:** RFC 1321.
struct MD5 {
  private var state: (UInt32, UInt32, UInt32, UInt32) = (
    0x6745_2301, 0xEFCD_AB89, 0x98BA_DCFE, 0x1032_5476
  )

  private static let shifts: [UInt32] = [
    7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21,
  ]

  /// 2^32 times the sine of 1, 2, … without its sign.
  private static let constants: [UInt32] = (1...64).map { step in
    let sine = Math.sin(Double(step))
    return UInt32((sine < 0 ? -sine : sine) * 4_294_967_296)
  }

  /// The sixteen bytes of a message's digest.
  static func digest(_ message: [UInt8]) -> [UInt8] {
    var padded = message
    padded.append(0x80)
    while padded.count % 64 != 56 { padded.append(0) }
    padded.append(littleEndian: UInt64(message.count) * 8)
    var digest = MD5()
    for start in stride(from: 0, to: padded.count, by: 64) {
      digest.take(padded[start..<start + 64])
    }
    var result: [UInt8] = []
    for word in [digest.state.0, digest.state.1, digest.state.2, digest.state.3] {
      result.append(littleEndian: word)
    }
    return result
  }

  private mutating func take(_ block: ArraySlice<UInt8>) {
    let words = stride(from: block.startIndex, to: block.endIndex, by: 4).map { place in
      block[place..<place + 4].reversed().reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
    }
    var (a, b, c, d) = state
    for step in 0..<64 {
      let mixed: UInt32
      let word: Int
      switch step / 16 {
      case 0: (mixed, word) = (b & c | ~b & d, step)
      case 1: (mixed, word) = (d & b | ~d & c, (5 * step + 1) % 16)
      case 2: (mixed, word) = (b ^ c ^ d, (3 * step + 5) % 16)
      default: (mixed, word) = (c ^ (b | ~d), 7 * step % 16)
      }
      let sum = a &+ mixed &+ Self.constants[step] &+ words[word]
      let shift = Self.shifts[step / 16 * 4 + step % 4]
      (a, d, c, b) = (d, c, b, b &+ (sum << shift | sum >> (32 - shift)))
    }
    state = (state.0 &+ a, state.1 &+ b, state.2 &+ c, state.3 &+ d)
  }
}
