import Core

extension Digests {
  /// SHA-1, which names things by their content and protects nothing any more.
  ///
  /// **Source:** RFC 3174.
  static func sha1(_ message: [UInt8]) -> [UInt8] {
    var state: [UInt32] = [0x6745_2301, 0xEFCD_AB89, 0x98BA_DCFE, 0x1032_5476, 0xC3D2_E1F0]
    let padded = padding(message, blockSize: 64, isBigEndian: true)
    func rotate(_ x: UInt32, _ n: UInt32) -> UInt32 { x << n | x >> (32 - n) }
    for block in stride(from: 0, to: padded.count, by: 64) {
      var words = (0..<16).map { index in
        (0..<4).reduce(UInt32(0)) { $0 << 8 | UInt32(padded[block + index * 4 + $1]) }
      }
      for i in 16..<80 {
        words.append(rotate(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1))
      }
      var (a, b, c, d, e) = (state[0], state[1], state[2], state[3], state[4])
      for i in 0..<80 {
        let (f, k): (UInt32, UInt32) =
          switch i / 20 {
          case 0: ((b & c) | (~b & d), 0x5A82_7999)
          case 1: (b ^ c ^ d, 0x6ED9_EBA1)
          case 2: ((b & c) | (b & d) | (c & d), 0x8F1B_BCDC)
          default: (b ^ c ^ d, 0xCA62_C1D6)
          }
        (a, b, c, d, e) = (rotate(a, 5) &+ f &+ e &+ k &+ words[i], a, rotate(b, 30), c, d)
      }
      for (place, value) in [a, b, c, d, e].enumerated() { state[place] &+= value }
    }
    return state.flatMap { word in
      [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: word >> UInt32($0)) }
    }
  }

  /// A digest by the name that functions take; nil if there is none.
  static func named(_ name: String) -> ((digest: ([UInt8]) -> [UInt8], blockSizeBytes: Int))? {
    switch name.lowercased() {
    case "md5": (md5, 64)
    case "sha1": (sha1, 64)
    case "sha224": (sha224, 64)
    case "sha256": (sha256, 64)
    case "sha384": (sha384, 128)
    case "sha512": (sha512, 128)
    default: nil
    }
  }

  /// **Source:** RFC 2104.
  static func authenticate(
    _ message: [UInt8], key: [UInt8], _ digest: ([UInt8]) -> [UInt8], blockSizeBytes: Int
  ) -> [UInt8] {
    var block = key.count > blockSizeBytes ? digest(key) : key
    block += [UInt8](repeating: 0, count: blockSizeBytes - block.count)
    let inner = digest(block.map { $0 ^ 0x36 } + message)
    return digest(block.map { $0 ^ 0x5C } + inner)
  }
}
