import EngineAPI

/// A cache-line-blocked Bloom filter: a key is either definitely absent from a table or possibly
/// present.
///
/// All bits of a key are in one 512-bit line, so a lookup costs one cache miss. The format in an
/// SSTable:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 4 | number of lines |
/// | 4 | 1 | number of probes (bits set per key) |
/// | 5 | 64 × lines | bits, lowest first |
///
/// A key with hash `h` maps to line `(h >> 32) · lines >> 32`. Each probe uses the top nine bits of
/// `h mod 2^32`, which is multiplied by 0x9E3779B9 between probes.
///
/// **Source:** Putze, Sanders & Singler, "Cache-, Hash- and Space-Efficient Bloom Filters", 2007;
/// RocksDB's FastLocalBloom. At 10 bits per key, the false positive rate is 1 %, versus 0.8 % for a
/// standard Bloom filter.
struct BloomFilter: Sendable {
  static let lineBitCount = 512
  static let headerSizeBytes = 5
  static let probeCountMax = 16
  private static let hashSeed: UInt64 = 0x4C6F_7570_6542_6C6D

  let lineCount: Int
  let probeCount: Int
  private(set) var bytes: [UInt8]

  /// Builds a filter from key hashes.
  init(hashes: [UInt64], bitsPerKey: Int) {
    probeCount = Self.probeCount(bitsPerKey: bitsPerKey)
    lineCount = max(1, (hashes.count * bitsPerKey + Self.lineBitCount - 1) / Self.lineBitCount)
    bytes = [UInt8](repeating: 0, count: lineCount * Self.lineBitCount / 8)
    let (lines, probes) = (lineCount, probeCount)
    bytes.withUnsafeMutableBufferPointer { bytes in
      for hash in hashes {
        let line = Self.line(of: hash, lines) * (Self.lineBitCount / 8)
        var bits = UInt32(truncatingIfNeeded: hash)
        for _ in 0..<probes {
          let bit = Int(bits >> 23)
          bytes[line + bit >> 3] |= 1 << UInt8(bit & 7)
          bits = bits &* 0x9E37_79B9
        }
      }
    }
  }

  /// Decodes a serialized filter; nil if it is malformed.
  init?(_ part: UnsafeRawBufferPointer) {
    guard let base = part.baseAddress, part.count > Self.headerSizeBytes else { return nil }
    lineCount = loadLittleEndian32(base, 0)
    probeCount = Int(part[4])
    guard lineCount >= 1, probeCount >= 1, probeCount <= Self.probeCountMax,
      part.count - Self.headerSizeBytes == lineCount * Self.lineBitCount / 8
    else { return nil }
    bytes = Array(part[Self.headerSizeBytes...])
  }

  func write(to buffer: inout RawBuffer) {
    buffer.append(fixed32: UInt32(lineCount))
    buffer.append(byte: UInt8(probeCount))
    buffer.append(bytes)
  }

  @inline(__always)
  static func hash(_ key: UnsafeRawPointer, _ count: Int) -> UInt64 {
    StableHash.hash(UnsafeRawBufferPointer(start: key, count: count), seed: hashSeed)
  }

  func mayContain(_ hash: UInt64) -> Bool {
    bytes.withUnsafeBufferPointer { bytes in
      let line = Self.line(of: hash, lineCount) * (Self.lineBitCount / 8)
      var bits = UInt32(truncatingIfNeeded: hash)
      for _ in 0..<probeCount {
        let bit = Int(bits >> 23)
        if bytes[line + bit >> 3] & 1 << UInt8(bit & 7) == 0 { return false }
        bits = bits &* 0x9E37_79B9
      }
      return true
    }
  }

  /// The position and value of each bit that a lookup of `hash` probes.
  func probes(_ hash: UInt64) -> [(bit: Int, isSet: Bool)] {
    let line = Self.line(of: hash, lineCount) * Self.lineBitCount
    var bits = UInt32(truncatingIfNeeded: hash)
    return (0..<probeCount).map { _ in
      let bit = line + Int(bits >> 23)
      bits = bits &* 0x9E37_79B9
      return (bit, bytes[bit >> 3] & 1 << UInt8(bit & 7) != 0)
    }
  }

  var setBitCount: Int { bytes.reduce(0) { $0 + $1.nonzeroBitCount } }

  /// The expected false positive rate, averaged over lines whose key counts follow a Poisson
  /// distribution.
  static func expectedFalsePositiveRate(bitsPerKey: Double, probeCount: Int) -> Double {
    let keysPerLine = Double(lineBitCount) / bitsPerKey
    var weight = Math.exp(-keysPerLine)
    var rate = 0.0
    for count in 0..<Int(keysPerLine * 4 + 40) {
      if count > 0 { weight *= keysPerLine / Double(count) }
      let zero = Math.pow(1 - 1 / Double(lineBitCount), Double(count * probeCount))
      rate += weight * Math.pow(1 - zero, Double(probeCount))
    }
    return rate
  }

  static func probeCount(bitsPerKey: Int) -> Int { min(max(bitsPerKey * 6 / 10, 1), probeCountMax) }

  @inline(__always)
  private static func line(of hash: UInt64, _ lines: Int) -> Int {
    Int(truncatingIfNeeded: ((hash >> 32) &* UInt64(truncatingIfNeeded: lines)) >> 32)
  }
}
