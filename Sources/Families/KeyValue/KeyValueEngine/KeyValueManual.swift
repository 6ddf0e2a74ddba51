import EngineAPI

/// The help pages in `Manual.md`, one for each command.
///
/// Pages are parsed on first use, by `\help` or by the first keystroke at the prompt.
///
/// The syntax follows Redis's own argument table: `[…]` is optional, `<a | b>` is a choice, `[x
/// ...]` may be repeated, and uppercase words are literals. ``CommandSyntax`` parses it. The
/// replies in the examples come from redis-server.
enum KeyValueManual {
  static let manual = Manual(markdown: EmbeddedText.files)

  /// Indexes into `manual.pages`, keyed by uppercase page name.
  static let pageIndexes: [String: Int] = Dictionary(
    manual.pages.enumerated().map { ($1.name, $0) }, uniquingKeysWith: { first, _ in first })

  /// The page of a command or subcommand. The name is case-insensitive.
  static func page(named name: String) -> ManualPage? {
    pageIndexes[name.uppercased()].map { manual.pages[$0] }
  }
}
