/// Hexadecimal encoding and decoding, two digits per byte.
public enum Hexadecimal {
  /// The value of an uppercase or lowercase hex digit, or nil for any other byte.
  public static func value(of digit: UInt8) -> UInt8? {
    if digit &- 0x30 < 10 { return digit & 15 }
    return (digit | 0x20) &- 0x61 < 6 ? (digit & 15) + 9 : nil
  }

  public static func isDigit(_ byte: UInt8) -> Bool { value(of: byte) != nil }

  /// The lowercase ASCII hex digit for a value below 16.
  @inlinable
  public static func digit(of value: UInt8) -> UInt8 { value &+ (value < 10 ? 0x30 : 0x57) }

  /// Appends the two hex digits of `byte`.
  @inlinable
  public static func append(_ byte: UInt8, to output: inout [UInt8]) {
    output.append(digit(of: byte >> 4))
    output.append(digit(of: byte & 15))
  }

  /// Encodes `bytes` as ASCII hex digits.
  @inlinable
  public static func digits(of bytes: some Collection<UInt8>) -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(bytes.count * 2)
    for byte in bytes { append(byte, to: &result) }
    return result
  }

  @inlinable
  public static func text(of bytes: some Collection<UInt8>) -> String {
    String(decoding: digits(of: bytes), as: UTF8.self)
  }

  public static func text(of byte: UInt8) -> String { text(of: CollectionOfOne(byte)) }

  /// Formats `number` as zero-padded hex, as used in the names of numbered files.
  public static func text(of number: some FixedWidthInteger) -> String {
    text(of: BigEndian.bytes(number))
  }

  /// Decodes hex digits, or returns nil if their count is odd or a digit is invalid.
  @inlinable
  public static func bytes(of digits: some Collection<UInt8>) -> [UInt8]? {
    var result: [UInt8] = []
    result.reserveCapacity(digits.count / 2)
    var high: UInt8?
    for digit in digits {
      guard let value = value(of: digit) else { return nil }
      if let first = high { result.append(first << 4 | value) }
      high = high == nil ? value : nil
    }
    return high == nil ? result : nil
  }
}
