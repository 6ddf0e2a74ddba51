import EngineAPI

/// The help pages in `Manual.md`.
enum GraphManual {
  static let manual = Manual(markdown: EmbeddedText.files)
}
