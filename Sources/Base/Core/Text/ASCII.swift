/// ASCII character classes for lexers. Non-ASCII bytes belong to no class.
public enum ASCII {
  public static func isDigit(_ byte: UInt8) -> Bool { byte &- 0x30 < 10 }

  public static func isLetter(_ byte: UInt8) -> Bool { (byte | 0x20) &- 0x61 < 26 }

  /// Whether `byte` is a space, tab, line feed, vertical tab, form feed or carriage return.
  public static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || byte &- 9 < 5 }

  /// Whether `byte` is a letter, a digit or `_`.
  public static func isWord(_ byte: UInt8) -> Bool {
    isLetter(byte) || isDigit(byte) || byte == 0x5F
  }

  public static func lowercased(_ byte: UInt8) -> UInt8 { byte &- 0x41 < 26 ? byte | 0x20 : byte }

  public static func uppercased(_ byte: UInt8) -> UInt8 { byte &- 0x61 < 26 ? byte & 0xDF : byte }

  /// Appends a nonnegative number in decimal, zero-padded to at least `count` digits.
  public static func append(_ number: Int, digits count: Int, to output: inout [UInt8]) {
    var unit = 10
    for _ in 1..<count { unit *= 10 }
    var rest = number
    if rest >= unit {
      output.append(contentsOf: String(rest).utf8)
      return
    }
    while unit > 1 {
      unit /= 10
      output.append(UInt8(truncatingIfNeeded: 48 + rest / unit))
      rest %= unit
    }
  }
}

/// A number with leading zeros up to a minimum width.
public func zeroPadded(_ number: some BinaryInteger, width: Int, radix: Int = 10) -> String {
  let digits = String(number, radix: radix)
  return String(repeating: "0", count: max(0, width - digits.utf8.count)) + digits
}
