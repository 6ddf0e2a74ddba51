/// The hash function that Kafka's clients use to partition records by key.
///
/// **Source:** Austin Appleby, MurmurHash2; the seed is that of Kafka's `Utils.murmur2`.
enum Murmur2 {
  private static let seed: UInt32 = 0x9747_B28C
  private static let multiplier: UInt32 = 0x5BD1_E995

  static func hash(_ bytes: UnsafeRawBufferPointer) -> Int32 {
    var hash = seed ^ UInt32(truncatingIfNeeded: bytes.count)
    var offset = 0
    while bytes.count - offset >= 4 {
      var word = UInt32(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt32.self))
      word &*= multiplier
      word ^= word >> 24
      word &*= multiplier
      hash &*= multiplier
      hash ^= word
      offset += 4
    }
    let rest = bytes.count - offset
    if rest > 0 {
      for index in (0..<rest).reversed() {
        hash ^= UInt32(bytes[offset + index]) << UInt32(8 * index)
      }
      hash &*= multiplier
    }
    hash ^= hash >> 13
    hash &*= multiplier
    hash ^= hash >> 15
    return Int32(bitPattern: hash)
  }

  static func hash(_ bytes: [UInt8]) -> Int32 { bytes.withUnsafeBytes { hash($0) } }

  /// Returns a key's partition, which is stable as long as the partition count does not change.
  static func partition(of key: [UInt8], among count: Int) -> Int {
    Int(hash(key) & Int32.max) % max(1, count)
  }
}
