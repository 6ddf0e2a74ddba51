import EngineAPI

/// A page for each thing that a request can ask for.
enum SearchManual {
  static let manual = Manual(pages: documents + searches + queries + indices)

  /// - Parameter session: requests behind `> `, each with its answer below.
  static func page(
    _ name: String, _ group: String, _ syntax: String, _ summary: String, _ session: String
  ) -> ManualPage {
    var examples: [ManualPage.Example] = []
    var (request, answer): ([Substring], [Substring]) = ([], [])
    func close() {
      guard !request.isEmpty else { return }
      examples.append(
        .init(request.joined(separator: "\n"), answer.joined(separator: "\n")))
      (request, answer) = ([], [])
    }
    for line in session.split(separator: "\n", omittingEmptySubsequences: false) {
      guard line.hasPrefix("> ") else {
        answer.append(line)
        continue
      }
      if !answer.isEmpty { close() }
      request.append(line.dropFirst(2))
    }
    close()
    return ManualPage(name, group: group, syntax: syntax, summary: summary, examples: examples)
  }
}
