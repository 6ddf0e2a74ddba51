/// Measures the width of text in terminal columns, for tables, figures, the screen and the editor.
///
/// A grapheme cluster is as wide as the sum of its code points, as wcwidth(3) and tmux count them.
/// The exception is an emoji sequence, which terminals draw as one picture of two columns.
///
/// | code point | columns |
/// | --- | --- |
/// | controls, nonspacing marks, joiners | 0 |
/// | East Asian wide and fullwidth, emoji | 2 |
/// | everything else, including the spacing vowel signs of Indic scripts | 1 |
///
/// **Source:** Unicode Standard Annex #11 (widths) and #29 (clusters), and glibc's wcwidth(3).
/// **Differs:** ambiguous characters are narrow, as terminals draw them outside East Asian locales.
public enum TextWidth {
  /// The display width of a string. Control characters have zero width.
  /// - Complexity: O(n); one comparison per byte for ASCII.
  public static func columns(of text: String) -> Int {
    var text = text
    return text.withUTF8 { utf8 -> Int? in
      utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7F } ? utf8.count : nil
    } ?? plainColumns(of: text) ?? text.reduce(0) { $0 + columns(of: $1) }
  }

  /// - Returns: nil unless all scalars are plain, so that the text need not be split into clusters.
  private static func plainColumns(of text: String) -> Int? {
    var count = 0
    for scalar in text.unicodeScalars {
      guard isPlain(scalar.value) else { return nil }
      count += 1
    }
    return count
  }

  /// Latin letters, punctuation, arrows and the lines and blocks of figures. Each takes one column
  /// and does not join its neighbor.
  private static func isPlain(_ value: UInt32) -> Bool {
    switch value {
    case 0x20..<0x7F, 0xAE..<0x300, 0x2010...0x2027, 0x2190...0x22FF, 0x2500...0x25FC: true
    default: false
    }
  }

  /// The display width of one grapheme cluster. An Indic syllable can be wider than two columns.
  public static func columns(of character: Character) -> Int {
    if let ascii = character.asciiValue { return ascii >= 0x20 && ascii < 0x7F ? 1 : 0 }
    var sum = 0
    var isJoined = false
    for scalar in character.unicodeScalars {
      // The emoji variation selector, a skin tone or a joined emoji makes an emoji sequence.
      let isModifier = scalar.value == 0xFE0F || (0x1F3FB...0x1F3FF).contains(scalar.value)
      if sum > 0, isModifier || (isJoined && scalar.properties.isEmoji) { return 2 }
      sum += columns(ofScalar: scalar)
      isJoined = scalar.value == 0x200D
    }
    return sum
  }

  /// Splits a cluster into parts of at most two columns, which fit in the cells of a grid. A vowel
  /// sign stays with its consonant if there is room.
  public static func cellCharacters(of character: Character) -> [Character] {
    guard columns(of: character) > 2 else { return [character] }
    var characters: [Character] = []
    var (part, used) = ("", 0)
    for scalar in character.unicodeScalars {
      let width = columns(ofScalar: scalar)
      if width > 0, used + width > 2 || scalar.properties.generalCategory != .spacingMark {
        characters += part
        (part, used) = ("", 0)
      }
      part.unicodeScalars.append(scalar)
      used += width
    }
    return characters + part
  }

  /// Truncates text to a display width, ending it with an ellipsis if anything was removed.
  /// - Parameter ellipsis: must be one column wide.
  /// - Returns: `text` if it fits. The result never exceeds `limit`, so it is empty if `limit < 1`.
  public static func fitting(_ text: String, columns limit: Int, ellipsis: String = "…") -> String {
    if text.utf8.count <= limit { return text }
    if columns(of: text) <= limit { return text }
    guard limit > 0 else { return "" }
    let kept = limit - columns(of: ellipsis)
    var result = ""
    var used = 0
    for character in text {
      let width = columns(of: character)
      if used + width > kept { break }
      used += width
      result.append(character)
    }
    return kept < 0 ? "" : result + ellipsis
  }

  /// Pads text with spaces to a display width. Longer text is returned unchanged.
  public static func padded(
    _ text: String, toColumns width: Int, alignsRight: Bool = false
  ) -> String {
    let missing = width - columns(of: text)
    guard missing > 0 else { return text }
    let blanks = String(repeating: " ", count: missing)
    return alignsRight ? blanks + text : text + blanks
  }

  /// The display width of one code point: 0, 1 or 2.
  public static func columns(ofScalar scalar: Unicode.Scalar) -> Int {
    let value = scalar.value
    if value < 0x300 { return value < 0x20 || (0x7F..<0xA0).contains(value) ? 0 : 1 }
    if isWide(value) { return 2 }
    switch value {
    // Hangul vowels and final consonants combine with the preceding consonant into one syllable
    // block.
    case 0x1160...0x11FF, 0xD7B0...0xD7FF: return 0
    // Signs that precede a number are format characters, but are visible.
    case 0x600...0x605, 0x6DD, 0x70F, 0x890, 0x891, 0x8E2, 0x110BD, 0x110CD: return 1
    default: break
    }
    switch scalar.properties.generalCategory {
    case .nonspacingMark, .enclosingMark, .format, .control, .surrogate, .lineSeparator,
      .paragraphSeparator:
      return 0
    default: return 1
    }
  }

  /// Whether a code point is two columns wide, by binary search in `wideRanges`.
  private static func isWide(_ value: UInt32) -> Bool {
    if value < wideRanges[0] { return false }
    var low = 0
    var high = wideRanges.count / 2
    while low + 1 < high {
      let middle = (low + high) / 2
      if wideRanges[2 * middle] <= value { low = middle } else { high = middle }
    }
    return value <= wideRanges[2 * low + 1]
  }
}
