/// Character operations on UTF-8 text. As in PostgreSQL, each code point is one character.
enum UTF8Text {
  static func characterCount(_ text: [UInt8]) -> Int {
    var count = 0
    for byte in text where byte & 0xC0 != 0x80 { count += 1 }
    return count
  }

  /// The byte offset of a character, given its zero-based index; the text's length if it is out of
  /// range.
  static func offset(ofCharacter index: Int, in text: [UInt8]) -> Int {
    if index <= 0 { return 0 }
    var seen = 0
    for (offset, byte) in text.enumerated() where byte & 0xC0 != 0x80 {
      if seen == index { return offset }
      seen += 1
    }
    return text.count
  }

  static func scalars(_ text: [UInt8]) -> [Unicode.Scalar] {
    Array(String(decoding: text, as: UTF8.self).unicodeScalars)
  }

  static func bytes(_ scalars: some Sequence<Unicode.Scalar>) -> [UInt8] {
    var result: [UInt8] = []
    for scalar in scalars { result.append(contentsOf: UTF8.encode(scalar) ?? .init()) }
    return result
  }

  /// Returns the end offset of the UTF-8 character that starts at `offset`.
  static func end(ofCharacterAt offset: Int, in text: [UInt8]) -> Int {
    var end = offset + 1
    while end < text.count, text[end] & 0xC0 == 0x80 { end += 1 }
    return end
  }
}

/// Converts ASCII letters to lowercase.
enum ASCIICase {
  static func lower(_ byte: UInt8) -> UInt8 { (65...90).contains(byte) ? byte + 32 : byte }
}
