/// Reads varints and length-prefixed strings without bounds checks.
struct RawReader {
  private var cursor: UnsafeMutableRawPointer

  init(_ cursor: UnsafeMutableRawPointer) { self.cursor = cursor }

  @inline(__always)
  mutating func varint() -> UInt64 {
    var byte = cursor.load(as: UInt8.self)
    cursor += 1
    if byte < 0x80 { return UInt64(byte) }
    var value = UInt64(byte & 0x7F)
    var shift: UInt64 = 7
    repeat {
      byte = cursor.load(as: UInt8.self)
      cursor += 1
      value |= UInt64(byte & 0x7F) << shift
      shift += 7
    } while byte >= 0x80
    return value
  }

  @inline(__always)
  mutating func word() -> Word {
    let size = Int(varint())
    let word = Word(start: cursor, count: size)
    cursor += size
    return word
  }
}

/// Writes varints and length-prefixed strings without bounds checks.
struct RawWriter {
  private var cursor: UnsafeMutableRawPointer

  init(_ cursor: UnsafeMutableRawPointer) { self.cursor = cursor }

  @inline(__always)
  mutating func head(_ value: UInt32) {
    cursor.storeBytes(of: value, as: UInt32.self)
    cursor += 4
  }

  @inline(__always)
  mutating func varint(_ value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      cursor.storeBytes(of: UInt8(truncatingIfNeeded: rest) | 0x80, as: UInt8.self)
      cursor += 1
      rest >>= 7
    }
    cursor.storeBytes(of: UInt8(rest), as: UInt8.self)
    cursor += 1
  }

  @inline(__always)
  mutating func word(_ word: Word) {
    varint(UInt64(word.count))
    if let source = word.baseAddress, word.count > 0 {
      cursor.copyMemory(from: source, byteCount: word.count)
    }
    cursor += word.count
  }
}

/// The encoded sizes of elements in Redis's listpack format.
///
/// **Source:** Redis, listpack.c.
enum PackedSize {
  /// The fixed overhead: total size, element count and terminator.
  static let header = 7

  @inline(__always)
  static func element(_ word: Word) -> Int {
    if word.count <= 20, let integer = word.integer { return self.integer(integer) }
    let size =
      word.count < 64 ? 1 + word.count : word.count < 4096 ? 2 + word.count : 5 + word.count
    return size + backwardSize(size)
  }

  @inline(__always)
  static func integer(_ value: Int64) -> Int {
    if value >= 0 && value <= 127 { return 2 }
    if value >= -4096 && value <= 4095 { return 3 }
    if value >= -32768 && value <= 32767 { return 4 }
    if value >= -8_388_608 && value <= 8_388_607 { return 5 }
    return value >= Int64(Int32.min) && value <= Int64(Int32.max) ? 6 : 10
  }

  @inline(__always)
  private static func backwardSize(_ size: Int) -> Int {
    if size <= 127 { return 1 }
    if size < 16383 { return 2 }
    if size < 2_097_151 { return 3 }
    return size < 268_435_455 ? 4 : 5
  }
}
