/// The hash function that routes documents to shards and assigns terms to partitions.
///
/// **Source:** Appleby, MurmurHash3 x86 32.
enum Murmur3 {
  static func hash(_ bytes: [UInt8], seed: UInt32 = 0) -> Int32 {
    var hash = seed
    func mixed(_ value: UInt32) -> UInt32 {
      let product = value &* 0xCC9E_2D51
      return (product << 15 | product >> 17) &* 0x1B87_3593
    }
    let tail = bytes.count / 4 * 4
    for start in stride(from: 0, to: tail, by: 4) {
      let block = (0..<4).reduce(UInt32(0)) { $0 | UInt32(bytes[start + $1]) << UInt32($1 * 8) }
      hash ^= mixed(block)
      hash = (hash << 13 | hash >> 19) &* 5 &+ 0xE654_6B64
    }
    var rest: UInt32 = 0
    for index in tail..<bytes.count { rest |= UInt32(bytes[index]) << UInt32((index - tail) * 8) }
    if tail < bytes.count { hash ^= mixed(rest) }
    hash ^= UInt32(truncatingIfNeeded: bytes.count)
    hash = (hash ^ hash >> 16) &* 0x85EB_CA6B
    hash = (hash ^ hash >> 13) &* 0xC2B2_AE35
    return Int32(bitPattern: hash ^ hash >> 16)
  }

  /// Hashes a string's UTF-16 code units, two bytes each, as Java represents it.
  static func hash(_ text: String) -> Int32 {
    hash(text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] })
  }
}
