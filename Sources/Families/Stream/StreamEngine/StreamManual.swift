import EngineAPI

/// The help pages: one for each command, then those in `Manual.md`.
enum StreamManual {
  static let manual = Manual(
    pages: CommandTable.shared.commands.filter { !$0.isHidden }.map(\.page)
      + Manual(markdown: EmbeddedText.files).pages)
}
