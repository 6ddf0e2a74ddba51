/// The one-byte type `"char"`. Zero is stored and printed as an empty text, and a byte above 127 is
/// printed as an octal escape.
enum InternalCharacter {
  static func parse(_ text: [UInt8]) -> [UInt8] {
    guard text.count == 4, text[0] == UInt8(ascii: "\\"),
      text[1...].allSatisfy({ (48...55).contains($0) })
    else { return Array(text.prefix(1)) }
    let byte = text[1...].reduce(UInt8(0)) { $0 << 3 | $1 & 7 }
    return byte == 0 ? [] : [byte]
  }

  static func printed(_ stored: [UInt8]) -> [UInt8] {
    guard let byte = stored.first, byte > 127 else { return stored }
    return Array(("\\" + String(byte, radix: 8)).utf8)
  }
}
