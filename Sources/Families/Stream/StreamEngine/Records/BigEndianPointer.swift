/// Kafka's numbers have their highest byte first.
extension UnsafeRawPointer {
  /// The number that begins at a place, aligned or not.
  @inline(__always)
  func bigEndian<Number: FixedWidthInteger & BitwiseCopyable>(
    at offset: Int, as type: Number.Type = Number.self
  ) -> Number {
    Number(bigEndian: loadUnaligned(fromByteOffset: offset, as: type))
  }
}

extension UnsafeMutableRawPointer {
  /// Puts a number at a place, aligned or not.
  @inline(__always)
  func store<Number: FixedWidthInteger & BitwiseCopyable>(bigEndian value: Number, at offset: Int) {
    storeBytes(of: value.bigEndian, toByteOffset: offset, as: Number.self)
  }
}
