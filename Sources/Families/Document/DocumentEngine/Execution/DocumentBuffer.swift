/// Reusable memory for a document that is assembled from encoded pieces. Unlike an array, it needs
/// no uniqueness or capacity check for each piece.
struct DocumentBuffer: ~Copyable {
  private var memory = UnsafeMutableRawPointer.allocate(byteCount: 0, alignment: 8)
  private var capacity = 0
  /// The bytes written so far, including the length prefix.
  var count = 4

  deinit { memory.deallocate() }

  /// Starts a new document of at most `sizeBytesMax` bytes.
  @inline(__always)
  mutating func begin(sizeBytesMax: Int) {
    count = 4
    guard sizeBytesMax > capacity else { return }
    memory.deallocate()
    capacity = max(2 * capacity, sizeBytesMax)
    memory = .allocate(byteCount: capacity, alignment: 8)
  }

  @inline(__always)
  mutating func append(_ start: UnsafeRawPointer, count size: Int) {
    precondition(count + size < capacity, "the document exceeds the size that was announced")
    (memory + count).copyMemory(from: start, byteCount: size)
    count += size
  }

  /// Changes the type of the field that starts at an offset.
  @inline(__always)
  mutating func setType(_ type: BSONType, at offset: Int) {
    memory.storeBytes(of: type.rawValue, toByteOffset: offset, as: UInt8.self)
  }

  /// - Returns: the document, which is valid until the next change.
  @inline(__always)
  mutating func finish() -> UnsafeRawPointer {
    memory.storeBytes(of: 0, toByteOffset: count, as: UInt8.self)
    memory.storeBytes(of: Int32(truncatingIfNeeded: count + 1).littleEndian, as: Int32.self)
    return UnsafeRawPointer(memory)
  }
}
