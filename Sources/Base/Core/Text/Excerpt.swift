/// The beginning of a statement, on one line: how views name it.
public enum Excerpt {
  /// - Parameter lengthMax: in characters, with the mark of what is left out.
  public static func line(of statement: ArraySlice<UInt8>, lengthMax: Int) -> String {
    let text = String(decoding: statement.prefix(4 * lengthMax), as: UTF8.self)
    let line = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return line.count > lengthMax ? "\(line.prefix(lengthMax - 1))…" : line
  }

  /// The words of a command with blanks between them, without those that are no text: drivers of
  /// some systems send encoded values.
  public static func text(ofWords words: [[UInt8]]) -> [UInt8] {
    let readable = words.filter { word in
      !word.contains(0) && String(validating: word, as: UTF8.self) != nil
    }
    return Array((readable.isEmpty ? words : readable).joined(separator: [UInt8(ascii: " ")]))
  }
}
