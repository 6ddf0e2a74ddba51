import EngineAPI

/// Invisible or look-alike characters that no query language accepts. Web pages, word processors
/// and terminals add them to copied text.
enum PastedText {
  private static let lookalikes: [(scalar: Unicode.Scalar, name: String, instead: String)] = [
    ("\u{A0}", "a no-break space", "a space"), ("\u{202F}", "a no-break space", "a space"),
    ("\u{2009}", "a thin space", "a space"), ("\u{200B}", "an invisible space", "nothing"),
    ("\u{FEFF}", "a byte order mark", "nothing"), ("\u{201C}", "a curly quote (“)", "\""),
    ("\u{201D}", "a curly quote (”)", "\""), ("\u{2018}", "a curly quote (‘)", "'"),
    ("\u{2019}", "a curly quote (’)", "'"), ("\u{2013}", "a dash (–)", "-"),
    ("\u{2014}", "a dash (—)", "-"), ("\u{2212}", "a minus sign (−)", "-"),
    ("\u{1B}", "a terminal escape code", "nothing"),
  ]

  /// A hint that names such a character in the error's span or, if the error has no span, anywhere
  /// outside quotes.
  /// - Returns: nil if there is no such character, or the error already has a hint.
  static func hint(for error: EngineError, in statement: String) -> String? {
    guard error.hint == nil, error.category == .syntax || error.category == .reference else {
      return nil
    }
    let bytes = Array(statement.utf8)
    let text: String
    if let span = error.span, span.start <= span.end, span.end <= bytes.count {
      // Include three more bytes, because the error's span may end just before the character.
      text = String(decoding: bytes[span.start..<min(span.end + 3, bytes.count)], as: UTF8.self)
    } else {
      text = unquoted(statement)
    }
    for scalar in text.unicodeScalars where scalar.value == 0x1B || scalar.value > 0x7F {
      guard let found = lookalikes.first(where: { $0.scalar == scalar }) else { continue }
      return "The statement contains \(found.name). Replace it with \(found.instead)."
    }
    return nil
  }

  private static func unquoted(_ text: String) -> String {
    var result = String.UnicodeScalarView()
    var quote: Unicode.Scalar?
    for scalar in text.unicodeScalars {
      if let open = quote {
        if scalar == open { quote = nil }
      } else if scalar == "'" || scalar == "\"" || scalar == "`" {
        quote = scalar
      } else {
        result.append(scalar)
      }
    }
    return String(result)
  }
}
