/// Abbreviates statements to one line for display in views.
public enum Excerpt {
  /// Collapses whitespace and truncates the statement.
  /// - Parameter lengthMax: the maximum length in characters, including the ellipsis.
  public static func line(of statement: ArraySlice<UInt8>, lengthMax: Int) -> String {
    let text = String(decoding: statement.prefix(4 * lengthMax), as: UTF8.self)
    let line = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return line.count > lengthMax ? "\(line.prefix(lengthMax - 1))…" : line
  }

  /// Joins a command's arguments with spaces, omitting binary ones, since some drivers send encoded
  /// values.
  public static func text(ofWords words: [[UInt8]]) -> [UInt8] {
    let readable = words.filter { word in
      !word.contains(0) && String(validating: word, as: UTF8.self) != nil
    }
    return Array((readable.isEmpty ? words : readable).joined(separator: [UInt8(ascii: " ")]))
  }
}
