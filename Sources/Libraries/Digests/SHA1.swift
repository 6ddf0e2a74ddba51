/// The compression function of SHA-1 (FIPS 180-4, 6.1.2).
enum SHA1 {
  static func compress(_ block: UnsafeRawPointer, into state: Digest.State) {
    withUnsafeTemporaryAllocation(of: UInt32.self, capacity: 80) { w in
      var (a, b, c) = (UInt32(state[0]), UInt32(state[1]), UInt32(state[2]))
      var (d, e) = (UInt32(state[3]), UInt32(state[4]))
      for t in 0..<80 {
        if t < 16 {
          w[t] = block.loadUnaligned(fromByteOffset: t * 4, as: UInt32.self).bigEndian
        } else {
          let mixed: UInt32 = w[t - 3] ^ w[t - 8]
          w[t] = (mixed ^ w[t - 14] ^ w[t - 16]).rotatedRight(31)
        }
        let (mixed, constant): (UInt32, UInt32) =
          switch t / 20 {
          case 0: (b & c | ~b & d, 0x5A82_7999)
          case 1: (b ^ c ^ d, 0x6ED9_EBA1)
          case 2: (b & c | d & (b | c), 0x8F1B_BCDC)
          default: (b ^ c ^ d, 0xCA62_C1D6)
          }
        let next: UInt32 = a.rotatedRight(27) &+ mixed &+ e &+ constant &+ w[t]
        (e, d, c, b, a) = (d, c, b.rotatedRight(2), a, next)
      }
      (state[0], state[1]) = (a.added(to: state[0]), b.added(to: state[1]))
      (state[2], state[3]) = (c.added(to: state[2]), d.added(to: state[3]))
      state[4] = e.added(to: state[4])
    }
  }
}
