/// Integers in all their bytes, of one end first or the other.
extension [UInt8] {
  /// Appends all bytes of an integer.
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
  /// 1 or 0. Of `flag ? 1 : 0` the compiler makes a jump, which is often guessed wrong.
  @inlinable @inline(__always)
  public init(counting flag: Bool) { self = Int(unsafeBitCast(flag, to: UInt8.self) & 1) }
}

/// Integers and floating-point numbers as big-endian bytes.
public enum BigEndian {
  /// All bytes of a number.
  @inlinable
  public static func bytes(_ value: some FixedWidthInteger) -> [UInt8] {
    withUnsafeBytes(of: value.bigEndian) { Array($0) }
  }

  public static func bytes(_ value: Double) -> [UInt8] { bytes(value.bitPattern) }

  public static func bytes(_ value: Float) -> [UInt8] { bytes(value.bitPattern) }

  /// The integer of exactly so many bytes as it has; nil for another count.
  @inlinable
  public static func integer<Integer: FixedWidthInteger>(
    _ bytes: [UInt8], as type: Integer.Type = Integer.self
  ) -> Integer? {
    guard bytes.count == Integer.bitWidth / 8 else { return nil }
    return bytes.reduce(0) { $0 << 8 | Integer(truncatingIfNeeded: $1) }
  }

  /// As ``integer(_:as:)``.
  public static func double(_ bytes: [UInt8]) -> Double? {
    integer(bytes, as: UInt64.self).map(Double.init(bitPattern:))
  }

  /// As ``integer(_:as:)``.
  public static func float(_ bytes: [UInt8]) -> Float? {
    integer(bytes, as: UInt32.self).map(Float.init(bitPattern:))
  }
}
