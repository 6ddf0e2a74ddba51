/// Big-endian access to raw memory. Kafka encodes all fixed-width integers in this byte order.
extension UnsafeRawPointer {
  /// Loads a big-endian integer at a byte offset, which may be unaligned.
  @inline(__always)
  func bigEndian<Number: FixedWidthInteger & BitwiseCopyable>(
    at offset: Int, as type: Number.Type = Number.self
  ) -> Number {
    Number(bigEndian: loadUnaligned(fromByteOffset: offset, as: type))
  }
}

extension UnsafeMutableRawPointer {
  /// Stores a big-endian integer at a byte offset, which may be unaligned.
  @inline(__always)
  func store<Number: FixedWidthInteger & BitwiseCopyable>(bigEndian value: Number, at offset: Int) {
    storeBytes(of: value.bigEndian, toByteOffset: offset, as: Number.self)
  }
}
