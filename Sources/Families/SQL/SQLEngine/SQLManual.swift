import EngineAPI

/// The help pages in `Manual.md`: statements, clauses, operators and kinds of function.
enum SQLManual {
  static let manual = Manual(markdown: EmbeddedText.files)

  static var pages: [ManualPage] { manual.pages }
}
