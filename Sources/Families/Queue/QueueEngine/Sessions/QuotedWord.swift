import Core

/// Words as they have to be typed.
enum QuotedWord {
  /// In quotes only where they are needed.
  static func text(of bytes: [UInt8]) -> String {
    let isPlain =
      !bytes.isEmpty && bytes[0] != UInt8(ascii: "#")
      && bytes.allSatisfy { byte in
        ASCII.isWord(byte) || byte >= 0x80 || "-.:/=+,@*#%&!?".utf8.contains(byte)
      }
    if isPlain, let text = String(validating: bytes, as: UTF8.self) { return text }
    return QuotedBytes.text(of: bytes)
  }

  static func text(of word: String) -> String { text(of: Array(word.utf8)) }
}
