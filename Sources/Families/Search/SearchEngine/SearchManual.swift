import EngineAPI

/// The help pages in `Manual.md`.
enum SearchManual {
  static let manual = Manual(markdown: EmbeddedText.files)
}
