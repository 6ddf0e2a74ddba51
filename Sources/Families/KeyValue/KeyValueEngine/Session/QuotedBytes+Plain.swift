import EngineAPI

extension QuotedBytes {
  /// Formats bytes as a command argument, quoting only when necessary (`cart:42` and `漢` need no
  /// quotes).
  static func plain(_ bytes: [UInt8]) -> String {
    guard let text = String(validating: bytes, as: UTF8.self), !text.isEmpty,
      text.unicodeScalars.allSatisfy(isPlain)
    else { return self.text(of: bytes) }
    return text
  }

  /// The inverse of ``plain(_:)``. Text that is not one quoted word is taken literally.
  static func bytes(ofPlain text: String) -> [UInt8] {
    let bytes = Array(text.utf8)
    guard bytes.first == UInt8(ascii: "\"") else { return bytes }
    var splitter = WordSplitter()
    defer { splitter.destroy() }
    return withWord(bytes) { line in
      guard let words = splitter.split(line), words.count == 1 else { return bytes }
      return words[0].copied
    }
  }

  /// A name for a table cell: quoted only when necessary, and truncated.
  static func label(_ word: Word) -> String {
    KeyspaceViewModel.label(plain(Array(word.prefix(1024))))
  }

  /// A value for a table cell: quoted as the prompt prints it, and truncated.
  static func quotedLabel(_ word: Word) -> String {
    KeyspaceViewModel.label(text(of: Array(word.prefix(200))))
  }

  /// Whether a character is visible and needs no quoting.
  private static func isPlain(_ scalar: Unicode.Scalar) -> Bool {
    if scalar.isASCII {
      return scalar.value > 0x20 && scalar != "\"" && scalar != "'" && scalar != "\u{7F}"
    }
    return switch scalar.properties.generalCategory {
    case .control, .format, .surrogate, .privateUse, .unassigned, .spaceSeparator, .lineSeparator,
      .paragraphSeparator, .nonspacingMark, .enclosingMark:
      false
    default: true
    }
  }

  /// Truncates text to 30 characters for use in a message.
  static func short(_ text: String) -> String {
    text.count > 30 ? text.prefix(29) + "…" : text
  }
}
