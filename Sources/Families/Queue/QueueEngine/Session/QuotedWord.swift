import EngineAPI

/// Quotes and escapes a word so that it can be typed as a command argument.
enum QuotedWord {
  /// Returns the bytes as one command-line word, quoted only if necessary.
  static func text(of bytes: [UInt8]) -> String {
    let isPlain =
      !bytes.isEmpty && bytes[0] != UInt8(ascii: "#")
      && bytes.allSatisfy { byte in
        ASCII.isWord(byte) || byte >= 0x80 || "-.:/=+,@*#%&!?".utf8.contains(byte)
      }
    let text = String(validating: bytes, as: UTF8.self)
    let isOneLine = text?.contains(where: \.isNewline) == false
    if isPlain, isOneLine, let text { return text }
    var quoted = [UInt8(ascii: "\"")]
    for byte in bytes {
      switch byte {
      case UInt8(ascii: "\""), UInt8(ascii: "\\"): quoted += [UInt8(ascii: "\\"), byte]
      case 0x0A: quoted += "\\n".utf8
      case 0x20..<0x7F: quoted.append(byte)
      case 0x80... where isOneLine: quoted.append(byte)
      default: quoted += "\\x\(Hexadecimal.text(of: byte))".utf8
      }
    }
    return String(decoding: quoted, as: UTF8.self) + "\""
  }

  static func text(of word: String) -> String { text(of: ShortString.bytes(of: word)) }
}
