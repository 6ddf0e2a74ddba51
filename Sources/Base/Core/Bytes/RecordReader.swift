/// A decoding error: the record is truncated or malformed.
public struct RecordError: Error, Equatable, Sendable {
  /// The byte offset at which decoding failed.
  public var offset: Int
  public var reason: String

  public init(offset: Int, reason: String) {
    self.offset = offset
    self.reason = reason
  }
}

/// Decodes numbers, strings and lists sequentially from untrusted bytes.
///
/// Invariant: memory allocation is bounded by a constant multiple of the input size, whatever the
/// input contains.
public struct RecordReader {
  public let bytes: UnsafeRawBufferPointer
  @usableFromInline var position = 0

  @inlinable
  public init(_ bytes: UnsafeRawBufferPointer) { self.bytes = bytes }

  /// The number of bytes consumed.
  @inlinable public var offset: Int { position }

  @inlinable public var isAtEnd: Bool { position == bytes.count }

  /// Returns an error at the current offset.
  public func makeError(_ reason: String) -> RecordError {
    RecordError(offset: offset, reason: reason)
  }

  /// Checks that the whole record has been consumed.
  /// - Throws: if any bytes remain.
  public func finish() throws(RecordError) {
    guard isAtEnd else { throw makeError("unexpected bytes after the record") }
  }

  /// Reads one byte.
  @inlinable
  public mutating func byte() throws(RecordError) -> UInt8 {
    guard offset < bytes.count else { throw makeError("unexpected end of data") }
    defer { position += 1 }
    return bytes[offset]
  }

  /// Reads an unsigned varint.
  @inlinable
  public mutating func varint() throws(RecordError) -> UInt64 {
    guard let value = Varint.read(bytes, at: &position) else {
      throw makeError("expected a number")
    }
    return value
  }

  /// Reads a signed, ZigZag-encoded varint.
  @inlinable
  public mutating func signed() throws(RecordError) -> Int64 {
    guard let value = Varint.readSigned(bytes, at: &position) else {
      throw makeError("expected a number")
    }
    return value
  }

  /// Reads a varint and checks that it fits in `type`.
  @inlinable
  public mutating func number<Number: FixedWidthInteger>(_ type: Number.Type = Number.self)
    throws(RecordError) -> Number
  {
    let value = Number.isSigned ? Number(exactly: try signed()) : Number(exactly: try varint())
    guard let value else { throw makeError("a number is out of range") }
    return value
  }

  /// Reads an element count. Each element takes at least one byte, so the count must not exceed the
  /// remaining bytes.
  @inlinable
  public mutating func count() throws(RecordError) -> Int {
    let value = try varint()
    guard value <= UInt64(bytes.count - offset) else { throw makeError("a count is too large") }
    return Int(value)
  }

  /// Reads a Boolean encoded as 1 or 0.
  @inlinable
  public mutating func flag() throws(RecordError) -> Bool {
    switch try byte() {
    case 0: return false
    case 1: return true
    default: throw makeError("invalid Boolean value")
    }
  }

  /// Reads a little-endian 64-bit integer.
  @inlinable
  public mutating func fixed64() throws(RecordError) -> UInt64 {
    guard bytes.count - offset >= 8 else { throw makeError("unexpected end of data") }
    defer { position += 8 }
    return UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
  }

  /// Reads a length-prefixed byte string.
  @inlinable
  public mutating func sized() throws(RecordError) -> UnsafeRawBufferPointer {
    let size = try count()
    defer { position += size }
    return UnsafeRawBufferPointer(rebasing: bytes[offset..<offset + size])
  }

  @inlinable
  public mutating func array() throws(RecordError) -> [UInt8] { Array(try sized()) }

  /// Reads all remaining bytes.
  public mutating func remainingBytes() -> [UInt8] {
    defer { position = bytes.count }
    return Array(bytes[offset...])
  }

  /// Reads a length-prefixed UTF-8 string.
  public mutating func text() throws(RecordError) -> String {
    String(decoding: try sized(), as: UTF8.self)
  }

  /// Reads a count followed by that many items.
  @inlinable
  public mutating func list<Item>(_ item: (inout RecordReader) throws(RecordError) -> Item)
    throws(RecordError) -> [Item]
  {
    let count = try count()
    var items: [Item] = []
    items.reserveCapacity(min(count, 1024))
    for _ in 0..<count { items.append(try item(&self)) }
    return items
  }

  /// Reads a count followed by that many texts.
  public mutating func textList() throws(RecordError) -> [String] {
    try list { (reader) throws(RecordError) in try reader.text() }
  }

  /// Reads a presence flag, followed by the item if the flag is set.
  @inlinable
  public mutating func optional<Item>(_ item: (inout RecordReader) throws(RecordError) -> Item)
    throws(RecordError) -> Item?
  {
    try flag() ? try item(&self) : nil
  }
}

extension Collection<UInt8> {
  /// Decodes the bytes with a reader that is valid only during the call.
  public func reading<Value>(_ read: (inout RecordReader) throws(RecordError) -> Value)
    throws(RecordError) -> Value
  {
    try Array(self).withUnsafeBufferPointer { (bytes) throws(RecordError) in
      var reader = RecordReader(UnsafeRawBufferPointer(bytes))
      return try read(&reader)
    }
  }
}

/// Encoders for the formats that ``RecordReader`` decodes.
extension [UInt8] {
  /// Appends an integer as a varint, ZigZag-encoded if its type is signed.
  @inlinable
  public mutating func append<Number: FixedWidthInteger>(number: Number) {
    if Number.isSigned {
      Varint.append(signed: Int64(truncatingIfNeeded: number), to: &self)
    } else {
      Varint.append(UInt64(truncatingIfNeeded: number), to: &self)
    }
  }

  public mutating func append(count: Int) { Varint.append(UInt64(count), to: &self) }

  public mutating func append(flag: Bool) { append(flag ? 1 : 0) }

  public mutating func append(sized value: [UInt8]) {
    append(count: value.count)
    append(contentsOf: value)
  }

  public mutating func append(text: String) { append(sized: Array(text.utf8)) }

  /// Appends a count followed by that many texts.
  public mutating func append(textList: [String]) { append(list: textList) { $0.append(text: $1) } }

  @inlinable
  public mutating func append<Item>(list: [Item], _ item: (inout [UInt8], Item) -> Void) {
    append(count: list.count)
    for element in list { item(&self, element) }
  }

  @inlinable
  public mutating func append<Item>(optional value: Item?, _ item: (inout [UInt8], Item) -> Void) {
    append(flag: value != nil)
    if let value { item(&self, value) }
  }
}
