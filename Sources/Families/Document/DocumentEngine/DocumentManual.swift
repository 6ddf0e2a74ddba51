import EngineAPI

/// The help pages in `Manual.md`.
enum DocumentManual {
  static let manual = Manual(markdown: EmbeddedText.files)
}
