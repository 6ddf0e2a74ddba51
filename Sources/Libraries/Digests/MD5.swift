import Core

/// The compression function of MD5 (RFC 1321, 3.4).
enum MD5 {
  /// SHA-1 starts with the same four words, and adds the fifth.
  static let initialState: [UInt64] = [
    0x6745_2301, 0xEFCD_AB89, 0x98BA_DCFE, 0x1032_5476, 0xC3D2_E1F0, 0, 0, 0,
  ]
  private static let sines = (1...64).map { UInt32(abs(Math.sin(Double($0))) * 4_294_967_296) }
  private static let shifts: [UInt32] = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21]

  static func compress(_ block: UnsafeRawPointer, into state: Digest.State) {
    var (a, b, c, d) = (UInt32(state[0]), UInt32(state[1]), UInt32(state[2]), UInt32(state[3]))
    let (sines, shifts) = (sines, shifts)
    for step in 0..<64 {
      let (mixed, index): (UInt32, Int) =
        switch step / 16 {
        case 0: (b & c | ~b & d, step)
        case 1: (d & b | ~d & c, 5 * step + 1)
        case 2: (b ^ c ^ d, 3 * step + 5)
        default: (c ^ (b | ~d), 7 * step)
        }
      let word = block.loadUnaligned(fromByteOffset: index % 16 * 4, as: UInt32.self).littleEndian
      let sum = a &+ mixed &+ sines[step] &+ word
      (a, d, c, b) = (d, c, b, b &+ sum.rotatedRight(32 - shifts[step / 16 * 4 + step % 4]))
    }
    (state[0], state[1]) = (a.added(to: state[0]), b.added(to: state[1]))
    (state[2], state[3]) = (c.added(to: state[2]), d.added(to: state[3]))
  }
}

extension UInt32 {
  func rotatedRight(_ count: UInt32) -> UInt32 { self &>> count | self &<< (32 &- count) }

  /// The sum with a word of the state, modulo 2³².
  func added(to word: UInt64) -> UInt64 { UInt64(UInt32(word) &+ self) }
}
