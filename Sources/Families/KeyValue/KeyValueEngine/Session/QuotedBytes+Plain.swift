import EngineAPI

extension QuotedBytes {
  /// As it may be typed: as it is where it needs no quotes (`cart:42`, `漢`), else in quotes.
  static func plain(_ bytes: [UInt8]) -> String {
    guard let text = String(validating: bytes, as: UTF8.self), !text.isEmpty,
      text.unicodeScalars.allSatisfy(isPlain)
    else { return self.text(of: bytes) }
    return text
  }

  /// Whether a character shows, and separates no words.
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

  /// Short enough to stand in a sentence.
  static func short(_ text: String) -> String {
    text.count > 30 ? text.prefix(29) + "…" : text
  }
}
