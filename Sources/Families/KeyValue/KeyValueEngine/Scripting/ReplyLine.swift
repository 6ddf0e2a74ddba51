/// Carries arbitrary bytes in the text of a status or error reply, which is a `String`.
///
/// A byte that is not valid UTF-8 becomes U+FFFD and a variation selector that identifies the byte.
/// The selector is invisible, so the prompt shows only the replacement character, while a driver
/// and a script get the byte back.
///
/// Invariant: `bytes(of: text(of: bytes)) == bytes`.
///
/// **Source:** the idea of Python's `surrogateescape` (PEP 383).
package enum ReplyLine {
  private static let marker: Unicode.Scalar = "\u{FFFD}"
  /// The selectors of the bytes from 0x80 to 0xFF.
  private static let selectors: ClosedRange<UInt32> = 0xE0100...0xE017F

  static func text(of bytes: [UInt8]) -> String {
    var text = String.UnicodeScalarView()
    var (parser, input, offset) = (UTF8.ForwardParser(), bytes.makeIterator(), 0)
    func escape(_ count: Int) {
      for byte in bytes[offset..<offset + count] {
        text.append(marker)
        text.append(Unicode.Scalar(selectors.lowerBound + UInt32(byte & 0x7F)) ?? marker)
      }
    }
    while true {
      switch parser.parseScalar(from: &input) {
      case .emptyInput: return String(text)
      case .error(let count):
        escape(count)
        offset += count
      case .valid(let encoded):
        let scalar = UTF8.decode(encoded)
        let looksEscaped = selectors.contains(scalar.value) && text.last == marker
        if looksEscaped { escape(encoded.count) } else { text.append(scalar) }
        offset += encoded.count
      }
    }
  }

  package static func bytes(of text: String) -> [UInt8] {
    var bytes: [UInt8] = []
    var previous: Unicode.Scalar?
    for scalar in text.unicodeScalars {
      if previous == marker, selectors.contains(scalar.value) {
        bytes.removeLast(UTF8.width(marker))
        bytes.append(0x80 | UInt8(scalar.value - selectors.lowerBound))
      } else {
        UTF8.encode(scalar) { bytes.append($0) }
      }
      previous = scalar
    }
    return bytes
  }

  /// Redis reads a script's status or error as a C string.
  static func beforeNUL(_ bytes: [UInt8]) -> [UInt8] { Array(bytes.prefix { $0 != 0 }) }

  static func isLineBreak(_ byte: UInt8) -> Bool { byte == 0x0A || byte == 0x0D }

  static func withoutFinalLineBreaks(_ bytes: [UInt8]) -> [UInt8] {
    bytes.dropLast(bytes.reversed().prefix(while: isLineBreak).count)
  }

  /// A quick test for the first byte of a selector. If it fails, the text's UTF-8 is its bytes.
  package static func mayHaveEscapes(_ text: String) -> Bool { text.utf8.contains(0xF3) }
}
