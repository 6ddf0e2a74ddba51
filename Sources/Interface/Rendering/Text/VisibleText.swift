import EngineAPI

/// Escapes invisible characters and terminal control characters.
///
/// Database content reaches the screen only through this type. A control character is shown as
/// `\x1b`, a bidirectional override as `\u202e`, and an invalid UTF-8 byte as `\xff`.
enum VisibleText {
  /// Escapes bytes as a single line; a line feed becomes `\n`.
  static func line(_ bytes: ArraySlice<UInt8>) -> String {
    if bytes.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) {
      return String(decoding: bytes, as: UTF8.self)
    }
    return escaped(bytes, keepsLines: false)
  }

  static func line(_ text: String) -> String { line(ArraySlice(text.utf8)) }

  /// Escapes bytes and splits them at line feeds.
  static func lines(_ bytes: ArraySlice<UInt8>) -> [String] {
    if bytes.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) {
      return [String(decoding: bytes, as: UTF8.self)]
    }
    return escaped(bytes, keepsLines: true)
      .split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }

  /// Whether all bytes are printable ASCII.
  static func isPlain(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    bytes.allSatisfy { $0 &- 0x20 < 0x5F }
  }

  private static func escaped(_ bytes: ArraySlice<UInt8>, keepsLines: Bool) -> String {
    var result = ""
    var decoder = UTF8.ForwardParser()
    var iterator = bytes.makeIterator()
    var offset = bytes.startIndex
    parsing: while true {
      switch decoder.parseScalar(from: &iterator) {
      case .valid(let encoded):
        offset += encoded.count
        append(UTF8.decode(encoded), to: &result, keepsLines: keepsLines)
      case .error(let length):
        for byte in bytes[offset..<offset + length] { result += "\\x" + Hexadecimal.text(of: byte) }
        offset += length
      case .emptyInput: break parsing
      }
    }
    return result
  }

  private static func append(_ scalar: Unicode.Scalar, to text: inout String, keepsLines: Bool) {
    switch scalar.value {
    case 0x0A: text += keepsLines ? "\n" : "\\n"
    case 0x09: text += "\\t"
    case 0x0D: text += "\\r"
    case 0..<0x20, 0x7F: text += "\\x" + Hexadecimal.text(of: UInt8(scalar.value))
    case 0x80..<0xA0, 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069, 0xFEFF:
      text += "\\u" + Hexadecimal.text(of: UInt16(scalar.value))
    default: text.unicodeScalars.append(scalar)
    }
  }
}
