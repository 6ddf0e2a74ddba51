/// Formats byte strings in double quotes, escaping every byte that is not printable ASCII.
///
/// **Source:** Redis, `sdscatrepr`.
public enum QuotedBytes {
  /// Returns `bytes` as a quoted, escaped string.
  public static func text(of bytes: [UInt8]) -> String {
    var output: [UInt8] = []
    append(bytes, to: &output)
    return String(decoding: output, as: UTF8.self)
  }

  /// Appends `bytes` as a quoted, escaped string.
  public static func append(_ bytes: [UInt8], to output: inout [UInt8]) {
    output.append(UInt8(ascii: "\""))
    for byte in bytes {
      if let letter = escapeCharacter(of: byte) {
        output.append(UInt8(ascii: "\\"))
        output.append(letter)
      } else if byte >= 0x20 && byte < 0x7F {
        output.append(byte)
      } else {
        output.append(contentsOf: "\\x".utf8)
        Hexadecimal.append(byte, to: &output)
      }
    }
    output.append(UInt8(ascii: "\""))
  }

  /// The character that follows the backslash in the escape for `byte`, if it has a short escape.
  private static func escapeCharacter(of byte: UInt8) -> UInt8? {
    switch byte {
    case UInt8(ascii: "\\"), UInt8(ascii: "\""): byte
    case 0x0A: UInt8(ascii: "n")
    case 0x0D: UInt8(ascii: "r")
    case 0x09: UInt8(ascii: "t")
    case 0x07: UInt8(ascii: "a")
    case 0x08: UInt8(ascii: "b")
    default: nil
    }
  }
}
