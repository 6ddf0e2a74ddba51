import EngineAPI

/// Computes the checksum of any range of a buffer in constant time, after one pass over the buffer.
///
///     bytes   0 ········ a ·········· b ······· count
///     prefix  C(a) = checksum(0 ..< a),  C(b) = checksum(0 ..< b)
///     a..<b   C(b) ^ C(a) · x^8(b − a)        over GF(2), modulo the CRC32C polynomial
///
/// Only every 64th prefix checksum is stored; the few bytes after it are checksummed on demand.
///
/// **Source:** `crc32_combine` of zlib (M. Adler).
struct ChecksumIndex {
  private static let strideSizeBytes = 64
  /// Ranges up to this size are checksummed directly.
  private static let directSizeBytesMax = 128
  private static let lowBitCount = 12

  private let bytes: UnsafeRawBufferPointer
  /// The checksums of the first 0, 64, 128, … bytes.
  private var prefixes: [UInt32] = [0]
  /// Tables of x^(8n): `lowPowers` for n below 4096, and `highPowers` for multiples of 4096.
  private let lowPowers: [UInt32]
  private let highPowers: [UInt32]

  /// Builds the index.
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
    // In the reflected representation, the highest bit is x^0, so `1 << 23` is x^8.
    let low = Self.powers(of: 1 << 23, count: 1 << Self.lowBitCount)
    lowPowers = low
    highPowers = Self.powers(
      of: Self.product(low[low.count - 1], low[1]), count: bytes.count >> Self.lowBitCount + 1)
  }

  /// The checksum of `bytes[start..<end]`.
  /// - Parameter initial: the checksum of the preceding data, for incremental use.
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
