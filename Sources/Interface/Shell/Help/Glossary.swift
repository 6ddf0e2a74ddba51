import EngineAPI

/// The terms of `docs/glossary.md`, for `\help TERM`. An entry has this form:
///
///     ### MVCC
///
///     Two sentences.
///
///     - Also: multiversion concurrency control, row version
///     - Lesson: [row-versions](…)
///     - View: `\view sql.versions`
public struct Glossary: Sendable {
  /// One term.
  public struct Entry: Sendable {
    var term: String
    var definition = ""
    var synonyms: [String] = []
    /// The name of the lesson that teaches the term.
    public var lesson: String?
    /// The command that demonstrates the term.
    var view: String?
  }

  private(set) var entries: [Entry] = []

  public init(markdown: String) {
    for line in markdown.split(whereSeparator: \.isNewline) {
      if line.hasPrefix("### ") { entries.append(Entry(term: String(line.dropFirst(4)))) }
      guard !line.hasPrefix("#"), let last = entries.indices.last else { continue }
      let value = line.drop { $0 != ":" }.dropFirst().trimmed
      if line.hasPrefix("- Also:") {
        entries[last].synonyms = value.split(separator: ",").map(\.trimmed)
      } else if line.hasPrefix("- Lesson:") {
        entries[last].lesson = String(value.dropFirst().prefix { $0 != "]" })
      } else if line.hasPrefix("- View:") {
        entries[last].view = value.filter { $0 != "`" }
      } else {
        entries[last].definition += " " + line
      }
    }
  }

  /// Normalizes a term for lookup, ignoring case, punctuation and plural endings.
  public static func key(_ term: String) -> String {
    let words = term.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "+" }
    return words.map { $0.count > 3 && $0.hasSuffix("s") ? $0.dropLast() : $0 }.joined(
      separator: " ")
  }

  /// The entry for a term or one of its synonyms.
  public func entry(for term: String) -> Entry? {
    let key = Self.key(term)
    return entries.first { Self.key($0.term) == key }
      ?? entries.first { $0.synonyms.contains { Self.key($0) == key } }
  }

  /// The page of `\help glossary`.
  var index: [HelpBlock] {
    [
      .heading("glossary"), .blank, .paragraph(entries.map(\.term).joined(separator: ", ")), .blank,
      .paragraph("\\help TERM defines a term."),
    ]
  }
}

extension Glossary.Entry {
  /// The term's page, without its title.
  var body: [HelpBlock] {
    var rows = synonyms.isEmpty ? [] : [("Also", synonyms.joined(separator: ", "))]
    if let lesson { rows.append(("Lesson", "\\learn \(lesson)")) }
    if let view { rows.append(("View", view)) }
    return [.blank, .paragraph(definition), .blank, .rows(rows)]
  }
}
