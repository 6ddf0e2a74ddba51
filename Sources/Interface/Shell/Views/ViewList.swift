import EngineAPI
import EngineHost
import Rendering
import Workbench

/// The list of views that `\view` and `\view FAMILY` show.
struct ViewList {
  private let context: CommandContext
  private var workbench: Workbench { context.workbench }

  init(_ context: CommandContext) { self.context = context }

  /// The current family's views come first. On a terminal, the other open families follow by name
  /// only, and only if that scrolls nothing out of the window. The last line names all other
  /// families, whose engines stay closed.
  func listOpenFamilies() throws(EngineError) -> Outcome {
    guard !workbench.families.isEmpty else { throw .noFamilies() }
    let all = try workbench.views.topics()
    let otherNames = workbench.families.map(\.name).filter { $0 != workbench.current.family?.name }
    let pointer =
      otherNames.isEmpty
      ? [] : ["\\view FAMILY lists the views of \(otherNames.joined(separator: ", "))."]
    guard context.showsListsAsPages else { return rows(all, notices: pointer) }
    let own =
      try workbench.engines.viewedHost(workbench.current.familyIndex).engine.topics
      + workbench.views.sharedTopics
    let advice: [HelpBlock] =
      [.blank, .paragraph("\\view NAME draws a view, and \\panes keeps views on the screen.")]
      + pointer.map { .paragraph($0) }
    let others = all.dropFirst(own.count).map(\.name).joined(separator: ", ")
    let long: [HelpBlock] =
      [block(own), .blank, .paragraph("Other open families: \(others)")] + advice
    let presentation: Presentation? = context.console?.printer.presentation
    let fits = HelpPage(long, for: presentation).lines.count <= presentation?.linesShownMax ?? .max
    return context.page(fits && !others.isEmpty ? long : [block(own)] + advice)
  }

  func list(family familyIndex: Int) throws(EngineError) -> Outcome {
    let topics = try workbench.engines.viewedHost(familyIndex).engine.topics
    return context.showsListsAsPages ? context.page([block(topics)]) : rows(topics)
  }

  private func block(_ topics: [Topic]) -> HelpBlock {
    .rows(
      topics.map { ($0.syntax.isEmpty ? $0.name : "\($0.name) \($0.syntax)", $0.summary) })
  }

  private func rows(_ topics: [Topic], notices: [String] = []) -> Outcome {
    .table(
      ["view", "arguments", "what"], notices: notices.map { Notice($0) },
      rows: topics.map { [$0.name, $0.syntax, $0.summary] })
  }
}
