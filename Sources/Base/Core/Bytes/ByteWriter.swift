/// Writes into a preallocated buffer that the caller guarantees is large enough.
///
/// Every `Array.append` checks uniqueness and capacity. It is cheaper to assemble a record's small
/// fields here and append the record once.
public struct ByteWriter {
  @usableFromInline let buffer: UnsafeMutableRawBufferPointer
  @usableFromInline var count = 0

  /// Creates a writer over `buffer`. Writing past the end of the buffer traps.
  @inlinable
  public init(_ buffer: UnsafeMutableRawBufferPointer) { self.buffer = buffer }

  /// Calls `work` with a writer over a temporary buffer. A small buffer is allocated on the stack.
  @inlinable @inline(__always)
  public static func with<Result>(capacity sizeBytes: Int, _ work: (inout ByteWriter) -> Result)
    -> Result
  {
    // A constant size avoids the runtime check for available stack space.
    withUnsafeTemporaryAllocation(byteCount: 512, alignment: 1) { small in
      let isSmall = sizeBytes <= small.count
      var writer = ByteWriter(isSmall ? small : .allocate(byteCount: sizeBytes, alignment: 1))
      defer { if !isSmall { writer.buffer.deallocate() } }
      return work(&writer)
    }
  }

  /// The bytes written so far.
  @inlinable
  public var written: UnsafeBufferPointer<UInt8> {
    UnsafeBufferPointer(
      start: buffer.baseAddress?.assumingMemoryBound(to: UInt8.self), count: count)
  }

  /// Writes one byte.
  @inlinable @inline(__always)
  public mutating func put(_ byte: UInt8) {
    precondition(count < buffer.count, "the writer's buffer is too small")
    buffer[count] = byte
    count &+= 1
  }

  /// Writes raw bytes, with no length prefix.
  @inlinable @inline(__always)
  public mutating func put(_ bytes: UnsafeRawBufferPointer) {
    precondition(bytes.count <= buffer.count &- count, "the writer's buffer is too small")
    guard let source = bytes.baseAddress, let target = buffer.baseAddress else { return }
    (target + count).copyMemory(from: source, byteCount: bytes.count)
    count &+= bytes.count
  }

  /// Writes a fixed-width integer in little-endian order.
  @inlinable @inline(__always)
  public mutating func put(littleEndian value: some FixedWidthInteger) {
    withUnsafeBytes(of: value.littleEndian) { put($0) }
  }

  /// Writes an unsigned ``Varint``.
  @inlinable @inline(__always)
  public mutating func put(varint value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      put(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    put(UInt8(truncatingIfNeeded: rest))
  }

  /// Writes a signed, ZigZag-encoded ``Varint``.
  @inlinable @inline(__always)
  public mutating func put(signed value: Int64) {
    put(varint: UInt64(bitPattern: value << 1 ^ value >> 63))
  }

  /// Writes a length-prefixed byte string.
  @inlinable @inline(__always)
  public mutating func put(sized bytes: UnsafeRawBufferPointer) {
    put(varint: UInt64(bytes.count))
    put(bytes)
  }

  /// Writes an integer as ASCII decimal digits, at most 20 bytes.
  @inlinable
  public mutating func put(decimal value: Int64) {
    if value < 0 { put(UInt8(ascii: "-")) }
    var (rest, first) = (value.magnitude, count)
    repeat {
      put(UInt8(ascii: "0") &+ UInt8(truncatingIfNeeded: rest % 10))
      rest /= 10
    } while rest > 0
    var last = count &- 1
    while first < last {
      (buffer[first], buffer[last]) = (buffer[last], buffer[first])
      (first, last) = (first &+ 1, last &- 1)
    }
  }
}

extension [UInt8] {
  /// Appends everything that `write` produces in a single operation.
  @inlinable @inline(__always)
  public mutating func append(atMost sizeBytes: Int, _ write: (inout ByteWriter) -> Void) {
    ByteWriter.with(capacity: sizeBytes) { writer in
      write(&writer)
      append(contentsOf: writer.written)
    }
  }
}
