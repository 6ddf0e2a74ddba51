/// Reads values in Redis's DUMP format; see ``DumpWriter``.
struct DumpReader {
  let bytes: Word
  private(set) var offset = 0

  init(_ bytes: Word) { self.bytes = bytes }

  /// The bytes before the version and the checksum; nil if the checksum is wrong.
  ///
  /// Any version is accepted, because Redis gives each new layout a new type byte.
  static func body(of payload: Word) -> Word? {
    guard payload.count > 10 else { return nil }
    let end = payload.count - 10
    let checksum = UInt64(
      littleEndian: payload.loadUnaligned(fromByteOffset: end + 2, as: UInt64.self))
    guard CRC64.checksum(Word(rebasing: payload[..<(end + 2)])) == checksum
    else { return nil }
    return Word(rebasing: payload[..<end])
  }

  var isAtEnd: Bool { offset >= bytes.count }

  mutating func byte() -> UInt8? {
    guard offset < bytes.count else { return nil }
    defer { offset += 1 }
    return bytes[offset]
  }

  mutating func take(_ count: Int) -> Word? {
    guard count >= 0, count <= bytes.count - offset else { return nil }
    defer { offset += count }
    return Word(rebasing: bytes[offset..<offset + count])
  }

  /// Reads a little-endian integer.
  mutating func number<Number: FixedWidthInteger>(_ type: Number.Type) -> Number? {
    take(Number.bitWidth / 8).map { Number(littleEndian: $0.loadUnaligned(as: type)) }
  }

  /// Reads an element count, checking that at least one byte per element remains.
  mutating func count() -> Int? {
    guard case .length(let count)? = head(), count <= UInt64(bytes.count - offset) else {
      return nil
    }
    return Int(count)
  }

  /// Reads an integer in RDB length encoding.
  mutating func length() -> UInt64? {
    guard case .length(let number)? = head() else { return nil }
    return number
  }

  private enum Head {
    case length(UInt64)
    /// A specially encoded string: an integer or LZF-compressed data.
    case encoded(UInt8)
  }

  private mutating func head() -> Head? {
    guard let first = byte() else { return nil }
    switch first >> 6 {
    case 0: return .length(UInt64(first & 63))
    case 1: return byte().map { .length(UInt64(first & 63) << 8 | UInt64($0)) }
    case 3: return .encoded(first & 63)
    default:
      if first == 0x80 {
        return take(4).map {
          .length(UInt64(UInt32(bigEndian: $0.loadUnaligned(as: UInt32.self))))
        }
      }
      guard first == 0x81 else { return nil }
      return take(8).map { .length(UInt64(bigEndian: $0.loadUnaligned(as: UInt64.self))) }
    }
  }

  /// Reads a string in any encoding.
  mutating func string() -> [UInt8]? {
    guard let head = head() else { return nil }
    switch head {
    case .length(let count): return Int(exactly: count).flatMap { take($0) }?.copied
    case .encoded(0): return number(Int8.self).map(Self.digits)
    case .encoded(1): return number(Int16.self).map(Self.digits)
    case .encoded(2): return number(Int32.self).map(Self.digits)
    case .encoded(3):
      guard let packed = count(), let size = length(), size <= UInt64(Blob.sizeMax),
        let text = take(packed)
      else { return nil }
      return LZF.decompress(text, size: Int(size))
    case .encoded: return nil
    }
  }

  private static func digits(_ number: some BinaryInteger) -> [UInt8] { Array(String(number).utf8) }
}

/// LZF, the compression of long strings in Redis's dumps.
///
/// A control byte below 32 is the length of a literal run, minus one. Any other starts a back
/// reference: its top three bits are the length minus two (7 means that the next byte is added),
/// and its low five bits and the following byte are the distance minus one.
///
/// **Source:** Marc Lehmann, LibLZF.
enum LZF {
  /// - Returns: nil unless the input decompresses to exactly `size` bytes.
  static func decompress(_ packed: Word, size: Int) -> [UInt8]? {
    var output: [UInt8] = []
    output.reserveCapacity(min(size, packed.count * 8))
    var index = 0
    while index < packed.count {
      let control = Int(packed[index])
      index += 1
      if control < 32 {
        guard index + control < packed.count, output.count + control < size else { return nil }
        output.append(contentsOf: packed[index...(index + control)])
        index += control + 1
        continue
      }
      var length = control >> 5
      if length == 7 {
        guard index < packed.count else { return nil }
        length += Int(packed[index])
        index += 1
      }
      guard index < packed.count else { return nil }
      let start = output.count - (control & 31) << 8 - Int(packed[index]) - 1
      index += 1
      guard start >= 0, output.count + length + 2 <= size else { return nil }
      for source in start..<start + length + 2 { output.append(output[source]) }
    }
    return output.count == size ? output : nil
  }
}
