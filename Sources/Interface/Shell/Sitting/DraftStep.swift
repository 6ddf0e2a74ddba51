/// The structure of a draft lesson's step: `console` blocks, with the comments between them as
/// prose.
///
/// Prose is held back until the next input, because until then output can still arrive for the
/// open block.
struct DraftStep {
  private var prose: [String] = []
  private var isInBlock = false

  mutating func add(comment: SittingLine) {
    if comment.startsParagraph, !prose.isEmpty { prose.append("") }
    prose.append(Self.escaped(comment.text))
  }

  /// - Returns: the text that precedes a statement or a command.
  mutating func beginInput() -> String {
    if isInBlock, prose.isEmpty { return "" }
    let text = end()
    isInBlock = true
    return text + "\n```console\n"
  }

  /// - Returns: the end of the open block, and the prose after it.
  mutating func end() -> String {
    defer { (prose, isInBlock) = ([], false) }
    let lines: [String] = (isInBlock ? ["```"] : []) + (prose.isEmpty ? [] : [""]) + prose
    return lines.map { $0 + "\n" }.joined()
  }

  /// Escapes everything that Markdown or a lesson would read as markup, except a list's bullet.
  private static func escaped(_ text: String) -> String {
    let scalars = Array(text.unicodeScalars)
    var result = ""
    for (index, scalar) in scalars.enumerated() {
      let (before, after) = (scalars[..<index], scalars[(index + 1)...])
      let isMarkup: Bool =
        switch scalar {
        case "*", "`", "[": true
        case "#", "|": index == 0
        case "<": after.first.map { $0.properties.isAlphabetic || $0 == "/" || $0 == "!" } ?? false
        case ">": before.last?.properties.isAlphabetic ?? true
        // The lesson parser finds the start of an HTML comment even after a backslash.
        case "-": Array(before.suffix(2)) == ["<", "!"]
        default: false
        }
      if isMarkup { result += "\\" }
      result.unicodeScalars.append(scalar)
    }
    return result
  }
}
