/// Redis's listpack format as it appears in dumps: a contiguous sequence of small values.
///
///     total size (4) │ count (2) │ element … │ 0xFF
///
/// Each element ends with its own size, which allows backward traversal.
///
/// | prefix | element |
/// | --- | --- |
/// | `0` + 7 bits | a number from 0 to 127 |
/// | `10` + 6 bits | a string of that length |
/// | `110` + 13 bits | a number |
/// | `1110` + 12 bits | a string |
/// | 0xF0 + 4 bytes | a string |
/// | 0xF1 to 0xF4 | a little-endian number of 2, 3, 4 or 8 bytes |
///
/// **Source:** https://github.com/antirez/listpack, "Listpack specification".
struct RedisListpack {
  private(set) var bytes: [UInt8] = [UInt8](repeating: 0, count: 6)
  private var count = 0

  // MARK: - Writing

  mutating func append(_ number: Int64) {
    let start = bytes.count
    switch number {
    case 0..<128: bytes.append(UInt8(number))
    case -4096..<4096:
      let bits = UInt16(truncatingIfNeeded: number) & 0x1FFF
      bytes.append(0xC0 | UInt8(bits >> 8))
      bytes.append(UInt8(truncatingIfNeeded: bits))
    case Int64(Int16.min)...Int64(Int16.max): append(0xF1, number, 2)
    case -8_388_608..<8_388_608: append(0xF2, number, 3)
    case Int64(Int32.min)...Int64(Int32.max): append(0xF3, number, 4)
    default: append(0xF4, number, 8)
    }
    appendSize(from: start)
  }

  private mutating func append(_ encoding: UInt8, _ number: Int64, _ size: Int) {
    bytes.append(encoding)
    withUnsafeBytes(of: number.littleEndian) { bytes.append(contentsOf: $0.prefix(size)) }
  }

  mutating func append(_ word: Word) {
    if word.count <= 20, let number = word.integer { return append(number) }
    let start = bytes.count
    switch word.count {
    case ..<64: bytes.append(0x80 | UInt8(word.count))
    case ..<4096:
      bytes.append(0xE0 | UInt8(word.count >> 8))
      bytes.append(UInt8(truncatingIfNeeded: word.count))
    default:
      bytes.append(0xF0)
      DumpWriter.append(littleEndian: UInt32(word.count), to: &bytes)
    }
    bytes.append(contentsOf: word)
    appendSize(from: start)
  }

  /// Appends an element's backward length: seven bits per byte, most significant first, with the
  /// high bit set in all but the first byte.
  private mutating func appendSize(from start: Int) {
    let size = bytes.count - start
    for byteIndex in (0..<Self.backwardSize(size)).reversed() {
      let bits = UInt8(truncatingIfNeeded: size >> (7 * byteIndex)) & 0x7F
      bytes.append(byteIndex == Self.backwardSize(size) - 1 ? bits : bits | 0x80)
    }
    count += 1
  }

  private static func backwardSize(_ size: Int) -> Int {
    size <= 127 ? 1 : size < 16_383 ? 2 : size < 2_097_151 ? 3 : size < 268_435_455 ? 4 : 5
  }

  /// The complete listpack, with its header and terminator.
  var encoded: [UInt8] {
    var closed = bytes + [0xFF]
    withUnsafeBytes(of: UInt32(closed.count).littleEndian) {
      closed.replaceSubrange(0..<4, with: $0)
    }
    withUnsafeBytes(of: UInt16(min(count, 65_535)).littleEndian) {
      closed.replaceSubrange(4..<6, with: $0)
    }
    return closed
  }

  // MARK: - Reading

  /// - Returns: nil if the bytes are not a valid listpack.
  static func elements(of bytes: [UInt8]) -> [[UInt8]]? {
    bytes.withUnsafeBytes { bytes in
      var reader = DumpReader(bytes)
      guard let size = reader.number(UInt32.self), size == bytes.count,
        reader.number(UInt16.self) != nil
      else { return nil }
      var elements: [[UInt8]] = []
      while let encoding = reader.byte(), encoding != 0xFF {
        let start = reader.offset - 1
        guard let element = element(encoding, &reader),
          reader.take(backwardSize(reader.offset - start)) != nil
        else { return nil }
        elements.append(element)
      }
      return reader.isAtEnd ? elements : nil
    }
  }

  private static func element(_ encoding: UInt8, _ reader: inout DumpReader) -> [UInt8]? {
    switch encoding {
    case 0..<0x80: return digits(Int64(encoding))
    case 0x80..<0xC0: return reader.take(Int(encoding & 63))?.copied
    case 0xC0..<0xE0:
      return reader.byte().map { low in
        let bits = Int64(encoding & 31) << 8 | Int64(low)
        return digits(bits < 4096 ? bits : bits - 8192)
      }
    case 0xE0..<0xF0:
      return reader.byte().flatMap { reader.take(Int(encoding & 15) << 8 | Int($0)) }?.copied
    case 0xF0: return reader.number(UInt32.self).flatMap { reader.take(Int($0)) }?.copied
    case 0xF1: return reader.number(Int16.self).map { digits(Int64($0)) }
    case 0xF2: return reader.int24().map(digits)
    case 0xF3: return reader.number(Int32.self).map { digits(Int64($0)) }
    case 0xF4: return reader.number(Int64.self).map(digits)
    default: return nil
    }
  }

  private static func digits(_ number: Int64) -> [UInt8] { Array(String(number).utf8) }
}

/// The ziplist, the predecessor of the listpack, which dumps contain up to Redis 6.2.
///
/// An element starts with the size of the previous one (1 byte, or 0xFE and 4 bytes), followed by
/// its encoding.
///
/// **Source:** Redis documentation, "ziplist".
enum Ziplist {
  static func elements(of bytes: [UInt8]) -> [[UInt8]]? {
    bytes.withUnsafeBytes { bytes in
      var reader = DumpReader(bytes)
      guard let size = reader.number(UInt32.self), size == bytes.count, reader.take(6) != nil else {
        return nil
      }
      var elements: [[UInt8]] = []
      while let previous = reader.byte(), previous != 0xFF {
        if previous == 0xFE { guard reader.take(4) != nil else { return nil } }
        guard let encoding = reader.byte(), let element = element(encoding, &reader) else {
          return nil
        }
        elements.append(element)
      }
      return reader.isAtEnd ? elements : nil
    }
  }

  private static func element(_ encoding: UInt8, _ reader: inout DumpReader) -> [UInt8]? {
    func digits(_ number: some BinaryInteger) -> [UInt8] { Array(String(number).utf8) }
    switch encoding {
    case 0..<0x40: return reader.take(Int(encoding))?.copied
    case 0x40..<0x80:
      return reader.byte().flatMap { reader.take(Int(encoding & 63) << 8 | Int($0)) }?.copied
    case 0x80:
      return reader.number(UInt32.self).flatMap { reader.take(Int(UInt32(bigEndian: $0))) }?.copied
    case 0xC0: return reader.number(Int16.self).map(digits)
    case 0xD0: return reader.number(Int32.self).map(digits)
    case 0xE0: return reader.number(Int64.self).map(digits)
    case 0xF0: return reader.int24().map(digits)
    case 0xFE: return reader.number(Int8.self).map(digits)
    case 0xF1...0xFD: return digits(encoding - 0xF1)
    default: return nil
    }
  }
}

extension DumpReader {
  /// Reads a signed 24-bit integer.
  mutating func int24() -> Int64? {
    take(3).map { bytes in
      let bits = Int64(bytes[0]) | Int64(bytes[1]) << 8 | Int64(bytes[2]) << 16
      return bits < 0x80_0000 ? bits : bits - 0x100_0000
    }
  }
}
