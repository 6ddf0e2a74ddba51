/// Something that a search of the help can find.
struct HelpEntry {
  enum Kind: String {
    case command, example, statement, view, demo, tour, lesson, term, page, option, family

    /// Most searches ask how to do something, so actions rank above reading.
    var weight: Double {
      switch self {
      case .command: 1.25
      case .view, .page, .statement, .family: 1
      case .demo, .tour, .term: 0.92
      case .example, .option, .lesson: 0.85
      }
    }
  }

  var kind: Kind
  /// The line that runs the entry or shows its page.
  var input: String
  var name: String
  var summary: String
  /// Text that counts as much as the summary, but is not shown among the results.
  var subjects = ""
  var body = ""
  /// The families that it is about; empty if it applies to all.
  var families: [String] = []
  /// The page that it is a part of.
  var parent: String?

  /// A search shows one entry for each key.
  var pageKey: String { parent ?? input }

  var row: (label: String, name: String, text: String) { (kind.rawValue, input, brief) }

  /// The first sentence of the summary.
  var brief: String {
    let words: [Substring] = summary.split(separator: " ")
    let last: Int? = words.firstIndex { $0.hasSuffix(".") && !["vs.", "e.g."].contains($0) }
    let end: Int = last.map { $0 + 1 } ?? words.count
    return words.prefix(end > 16 ? 13 : end).joined(separator: " ") + (end > 16 ? " …" : "")
  }
}
