import EngineAPI
import SQLSyntax

extension ScalarText {
  /// Parses a `bytea` in hex format (`\x…`) or in escape format.
  static func parseBytea(_ text: [UInt8]) throws(EngineError) -> [UInt8] {
    if text.starts(with: "\\x".utf8) { return try HexadecimalText.decode(text[2...]) }
    var result: [UInt8] = []
    var index = 0
    while index < text.count {
      guard text[index] == UInt8(ascii: "\\") else {
        result.append(text[index])
        index += 1
        continue
      }
      if index + 1 < text.count, text[index + 1] == UInt8(ascii: "\\") {
        result.append(UInt8(ascii: "\\"))
        index += 2
        continue
      }
      guard index + 3 < text.count, (48...51).contains(text[index + 1]),
        (48...55).contains(text[index + 2]), (48...55).contains(text[index + 3])
      else { throw .sql(.invalidTextRepresentation, "invalid input syntax for type bytea") }
      result.append(
        (text[index + 1] - 48) << 6 | (text[index + 2] - 48) << 3 | (text[index + 3] - 48))
      index += 4
    }
    return result
  }

  static func printBytea(_ value: [UInt8], isEscape: Bool) -> [UInt8] {
    guard isEscape else { return Array("\\x".utf8) + Hexadecimal.digits(of: value) }
    var result: [UInt8] = []
    for byte in value {
      if byte == UInt8(ascii: "\\") {
        result += [byte, byte]
      } else if byte < 0x20 || byte > 0x7E {
        result += [UInt8(ascii: "\\"), 48 + byte >> 6, 48 + (byte >> 3 & 7), 48 + (byte & 7)]
      } else {
        result.append(byte)
      }
    }
    return result
  }
}
