import DataFormats
import EngineAPI
import SQLSyntax

/// An encoding other than UTF-8, as named by `client_encoding`, COPY's ENCODING or `convert`.
///
/// The engine works in UTF-8. A driver's statements and messages are converted by the protocol
/// handler; its values and COPY data are converted by the engine. At the prompt and in scripts,
/// only input is converted.
package struct ClientEncoding: Sendable {
  let name: String
  private let encoding: TextEncoding

  private init(_ name: String, _ encoding: TextEncoding) {
    self.name = name
    self.encoding = encoding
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
  /// - Throws: 0A000 for an encoding that ICU lacks.
  package static func named(_ name: String) throws(EngineError) -> ClientEncoding? {
    if name == "UTF8" || name == "SQL_ASCII" { return nil }
    let usual = name.hasPrefix("WIN") ? "windows-" + name.dropFirst(3) : name
    guard let encoding = TextEncoding(named: converterNames[name] ?? usual) else {
      throw .sql(
        .featureNotSupported, "conversion between \(name) and UTF8 is not supported",
        hint: "Convert the text to UTF-8 first, for example with iconv.")
    }
    return ClientEncoding(name, encoding)
  }

  /// Converts a text to UTF-8.
  /// - Throws: 22P05 for bytes that are no character.
  package func decoded(_ text: Span<UInt8>) throws(EngineError) -> [UInt8] {
    let converted: [UInt8]
    do { converted = try TextConverter(from: encoding).converted(text) } catch {
      throw Self.untranslatable(error.bytes, from: name, to: "UTF8")
    }
    if let byte = unassignedByte(in: converted) {
      throw Self.untranslatable([byte], from: name, to: "UTF8")
    }
    return converted
  }

  /// Like Windows, ICU maps a code page's unassigned bytes to control codes, unlike PostgreSQL.
  private func unassignedByte(in text: [UInt8]) -> UInt8? {
    guard name.hasPrefix("WIN") else { return nil }
    return zip(text, text.dropFirst()).first { $0 == 0xC2 && $1 < 0xA0 }?.1
  }

  /// Converts a text from UTF-8.
  /// - Throws: 22P05 for a character that the encoding lacks.
  func encoded(_ text: [UInt8]) throws(EngineError) -> [UInt8] {
    guard text.contains(where: { $0 >= 0x80 }) else { return text }
    if let byte = unassignedByte(in: text) {
      throw Self.untranslatable([0xC2, byte], from: "UTF8", to: name)
    }
    do { return try TextConverter(from: .utf8, to: encoding).converted(text.span) } catch {
      throw Self.untranslatable(error.bytes, from: "UTF8", to: name)
    }
  }

  /// Converts a message or name, with a question mark for each character that the encoding lacks.
  package func encoded(lossily text: String) -> [UInt8] {
    text.unicodeScalars.flatMap { (try? encoded(Array($0.utf8))) ?? [UInt8(ascii: "?")] }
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
  /// - Parameter isMarked: whether the error has a position, which a driver's does not.
  /// - Throws: 22021, listing the invalid bytes.
  static func requireUTF8(_ text: Span<UInt8>, isMarked: Bool = false) throws(EngineError) {
    do { _ = try UTF8Span(validating: text) } catch {
      // PostgreSQL lists as many bytes as the first one announces.
      let start = error.byteOffsets.lowerBound
      let announced = (~text[start]).leadingZeroBitCount
      let end = min(start + ((2...4).contains(announced) ? announced : 1), text.count)
      var invalid = EngineError.invalidUTF8((start..<end).map { text[$0] })
      invalid.hint = "Name the file's encoding with SET client_encoding = 'NAME'. " + commonNames
      if isMarked { invalid.span = SourceSpan(start..<start + 1) }
      throw invalid
    }
  }
}
