/// Finds the first word of a statement that a password may follow.
///
/// This is the first stage of `Workbench.hidingPassword`. The crash handler and cluster messages
/// cannot reach a workbench, so they cut the statement at this word. The search allocates nothing.
public enum SecretWords {
  /// Each word ends with a space. A final `.` means that no letter follows, and a first `^` that
  /// the word starts a statement.
  private static var words: StaticString {
    """
    pass. password passw passphrase pwd auth. authorization authenticate_user add_user apikey \
    api_key createuser curl rabbitmqadmin secret setuser updateuser :// \\set ^login. \
    -cli. -benchmark -pw. -shell. cqlsh mongo. mongosh mongodump mongorestore mongoimport \
    mongoexport\u{20}
    """
  }

  /// The offsets of the first such word, in any case; nil if there is none.
  public static func firstRange(in text: UnsafeRawBufferPointer) -> Range<Int>? {
    var start = 0
    while start + 2 < text.count {
      if mayStartWord(text[start], text[start + 1]), let end = endOfWord(at: start, in: text) {
        return start..<end
      }
      start += 1
    }
    return nil
  }

  /// Whether a text has such a word.
  public static func isIn(_ text: String) -> Bool {
    var text = text
    return text.withUTF8 { firstRange(in: UnsafeRawBufferPointer($0)) != nil }
  }

  /// Replaces the first such word and the rest of a line with an ellipsis.
  public static func truncating(_ line: String) -> String {
    var copy = line
    return copy.withUTF8 { bytes in
      guard let range = firstRange(in: UnsafeRawBufferPointer(bytes)) else { return line }
      return String(decoding: bytes[..<range.lowerBound], as: UTF8.self) + "…"
    }
  }

  private static func mayStartWord(_ first: UInt8, _ second: UInt8) -> Bool {
    switch (Unicode.Scalar(ASCII.lowercased(first)), Unicode.Scalar(ASCII.lowercased(second))) {
    case ("p", "a"), ("p", "w"), ("a", "u"), ("a", "d"), ("a", "p"), ("c", "r"), ("c", "u"),
      ("r", "a"), ("s", "e"), ("u", "p"), (":", "/"), ("\\", "s"), ("l", "o"), ("m", "o"),
      ("c", "q"), ("-", "c"), ("-", "b"), ("-", "p"), ("-", "s"):
      true
    default: false
    }
  }

  private static func endOfWord(at start: Int, in text: UnsafeRawBufferPointer) -> Int? {
    let (list, count) = (words.utf8Start, words.utf8CodeUnitCount)
    var (index, end, isMatch) = (0, start, true)
    while index < count {
      let byte = end < text.count ? ASCII.lowercased(text[end]) : 0
      switch list[index] {
      case UInt8(ascii: " "):
        if isMatch { return end }
        (end, isMatch) = (start, true)
      case UInt8(ascii: "."):
        isMatch = isMatch && (byte < UInt8(ascii: "a") || byte > UInt8(ascii: "z"))
      case UInt8(ascii: "^"):
        let before = text[..<start].last { $0 != 0x20 && $0 != 0x09 }
        isMatch = before == nil || before == 0x0A || before == UInt8(ascii: ";")
      case byte: end += 1
      default: isMatch = false
      }
      index += 1
    }
    return nil
  }
}
