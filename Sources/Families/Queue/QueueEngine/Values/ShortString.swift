/// Converts between the bytes of an AMQP short string, such as a routing key, and a `String`.
///
/// Clients may send bytes that are not UTF-8. In such a string, each non-ASCII byte becomes a
/// private-use code point, so the conversion loses nothing.
///
/// **Source:** Python's `surrogateescape` (PEP 383).
package enum ShortString {
  private static let base: UInt32 = 0x10_FE00

  private static func isEscape(_ scalar: Unicode.Scalar) -> Bool {
    (base + 0x80...base + 0xFF).contains(scalar.value)
  }

  private static func hasEscapes(_ text: String) -> Bool {
    text.utf8.contains(0xF4) && text.unicodeScalars.contains(where: isEscape)
  }

  package static func text(of bytes: [UInt8]) -> String {
    if let text = String(validating: bytes, as: UTF8.self), !hasEscapes(text) { return text }
    let scalars = bytes.compactMap { Unicode.Scalar(($0 < 0x80 ? 0 : base) + UInt32($0)) }
    return String(String.UnicodeScalarView(scalars))
  }

  package static func text(in bytes: UnsafeBufferPointer<UInt8>) -> String {
    bytes.allSatisfy { $0 < 0x80 } ? String(decoding: bytes, as: UTF8.self) : text(of: Array(bytes))
  }

  package static func append(_ text: String, to output: inout [UInt8]) {
    var contiguous = text
    contiguous.withUTF8 { utf8 in
      if utf8.contains(0xF4) { output += bytes(of: text) } else { output.append(contentsOf: utf8) }
    }
  }

  package static func bytes(of text: String) -> [UInt8] {
    guard hasEscapes(text) else { return Array(text.utf8) }
    return text.unicodeScalars.flatMap { isEscape($0) ? [UInt8($0.value - base)] : Array($0.utf8) }
  }
}
