import EngineAPI

/// The help pages in `Manual.md`, one for each command.
///
/// Pages are read when they are first asked for, by `\help` or by the first key that is typed.
///
/// The syntax is that of Redis's own table of arguments: `[…]` may be left out, `<a | b>` is
/// one of several, `[x ...]` may be repeated, words in capitals are typed as they are.
/// ``CommandSyntax`` reads it. The answers of the examples are those of redis-server.
enum KeyValueManual {
  static let manual = Manual(markdown: EmbeddedText.files)

  /// Where in `manual.pages` a page is, by its name in capitals.
  static let pageIndexes: [String: Int] = Dictionary(
    manual.pages.enumerated().map { ($1.name, $0) }, uniquingKeysWith: { first, _ in first })

  /// The page of a command, or of a command and its subcommand, in any case.
  static func page(named name: String) -> ManualPage? {
    pageIndexes[name.uppercased()].map { manual.pages[$0] }
  }
}
