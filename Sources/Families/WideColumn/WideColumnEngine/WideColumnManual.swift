import EngineAPI

/// The help pages in `Manual.md`, and those of nodetool's commands.
enum WideColumnManual {
  static let manual = Manual(
    pages: markdown.writtenPages + markdown.addingExamples(to: NodetoolVerb.manualPages))

  private static let markdown = Manual(markdown: EmbeddedText.files)

  /// The page with the longest name that is a prefix of `text`.
  static func page(forPrefixOf text: String) -> ManualPage? {
    let upper = text.uppercased()
    return manual.pages.filter { upper.hasPrefix($0.name.uppercased() + " ") }
      .max { $0.name.count < $1.name.count }
  }
}
