import EngineAPI

/// The help pages: one for each command, then those in `Manual.md`.
enum StreamManual {
  static let manual = Manual(
    pages: markdown.addingExamples(to: commandPages) + markdown.writtenPages)

  /// The pages whose names can start a line.
  static let statements = Manual(pages: manual.pages.filter { $0.group != "clauses" })

  private static let markdown = Manual(markdown: EmbeddedText.files)
  private static let commandPages: [ManualPage] =
    CommandTable.shared.commands.filter { !$0.isHidden }.map(\.page)
}
