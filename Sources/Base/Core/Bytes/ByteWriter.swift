/// Writes into memory that is known to be large enough.
///
/// Each `append` to an array asks who else holds it and whether it has room. A record of ten small
/// parts is put together here, and appended once.
public struct ByteWriter {
  @usableFromInline let room: UnsafeMutableRawBufferPointer
  @usableFromInline var count = 0

  /// Writing beyond the room ends the process.
  @inlinable
  public init(_ room: UnsafeMutableRawBufferPointer) { self.room = room }

  /// Lends a writer whose room is on the stack, if that is small.
  @inlinable @inline(__always)
  public static func with<Result>(room sizeBytes: Int, _ work: (inout ByteWriter) -> Result)
    -> Result
  {
    // A size that is known here costs no question to the system about the stack.
    withUnsafeTemporaryAllocation(byteCount: 512, alignment: 1) { small in
      let isSmall = sizeBytes <= small.count
      var writer = ByteWriter(isSmall ? small : .allocate(byteCount: sizeBytes, alignment: 1))
      defer { if !isSmall { writer.room.deallocate() } }
      return work(&writer)
    }
  }

  /// What has been put so far.
  @inlinable
  public var written: UnsafeBufferPointer<UInt8> {
    UnsafeBufferPointer(start: room.baseAddress?.assumingMemoryBound(to: UInt8.self), count: count)
  }

  /// Adds a byte.
  @inlinable @inline(__always)
  public mutating func put(_ byte: UInt8) {
    precondition(count < room.count, "a writer was given too little room")
    room[count] = byte
    count &+= 1
  }

  /// Adds bytes as they are.
  @inlinable @inline(__always)
  public mutating func put(_ bytes: UnsafeRawBufferPointer) {
    precondition(bytes.count <= room.count &- count, "a writer was given too little room")
    guard let source = bytes.baseAddress, let target = room.baseAddress else { return }
    (target + count).copyMemory(from: source, byteCount: bytes.count)
    count &+= bytes.count
  }

  /// Adds all bytes of an integer.
  @inlinable @inline(__always)
  public mutating func put(littleEndian value: some FixedWidthInteger) {
    withUnsafeBytes(of: value.littleEndian) { put($0) }
  }

  /// Adds a ``Varint``.
  @inlinable @inline(__always)
  public mutating func put(varint value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      put(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    put(UInt8(truncatingIfNeeded: rest))
  }

  /// Adds a ``Varint`` of either sign.
  @inlinable @inline(__always)
  public mutating func put(signed value: Int64) {
    put(varint: UInt64(bitPattern: value << 1 ^ value >> 63))
  }

  /// Adds bytes behind their count.
  @inlinable @inline(__always)
  public mutating func put(sized bytes: UnsafeRawBufferPointer) {
    put(varint: UInt64(bytes.count))
    put(bytes)
  }

  /// Adds a number as people write it: 20 bytes at most.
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
      (room[first], room[last]) = (room[last], room[first])
      (first, last) = (first &+ 1, last &- 1)
    }
  }
}

extension [UInt8] {
  /// Appends what a writer is given, at once.
  @inlinable @inline(__always)
  public mutating func append(atMost sizeBytes: Int, _ write: (inout ByteWriter) -> Void) {
    ByteWriter.with(room: sizeBytes) { writer in
      write(&writer)
      append(contentsOf: writer.written)
    }
  }
}
