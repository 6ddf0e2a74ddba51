/// A long string that shares its bytes with the strings that it was built from.
///
///     buffer   [ free | a b c d e f | free ]
///     t                 └─────┘
///     t + "ef"          └─────────┘            writes two bytes and copies nothing
///     t.slice(2)            └─┘
///
/// Appending, prepending and slicing therefore cost only what is added. A string that does not
/// reach the end of the used bytes, or finds no room there, moves to a new buffer.
///
/// Invariants:
/// 1. Used bytes never change, so a string never does.
/// 2. A string starts and ends between Unicode scalars.
///
/// **Source:** Erlang's append optimization for binaries. V8 uses ropes and sliced strings.
public final class SharedString {
  /// Shorter strings are copied.
  static let sizeBytesMin = 1024
  /// How many code units a lookup walks before it uses the index that a `String` keeps.
  private static let walkCountMax = 128

  /// An offset into a buffer, in UTF-8 bytes and in UTF-16 code units from an arbitrary origin.
  private struct Position {
    var byte: Int
    var unit: Int
  }

  private final class Buffer {
    let bytes: UnsafeMutableBufferPointer<UInt8>
    var used: Range<Int>
    /// The result of the last lookup, because the next one is usually nearby.
    var cursor: Position
    /// The last `String` that was made from these bytes.
    var cached: (range: Range<Int>, text: String)?

    /// Leaves room for a quarter more at each end.
    init(sizeBytes: Int) {
      let room = sizeBytes / 4
      bytes = .allocate(capacity: sizeBytes + 2 * room)
      used = room..<room + sizeBytes
      cursor = Position(byte: room, unit: 0)
    }

    deinit { bytes.deallocate() }

    func write(_ source: UnsafeBufferPointer<UInt8>, at offset: Int) {
      UnsafeMutableRawBufferPointer(UnsafeMutableBufferPointer(rebasing: bytes[offset...]))
        .copyMemory(from: UnsafeRawBufferPointer(source))
    }

    /// Writes `piece` to `range`, unless the range is out of bounds or holds different bytes.
    func claim(_ range: Range<Int>, for piece: UnsafeBufferPointer<UInt8>) -> Bool {
      guard range.lowerBound >= 0, range.upperBound <= bytes.count else { return false }
      if range.lowerBound == used.upperBound || range.upperBound == used.lowerBound {
        write(piece, at: range.lowerBound)
        used = min(used.lowerBound, range.lowerBound)..<max(used.upperBound, range.upperBound)
        return true
      }
      // A script may compute `t + piece` twice, for example to check its length first.
      return range.clamped(to: used) == range && bytes[range].elementsEqual(piece)
    }
  }

  /// Code units that are only appended to. Each string that shares them is a prefix.
  private final class UnitBuffer {
    var units: [UInt16]

    init(_ units: [UInt16]) { self.units = units }
  }

  private let buffer: Buffer
  private let start: Position
  private let end: Position
  private var unitBuffer: UnitBuffer?

  /// The code units, only if some are lone surrogates. The bytes have U+FFFD for each of those.
  var illFormedUnits: [UInt16]? { exactUnitBuffer()?.units }

  /// Moves the code units to a new buffer if a longer string has appended to them.
  private func exactUnitBuffer() -> UnitBuffer? {
    if let shared = unitBuffer, shared.units.count > unitCount {
      unitBuffer = UnitBuffer(Array(shared.units[..<unitCount]))
    }
    return unitBuffer
  }

  private init(_ buffer: Buffer, _ start: Position, _ end: Position) {
    self.buffer = buffer
    self.start = start
    self.end = end
  }

  /// Copies two runs of bytes to a new buffer.
  private convenience init(
    _ first: UnsafeBufferPointer<UInt8>, _ second: UnsafeBufferPointer<UInt8>, unitCount: Int
  ) {
    let buffer = Buffer(sizeBytes: first.count + second.count)
    buffer.write(first, at: buffer.used.lowerBound)
    buffer.write(second, at: buffer.used.lowerBound + first.count)
    self.init(buffer, buffer.cursor, Position(byte: buffer.used.upperBound, unit: unitCount))
  }

  /// Copies a string to a new buffer.
  static func copy(of text: String) -> SharedString {
    var text = text
    let unitCount = text.unitCount
    return text.withUTF8 {
      SharedString($0, UnsafeBufferPointer(start: nil, count: 0), unitCount: unitCount)
    }
  }

  static func copy(ofIllFormed units: [UInt16]) -> SharedString {
    let result = copy(of: String(decoding: units, as: UTF16.self))
    result.unitBuffer = UnitBuffer(units)
    return result
  }

  /// Appends to a string with a lone surrogate without copying it.
  /// - Returns: nil if the string has none, the buffers have no room, or two halves would join.
  func illFormed(appending piece: ScriptString) -> SharedString? {
    guard let unitBuffer, unitBuffer.units.count == unitCount,
      !(piece.isInsidePair(0) && UTF16.isLeadSurrogate(unitBuffer.units[unitCount - 1])),
      let result = extendedWithoutCopying(by: piece.text, atEnd: true)
    else { return nil }
    let added = piece.units
    unitBuffer.units += added
    result.unitBuffer = unitBuffer
    return result
  }

  var sizeBytes: Int { end.byte - start.byte }

  var unitCount: Int { end.unit - start.unit }

  private func bytes(_ range: Range<Int>) -> UnsafeBufferPointer<UInt8> {
    UnsafeBufferPointer(rebasing: buffer.bytes[range])
  }

  /// The whole string. This copies it.
  public var text: String {
    let range = start.byte..<end.byte
    if let cached = buffer.cached, cached.range == range { return cached.text }
    let text = String(decoding: bytes(range), as: UTF8.self)
    buffer.cached = (range, text)
    return text
  }

  /// Whether a value is a string with the same characters.
  func isSame(as value: ScriptValue) -> Bool {
    guard let other = ScriptString(value), other.sizeBytes == sizeBytes else { return false }
    return illFormedUnits == value.illFormedUnits && text.isSame(as: other.text)
  }

  /// Appends or prepends `piece` without copying; nil if the buffer cannot hold the result.
  func extendedWithoutCopying(by piece: String, atEnd: Bool) -> SharedString? {
    var piece = piece
    var (first, last) = (start, end)
    let count = piece.utf8.count
    if atEnd {
      last = Position(byte: end.byte + count, unit: end.unit + piece.unitCount)
    } else {
      first = Position(byte: start.byte - count, unit: start.unit - piece.unitCount)
    }
    let range = atEnd ? end.byte..<last.byte : first.byte..<start.byte
    guard piece.withUTF8({ buffer.claim(range, for: $0) }) else { return nil }
    return SharedString(buffer, first, last)
  }

  /// Appends or prepends `piece` in a new buffer.
  func copy(adding piece: String, atEnd: Bool) -> SharedString {
    var piece = piece
    let (own, count) = (bytes(start.byte..<end.byte), unitCount + piece.unitCount)
    return piece.withUTF8 { SharedString(atEnd ? own : $0, atEnd ? $0 : own, unitCount: count) }
  }

  /// The string between two code units. An offset inside a surrogate pair moves to its start.
  func slice(_ range: Range<Int>) -> ScriptValue {
    let (first, last) = (position(ofUnit: range.lowerBound), position(ofUnit: range.upperBound))
    if last.byte - first.byte >= Self.sizeBytesMin {
      return .sharedString(SharedString(buffer, first, last))
    }
    return .string(String(decoding: bytes(first.byte..<last.byte), as: UTF8.self))
  }

  /// The code unit at an offset below ``unitCount``.
  func codeUnit(at offset: Int) -> UInt16 {
    if let unitBuffer { return unitBuffer.units[offset] }
    let found = position(ofUnit: offset)
    let lead = buffer.bytes[found.byte]
    if lead < 0x80 { return UInt16(lead) }
    let scalar = String(decoding: bytes(found.byte..<next(after: found).byte), as: UTF8.self)
    return scalar.utf16.dropFirst(start.unit + offset - found.unit).first ?? 0
  }

  /// The start of the scalar that contains a code unit.
  private func position(ofUnit offset: Int) -> Position {
    let unit = start.unit + offset
    if sizeBytes == unitCount { return Position(byte: start.byte + offset, unit: unit) }
    var found = offset < unitCount / 2 ? start : end
    let isNearAnEnd = abs(found.unit - unit) <= Self.walkCountMax
    if !isNearAnEnd {
      found = abs(buffer.cursor.unit - unit) <= Self.walkCountMax ? buffer.cursor : seek(offset)
    }
    while found.unit < unit { found = next(after: found) }
    while found.unit > unit {
      repeat { found.byte -= 1 } while buffer.bytes[found.byte] & 0xC0 == 0x80
      found.unit -= buffer.bytes[found.byte] >= 0xF0 ? 2 : 1
    }
    if !isNearAnEnd { buffer.cursor = found }
    return found
  }

  private func seek(_ offset: Int) -> Position {
    let text = text
    var index = text.utf16.index(text.startIndex, offsetBy: offset)
    var unit = start.unit + offset
    if UTF16.isTrailSurrogate(text.utf16[index]) {
      index = text.utf16.index(before: index)
      unit -= 1
    }
    let byte = start.byte + text.utf8.distance(from: text.startIndex, to: index)
    return Position(byte: byte, unit: unit)
  }

  private func next(after position: Position) -> Position {
    let count = max(1, (~buffer.bytes[position.byte]).leadingZeroBitCount)
    return Position(byte: position.byte + count, unit: position.unit + (count == 4 ? 2 : 1))
  }
}
