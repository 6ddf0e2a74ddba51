/// Fixed-width integer encoding in either byte order.
extension [UInt8] {
  /// Appends a fixed-width integer in little-endian order.
  @inlinable
  public mutating func append(littleEndian value: some FixedWidthInteger) {
    Swift.withUnsafeBytes(of: value.littleEndian) { append(contentsOf: $0) }
  }

  @inlinable
  public mutating func append(bigEndian value: some FixedWidthInteger) {
    Swift.withUnsafeBytes(of: value.bigEndian) { append(contentsOf: $0) }
  }
}

extension Int {
  /// Converts a Boolean to 1 or 0 without branching. `flag ? 1 : 0` compiles to a branch that is
  /// often mispredicted.
  @inlinable @inline(__always)
  public init(counting flag: Bool) { self = Int(unsafeBitCast(flag, to: UInt8.self) & 1) }
}

/// Converts integers and floating-point numbers to and from big-endian bytes.
public enum BigEndian {
  /// The big-endian representation of `value`.
  @inlinable
  public static func bytes(_ value: some FixedWidthInteger) -> [UInt8] {
    withUnsafeBytes(of: value.bigEndian) { Array($0) }
  }

  public static func bytes(_ value: Double) -> [UInt8] { bytes(value.bitPattern) }

  public static func bytes(_ value: Float) -> [UInt8] { bytes(value.bitPattern) }

  /// Decodes a big-endian integer, or returns nil if the byte count differs from the type's size.
  @inlinable
  public static func integer<Integer: FixedWidthInteger>(
    _ bytes: [UInt8], as type: Integer.Type = Integer.self
  ) -> Integer? {
    guard bytes.count == Integer.bitWidth / 8 else { return nil }
    return bytes.reduce(0) { $0 << 8 | Integer(truncatingIfNeeded: $1) }
  }

  /// Decodes a big-endian `Double`, or returns nil unless there are exactly 8 bytes.
  public static func double(_ bytes: [UInt8]) -> Double? {
    integer(bytes, as: UInt64.self).map(Double.init(bitPattern:))
  }

  /// Decodes a big-endian `Float`, or returns nil unless there are exactly 4 bytes.
  public static func float(_ bytes: [UInt8]) -> Float? {
    integer(bytes, as: UInt32.self).map(Float.init(bitPattern:))
  }
}
