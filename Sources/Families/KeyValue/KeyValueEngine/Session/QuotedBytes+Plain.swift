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
