import EngineAPI

/// The checksum of any stretch of some bytes in constant time, after one pass over all of them.
///
///     bytes   0 ········ a ·········· b ······· count
///     prefix  C(a) = checksum(0 ..< a),  C(b) = checksum(0 ..< b)
///     a..<b   C(b) ^ C(a) · x^8(b − a)        as polynomials over GF(2), modulo that of CRC32C
///
/// Only every 64th prefix is kept; the few bytes behind it are summed up when they are asked for.
///
/// **Source:** `crc32_combine` of zlib (M. Adler).
struct ChecksumIndex {
  private static let strideSizeBytes = 64
  /// Shorter stretches are summed up as they are.
  private static let directSizeBytesMax = 128
  private static let lowBitCount = 12

  private let bytes: UnsafeRawBufferPointer
  /// Checksums of the first 0, 64, 128 … bytes.
  private var prefixes: [UInt32] = [0]
  /// x to the power of 8n, for n below 4096 and for its multiples.
  private let lowPowers: [UInt32]
  private let highPowers: [UInt32]

  /// - Parameter bytes: must outlive the index.
  init(_ bytes: UnsafeRawBufferPointer) {
    self.bytes = bytes
    prefixes.reserveCapacity(bytes.count / Self.strideSizeBytes + 1)
    var offset = 0
    while offset + Self.strideSizeBytes <= bytes.count {
      let next = UnsafeRawBufferPointer(rebasing: bytes[offset..<offset + Self.strideSizeBytes])
      prefixes.append(CRC32C.checksum(next, after: prefixes[prefixes.count - 1]))
      offset += Self.strideSizeBytes
    }
    // The highest bit is x^0, so this is x^8.
    let low = Self.powers(of: 1 << 23, count: 1 << Self.lowBitCount)
    lowPowers = low
    highPowers = Self.powers(
      of: Self.product(low[low.count - 1], low[1]), count: bytes.count >> Self.lowBitCount + 1)
  }

  /// - Parameter initial: the checksum of what comes before, to go on from.
  func checksum(_ start: Int, _ end: Int, after initial: UInt32) -> UInt32 {
    if end - start <= Self.directSizeBytesMax {
      return CRC32C.checksum(UnsafeRawBufferPointer(rebasing: bytes[start..<end]), after: initial)
    }
    let count = end - start
    let power = Self.product(
      highPowers[count >> Self.lowBitCount], lowPowers[count & (1 << Self.lowBitCount - 1)])
    return prefix(end) ^ Self.product(power, prefix(start) ^ initial)
  }

  private func prefix(_ end: Int) -> UInt32 {
    let index = end / Self.strideSizeBytes
    let rest = UnsafeRawBufferPointer(rebasing: bytes[index * Self.strideSizeBytes..<end])
    return CRC32C.checksum(rest, after: prefixes[index])
  }

  private static func powers(of base: UInt32, count: Int) -> [UInt32] {
    var powers: [UInt32] = [1 << 31]
    powers.reserveCapacity(count)
    while powers.count < count { powers.append(product(powers[powers.count - 1], base)) }
    return powers
  }

  private static func product(_ a: UInt32, _ b: UInt32) -> UInt32 {
    var product: UInt32 = 0
    var factor = b
    var rest = a
    while rest != 0 {
      if rest >> 31 == 1 { product ^= factor }
      factor = factor >> 1 ^ (factor & 1 == 1 ? 0x82F6_3B78 : 0)
      rest <<= 1
    }
    return product
  }
}
