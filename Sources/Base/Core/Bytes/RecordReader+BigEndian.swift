/// Big-endian integers and byte strings with fixed-width length prefixes, as used by most wire
/// protocols.
extension RecordReader {
  /// Decodes a byte array by passing a reader over it to a closure.
  @inlinable
  public static func read<Value>(
    _ bytes: [UInt8], _ body: (inout RecordReader) throws(RecordError) -> Value
  ) throws(RecordError) -> Value {
    let result = bytes.withUnsafeBytes { bytes -> Result<Value, RecordError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) { return .success(try body(&reader)) } catch { return .failure(error) }
    }
    return try result.get()
  }

  /// Reads exactly `count` bytes.
  @inlinable
  public mutating func take(_ count: Int) throws(RecordError) -> UnsafeRawBufferPointer {
    guard count >= 0, count <= bytes.count - position else {
      throw makeError("unexpected end of data")
    }
    defer { position += count }
    return UnsafeRawBufferPointer(rebasing: bytes[position..<position + count])
  }

  /// Reads a fixed-width big-endian integer.
  @inlinable
  public mutating func bigEndian<Number: FixedWidthInteger>(_ type: Number.Type = Number.self)
    throws(RecordError) -> Number
  {
    Number(bigEndian: try take(Number.bitWidth / 8).loadUnaligned(as: Number.self))
  }

  /// Reads a byte string with a big-endian length prefix.
  /// - Parameter type: the integer type of the length prefix.
  @inlinable
  public mutating func sized<Size: FixedWidthInteger>(by type: Size.Type) throws(RecordError)
    -> [UInt8]
  {
    Array(try take(Int(truncatingIfNeeded: try bigEndian(type))))
  }

  /// Reads a UTF-8 string with a big-endian length prefix.
  @inlinable
  public mutating func text<Size: FixedWidthInteger>(sizedBy type: Size.Type) throws(RecordError)
    -> String
  {
    String(decoding: try sized(by: type), as: UTF8.self)
  }
}

extension [UInt8] {
  /// Appends a byte string with a big-endian length prefix; the inverse of
  /// ``RecordReader/sized(by:)``.
  @inlinable
  public mutating func append<Size: FixedWidthInteger>(
    _ bytes: some Collection<UInt8>, sizedBy type: Size.Type
  ) {
    append(bigEndian: Size(truncatingIfNeeded: bytes.count))
    append(contentsOf: bytes)
  }
}
