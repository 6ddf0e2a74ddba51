/// Escapes text for a cell of a Markdown table, so that it renders as the same text.
///
/// A character that is common in data is escaped only where it could become markup. So
/// `order_id`, `_id`, `[1, 2]`, `R&D` and `$5` stay readable in the source.
///
/// **Source:** GitHub Flavored Markdown specification, "Inlines" and "Autolinks (extension)".
/// **Differs:** an email address is not escaped. GitHub links it anyway, and its text is unchanged.
struct MarkdownText {
  private let scalars: [Unicode.Scalar]
  private var escapesUnderscores = false
  private var escapesBrackets = false
  private var escapesTildes = false
  private var escapesDollars = false

  /// - Parameter text: may contain line feeds, but no other control characters.
  static func escaped(_ text: String) -> String {
    let cell = MarkdownText(text)
    var result = ""
    for (index, scalar) in cell.scalars.enumerated() {
      switch scalar {
      case "\n": result += "<br>"
      case "<": result += "&lt;"
      case "&" where cell.startsEntity(at: index): result += "&amp;"
      default:
        if cell.isMarkup(at: index) { result += "\\" }
        result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  private init(_ text: String) {
    scalars = Array(text.unicodeScalars)
    // Emphasis, strikethrough and math need an opening and a closing delimiter.
    escapesUnderscores =
      scalars.indices.count { scalars[$0] == "_" && self[$0 - 1] != "_" && !isInsideWord($0) } > 1
    escapesTildes = scalars.count { $0 == "~" } > 1
    escapesDollars = scalars.count { $0 == "$" } > 1
    escapesBrackets = scalars.indices.contains { has("](", $0) || has("][", $0) || has("[^", $0) }
  }

  private subscript(index: Int) -> Unicode.Scalar {
    scalars.indices.contains(index) ? scalars[index] : " "
  }

  private func has(_ text: String, _ index: Int) -> Bool {
    index >= 0 && scalars[index...].starts(with: text.unicodeScalars)
  }

  private func isMarkup(at index: Int) -> Bool {
    switch scalars[index] {
    case "|", "\\", "`", "*": true
    case "_": escapesUnderscores && !isInsideWord(index)
    case "[", "]": escapesBrackets
    case "~": escapesTildes
    case "$": escapesDollars
    case ":": has("://", index)
    case ".": (1...3).allSatisfy { self[index - $0] == "w" || self[index - $0] == "W" }
    default: false
    }
  }

  /// An underscore between two letters or digits neither opens nor closes emphasis.
  private func isInsideWord(_ index: Int) -> Bool {
    Self.isAlphanumeric(self[index - 1]) && Self.isAlphanumeric(self[index + 1])
  }

  /// `&amp;`, `&#65;` or `&#x41;`
  private func startsEntity(at index: Int) -> Bool {
    let name = scalars[(index + 1)...].prefix { $0 == "#" || Self.isAlphanumeric($0) }
    return !name.isEmpty && self[name.endIndex] == ";"
  }

  private static func isAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.properties.generalCategory {
    case .lowercaseLetter, .uppercaseLetter, .otherLetter, .decimalNumber: true
    default: false
    }
  }
}
