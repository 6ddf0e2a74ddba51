import Rendering

/// The cells that characters take in the editor, which expands tabs and names invisible characters.
/// All other widths come from `TextWidth`.
///
/// Terminals disagree on clusters such as flags and joined emoji, so ``isAmbiguous(_:)`` identifies
/// them and the painter repositions the cursor after each one.
enum CharacterWidth {
  static let tabStopCells = 8

  /// The width of a single line of text.
  static func cells(of text: String) -> Int {
    text.reduce(0) { $0 + cells(of: $1, atColumn: $0) }
  }

  /// The width of one character.
  /// - Parameter column: the character's starting column, which determines the width of a tab.
  static func cells(of character: Character, atColumn column: Int) -> Int {
    if character == "\t" { return tabStopCells - column % tabStopCells }
    return substitute(for: character)?.utf8.count ?? TextWidth.columns(of: character)
  }

  /// The visible replacement for a nonprinting character, such as `^A` or `<200B>`.
  static func substitute(for character: Character) -> String? {
    guard let first = character.unicodeScalars.first else { return nil }
    switch first.value {
    case 0..<0x20: return "^" + String(Unicode.Scalar(UInt8(first.value + 0x40)))
    case 0x7F: return "^?"
    case 0x20..<0x7F: return nil
    default: break
    }
    guard TextWidth.columns(of: character) == 0 else { return nil }
    return "<" + String(first.value, radix: 16, uppercase: true) + ">"
  }

  /// Whether terminals disagree on a character's width.
  static func isAmbiguous(_ character: Character) -> Bool {
    var visibleCount = 0
    for scalar in character.unicodeScalars {
      if scalar == "\u{FE0F}" || scalar == "\u{200D}" { return true }
      if TextWidth.columns(ofScalar: scalar) > 0 { visibleCount += 1 }
    }
    return visibleCount > 1
  }
}
