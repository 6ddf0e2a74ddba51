import EngineAPI

/// A part of a help page, before it is laid out for a width.
public enum HelpBlock: Sendable {
  case title(String)
  case heading(String)
  case paragraph(String, indent: Int = 0)
  /// Things to type, each with its description.
  case rows([(String, String)], indent: Int = 2)
  /// Like `rows`, with a dim label before each one.
  case labeledRows([(label: String, name: String, text: String)])
  /// A line that keeps its spacing.
  case verbatim(FigureText)
  case blank

  /// The words that a search can find.
  var text: String {
    switch self {
    case .title(let text), .heading(let text), .paragraph(let text, _): text
    case .rows(let rows, _): rows.map { "\($0) \($1)" }.joined(separator: " ")
    case .labeledRows(let rows): rows.map { "\($1) \($2)" }.joined(separator: " ")
    case .verbatim(let text): text.plain
    case .blank: ""
    }
  }
}

/// Wraps and colors help for a width.
struct HelpLayout {
  /// The width of help in pipes and lessons.
  static let standardWidth = 78
  /// Longer lines are hard to read.
  static let widthMax = 110
  private static let nameWidthMax = 34
  /// With less room beside their names, descriptions go under them.
  private static let descriptionWidthMin = 24
  /// A narrower pane has no room for labels.
  private static let labeledWidthMin = 60

  var width = standardWidth

  func lines(of block: HelpBlock) -> [FigureText] {
    switch block {
    case .title(let text): return HelpColumns.wrap(text, to: width).map { FigureText($0, .accent) }
    case .heading(let text): return HelpColumns.wrap(text, to: width).map { FigureText($0, .good) }
    case .paragraph(let text, let indent): return paragraph(text, indent: indent)
    case .rows(let rows, let indent):
      return table(rows.map { (label: "", name: $0, text: $1) }, indent: indent)
    case .labeledRows(let rows) where width < Self.labeledWidthMin:
      return lines(of: .rows(rows.map { ($0.name, $0.text) }, indent: 0))
    case .labeledRows(let rows):
      return table(rows, indent: (rows.map(\.label.count).max() ?? 0) + 2)
    case .verbatim(let text): return [text]
    case .blank: return [""]
    }
  }

  private func table(_ rows: [(label: String, name: String, text: String)], indent: Int)
    -> [FigureText]
  {
    let nameWidthMax: Int = min(Self.nameWidthMax, width - indent - 2 - Self.descriptionWidthMin)
    let nameWidth: Int = rows.map(\.name.count).filter { $0 <= nameWidthMax }.max() ?? 0
    let column: Int = indent + nameWidth + 2
    return rows.flatMap { label, name, text -> [FigureText] in
      var first = FigureText(label, .dim)
      first.append(Self.spaces(indent - label.count))
      first.append(name, .accent)
      guard !text.isEmpty else { return [first] }
      guard name.count <= nameWidth else { return [first] + paragraph(text, indent: column) }
      first.append(Self.spaces(nameWidth + 2 - name.count))
      return paragraph(text, indent: column, after: first)
    }
  }

  /// Colors backslash commands, and text between backquotes.
  private func paragraph(_ text: String, indent: Int, after start: FigureText? = nil)
    -> [FigureText]
  {
    var (isQuoted, start) = (false, start)
    return HelpColumns.wrap(text, to: width - indent).map { words -> FigureText in
      var line: FigureText = start.take() ?? FigureText(Self.spaces(indent))
      var (run, role, isCommand) = ("", Figure.Role.plain, false)
      for character in words {
        isCommand = character == "\\" || isCommand && character.isLetter
        if character == "`" { isQuoted.toggle() }
        let next: Figure.Role = isCommand || isQuoted || character == "`" ? .accent : .plain
        if next != role { line.append(exchange(&run, with: ""), exchange(&role, with: next)) }
        run.append(character)
      }
      line.append(run, role)
      return line
    }
  }

  private static func spaces(_ count: Int) -> String {
    String(repeating: " ", count: max(0, count))
  }
}

/// Plain text in the standard width, for messages that are not pages.
enum HelpColumns {
  static let width = HelpLayout.standardWidth

  static func lines(_ rows: [(String, String)], indent: Int = 2) -> [String] {
    HelpLayout().lines(of: .rows(rows, indent: indent)).map(\.plain)
  }

  /// Word-wraps a paragraph.
  static func wrap(_ text: String, to width: Int) -> [String] {
    var lines: [String] = []
    var line = ""
    for word in text.split(separator: " ") {
      if !line.isEmpty, line.count + 1 + word.count > width {
        lines.append(line)
        line = ""
      }
      line += line.isEmpty ? String(word) : " \(word)"
    }
    lines.append(line)
    return lines
  }
}
