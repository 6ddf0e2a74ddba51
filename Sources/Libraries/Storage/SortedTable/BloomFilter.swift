import EngineAPI

/// Says of a key that it is certainly not in a table, or may be.
///
/// All bits of one key lie in one line of 512 bits, so a question costs one cache miss. In a table:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 4 | how many lines |
/// | 4 | 1 | how many bits per key are set |
/// | 5 | 64 × lines | bits, lowest first |
///
/// A key of hash `h` belongs to line `(h >> 32) · lines >> 32`; its bits are the top nine of `h mod
/// 2^32` multiplied again and again by 0x9E3779B9.
///
/// **Source:** Putze, Sanders & Singler, "Cache-, Hash- and Space-Efficient Bloom Filters", 2007;
/// RocksDB's FastLocalBloom. Of the keys that are not there a plain filter of 10 bits per key lets
/// 0.8 % through, this 1 %.
struct BloomFilter: Sendable {
  static let lineBitCount = 512
  static let headerSizeBytes = 5
  static let probeCountMax = 16
  private static let hashSeed: UInt64 = 0x4C6F_7570_6542_6C6D

  let lineCount: Int
  let probeCount: Int
  private(set) var bytes: [UInt8]

  /// A filter over the hashes of keys.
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

  /// Reads a filter; nil if it is not one.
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

  /// The bits asked for a key: where they are in the filter and whether they are set.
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

  /// What part of the keys that are not there a filter lets through: the mean over lines, whose
  /// numbers of keys are distributed as Poisson's.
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
