import EngineAPI
import Rendering

/// Markdown as a terminal shows it: paragraphs broken to its width, `**strong**` and `` `code` ``
/// coloured instead of marked, links without their addresses. Tables and fences stay as they are.
struct Prose {
  /// Longer lines are hard to read.
  private static let widthMax = 80

  private let width: Int
  private let palette: ResultPalette
  private(set) var lines: [String] = []

  init(_ source: [String], in presentation: Presentation) {
    width = min(Self.widthMax, presentation.width)
    palette = presentation.palette
    var paragraph: [String] = []
    var isInFence = false
    for line in source {
      let isFence = line.hasPrefix("```")
      if isFence || isInFence || line.hasPrefix("|") || line.isEmpty || line.hasPrefix("- ") {
        wrap(paragraph)
        paragraph = []
      }
      if isFence {
        isInFence.toggle()
      } else if isInFence || line.hasPrefix("|") || line.isEmpty {
        lines.append(line)
      } else {
        paragraph.append(line)
      }
    }
    wrap(paragraph)
  }

  /// Breaks a paragraph between words. What follows the first line of a list's item stands below
  /// its text.
  private mutating func wrap(_ paragraph: [String]) {
    guard let first = paragraph.first else { return }
    let indent = first.hasPrefix("- ") ? "  " : ""
    var (line, columns, isAtStart) = ("", 0, true)
    var role = Figure.Role.plain
    for word in Self.withoutAddresses(paragraph.joined(separator: " ")).split(separator: " ") {
      let (shown, wordColumns) = painted(word, &role)
      if !isAtStart, columns + 1 + wordColumns > width {
        lines.append(line)
        (line, columns, isAtStart) = (indent, indent.count, true)
      }
      if !isAtStart {
        line += " "
        columns += 1
      }
      isAtStart = false
      line += shown
      columns += wordColumns
    }
    lines.append(line)
  }

  /// `[a lesson](a.lesson.md)` is `a lesson`: the list of lessons leads there.
  private static func withoutAddresses(_ text: String) -> String {
    var (result, rest) = ("", text[...])
    while let open = rest.firstIndex(of: "[") {
      let end = rest[open...].firstIndex(of: "]") ?? rest.endIndex
      let behind = rest[end...].dropFirst()
      guard behind.hasPrefix("("), let close = behind.firstIndex(of: ")") else {
        result += rest[...open]
        rest = rest[rest.index(after: open)...]
        continue
      }
      result += rest[..<open] + rest[rest.index(after: open)..<end]
      rest = rest[rest.index(after: close)...]
    }
    return result + rest
  }

  /// A word without its marks, which may begin or end a role.
  private func painted(_ word: Substring, _ role: inout Figure.Role) -> (String, columns: Int) {
    var (shown, piece, columns) = ("", "", 0)
    var rest = word
    while let character = rest.first {
      let markLength = character == "`" ? 1 : rest.hasPrefix("**") ? 2 : 0
      guard markLength > 0 else {
        piece.append(rest.removeFirst())
        continue
      }
      rest.removeFirst(markLength)
      shown += palette.painted(piece, as: role)
      columns += TextWidth.columns(of: piece)
      piece = ""
      role = role == .plain ? .accent : .plain
    }
    return (
      shown + palette.painted(piece, as: role), columns + TextWidth.columns(of: piece)
    )
  }
}
