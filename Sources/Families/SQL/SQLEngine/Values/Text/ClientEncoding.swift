import EngineAPI
import SQLSyntax

/// A single-byte encoding, as named by `client_encoding`, COPY's ENCODING or `convert`.
///
/// The engine works in UTF-8. A driver's statements and messages are converted by the protocol
/// handler; its values and COPY data are converted by the engine. At the prompt and in scripts,
/// only input is converted.
package struct ClientEncoding: Sendable {
  let name: String
  /// The characters of the bytes from 0x80 on; nil for an unassigned byte.
  private let upper: [Unicode.Scalar?]
  private let bytes: [Unicode.Scalar: UInt8]

  init(_ name: String, upper: [Unicode.Scalar?]) {
    (self.name, self.upper) = (name, upper)
    var bytes: [Unicode.Scalar: UInt8] = [:]
    for case (let index, let scalar?) in upper.enumerated() { bytes[scalar] = UInt8(0x80 + index) }
    self.bytes = bytes
  }

  /// The encoding of a value of `client_encoding`; nil if it needs no conversion.
  /// - Throws: 22023, 0A000.
  init?(named name: String) throws(EngineError) {
    guard let canonical = Self.canonicalName(name) else {
      throw .sql(
        .invalidParameterValue, "invalid value for parameter \"client_encoding\": \"\(name)\"")
    }
    guard let encoding = try Self.named(canonical) else { return nil }
    self = encoding
  }

  /// The value that SHOW prints.
  static func properName(_ name: String) -> String { canonicalName(name) ?? name }

  /// PostgreSQL's name for any spelling of an encoding; nil if there is no such encoding.
  static func canonicalName(_ name: String) -> String? {
    func folded(_ name: String) -> String {
      name.lowercased().filter { $0.isLetter || $0.isNumber }
    }
    var key = folded(name)
    if key.hasPrefix("windows") { key = "win" + key.dropFirst("windows".count) }
    if key.hasPrefix("cp125") { key = "win" + key.dropFirst("cp".count) }
    return aliases[key] ?? names.first { folded($0) == key }
  }

  /// - Parameter name: a canonical name.
  /// - Returns: nil if the encoding needs no conversion.
  /// - Throws: 0A000 for a multibyte encoding other than UTF-8.
  package static func named(_ name: String) throws(EngineError) -> ClientEncoding? {
    if name == "UTF8" || name == "SQL_ASCII" { return nil }
    guard let encoding = singleByte[name] else {
      throw .sql(
        .featureNotSupported, "conversion between \(name) and UTF8 is not supported",
        hint: "Loupe supports UTF8 and the single-byte encodings, such as LATIN1 and WIN1252.")
    }
    return encoding
  }

  /// Converts a text to UTF-8.
  /// - Throws: 22P05 for an unassigned byte.
  package func decoded(_ text: Span<UInt8>) throws(EngineError) -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(text.count + text.count / 8)
    for index in text.indices {
      let byte = text[index]
      if byte < 0x80 {
        result.append(byte)
      } else if let scalar = upper[Int(byte) - 0x80] {
        UTF8.encode(scalar) { result.append($0) }
      } else {
        throw Self.untranslatable([byte], from: name, to: "UTF8")
      }
    }
    return result
  }

  /// Converts a text from UTF-8.
  /// - Throws: 22P05 for a character that the encoding lacks.
  func encoded(_ text: [UInt8]) throws(EngineError) -> [UInt8] {
    guard text.contains(where: { $0 >= 0x80 }) else { return text }
    var result: [UInt8] = []
    for scalar in String(decoding: text, as: UTF8.self).unicodeScalars {
      guard let byte = byte(of: scalar) else {
        throw Self.untranslatable(Array(String(scalar).utf8), from: "UTF8", to: name)
      }
      result.append(byte)
    }
    return result
  }

  /// Converts a message or name, with a question mark for each character that the encoding lacks.
  package func encoded(lossily text: String) -> [UInt8] {
    text.unicodeScalars.map { byte(of: $0) ?? UInt8(ascii: "?") }
  }

  private func byte(of scalar: Unicode.Scalar) -> UInt8? {
    scalar.isASCII ? UInt8(truncatingIfNeeded: scalar.value) : bytes[scalar]
  }

  private static func untranslatable(_ bytes: [UInt8], from source: String, to target: String)
    -> EngineError
  {
    let shown = bytes.map { "0x" + Hexadecimal.text(of: $0) }.joined(separator: " ")
    return .sql(
      .untranslatableCharacter,
      "character with byte sequence \(shown) in encoding \"\(source)\" has no equivalent in "
        + "encoding \"\(target)\"")
  }

  /// Checks that the text is valid UTF-8.
  /// - Throws: 22021, listing the invalid bytes.
  static func requireUTF8(_ text: Span<UInt8>) throws(EngineError) {
    var index = 0
    while index < text.count {
      // The last eight bytes may overlap those before them.
      if text.count >= 8,
        text.bytes.unsafeLoadUnaligned(fromByteOffset: min(index, text.count - 8), as: UInt64.self)
          & 0x8080_8080_8080_8080 == 0
      {
        index += 8
        continue
      }
      let first = text[index]
      if first < 0x80 {
        index += 1
        continue
      }
      let count = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4
      // Reject overlong encodings, surrogates and code points above U+10FFFF.
      let second: ClosedRange<UInt8> =
        switch first {
        case 0xE0: 0xA0...0xBF
        case 0xED: 0x80...0x9F
        case 0xF0: 0x90...0xBF
        case 0xF4: 0x80...0x8F
        default: 0x80...0xBF
        }
      let isWhole = index + count <= text.count
      let isValid =
        (0xC2...0xF4).contains(first) && isWhole && second.contains(text[index + 1])
        && (2..<count).allSatisfy { text[index + $0] & 0xC0 == 0x80 }
      guard isValid else {
        let bytes = (index..<min(index + ((0xC0..<0xF8).contains(first) ? count : 1), text.count))
          .map { offset in
            let digits = String(text[offset], radix: 16)
            return "0x" + (digits.count < 2 ? "0" : "") + digits
          }
        throw .sql(
          .characterNotInRepertoire,
          "invalid byte sequence for encoding \"UTF8\": \(bytes.joined(separator: " "))",
          hint: "SET client_encoding = 'LATIN1' reads files that were written so.")
      }
      index += count
    }
  }
}
