import EngineAPI
import Rendering

/// A paragraph of Markdown, split into words. Code and emphasis are shown in color instead of with
/// markup, and links show their targets.
struct InlineText {
  private typealias Piece = (text: String, role: Figure.Role)

  private var words: [[Piece]] = [[]]

  init(_ markdown: String, role: Figure.Role = .plain) {
    read(markdown.replacing("<code>", with: "`").replacing("</code>", with: "`")[...], as: role)
    words.removeAll(where: \.isEmpty)
  }

  var columns: Int { words.reduce(max(0, words.count - 1)) { $0 + Self.columns(of: $1) } }

  var longestWordColumns: Int { words.map(Self.columns).max() ?? 0 }

  /// Breaks the text between words.
  func wrapped(to width: Int, _ palette: ResultPalette) -> [(text: String, columns: Int)] {
    var lines: [(text: String, columns: Int)] = []
    for word in words {
      let text = word.map { palette.painted($0.text, as: $0.role) }.joined()
      let columns = Self.columns(of: word)
      if let last = lines.last, last.columns + 1 + columns <= width {
        lines[lines.count - 1] = ("\(last.text) \(text)", last.columns + 1 + columns)
      } else {
        lines.append((text, columns))
      }
    }
    return lines
  }

  private static func columns(of word: [Piece]) -> Int {
    word.reduce(0) { $0 + TextWidth.columns(of: $1.text) }
  }

  private mutating func read(_ markdown: Substring, as role: Figure.Role) {
    var rest = markdown
    while let character = rest.first {
      if let code = Self.take(from: &rest, between: "``") ?? Self.take(from: &rest, between: "`") {
        add(code.trimmed, as: .accent)
      } else if let text = Self.take(from: &rest, between: "**")
        ?? Self.take(from: &rest, between: "*")
      {
        read(text, as: .accent)
      } else if let (text, address) = Self.takeLink(from: &rest) {
        read(text, as: role)
        if let target = Self.target(of: address) { add(" (\(target))", as: .dim) }
      } else {
        let isEscape =
          character == "\\" && rest.dropFirst().first.map("*_[]`#|<>-".contains) == true
        if isEscape { rest.removeFirst() }
        add(String(rest.removeFirst()), as: role)
      }
    }
  }

  private mutating func add(_ text: String, as role: Figure.Role) {
    for character in text {
      let last = words.count - 1
      if character == " " {
        words.append([])
      } else if words[last].last?.role == role {
        words[last][words[last].count - 1].text.append(character)
      } else {
        words[last].append((String(character), role))
      }
    }
  }

  /// Removes a delimited span from the start of a text. Asterisks next to a space are not
  /// delimiters.
  private static func take(from text: inout Substring, between mark: String) -> Substring? {
    guard text.hasPrefix(mark), let end = text.dropFirst(mark.count).firstRange(of: mark) else {
      return nil
    }
    let inner = text[..<end.lowerBound].dropFirst(mark.count)
    let isLoose = inner.first?.isLetter == false && mark == "*" || inner.last == " "
    guard !inner.isEmpty, mark.hasPrefix("`") || !isLoose else { return nil }
    text = text[end.upperBound...]
    return inner
  }

  private static func takeLink(from text: inout Substring) -> (Substring, address: Substring)? {
    guard text.hasPrefix("["), let close = text.firstIndex(of: "]"),
      text[close...].hasPrefix("]("), let end = text[close...].firstIndex(of: ")")
    else { return nil }
    defer { text = text[end...].dropFirst() }
    return (text[..<close].dropFirst(), text[close..<end].dropFirst(2))
  }

  /// A web address, or nil for a link to another lesson, which the course list leads to.
  private static func target(of address: Substring) -> Substring? {
    address.hasSuffix(".lesson.md") || address.hasPrefix("#")
      ? nil : address.hasPrefix("../") ? address.dropFirst(3) : address
  }
}
