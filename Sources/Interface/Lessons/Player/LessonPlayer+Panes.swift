import EngineAPI
import Rendering
import Shell

extension LessonPlayer {
  /// Nil unless the screen is open.
  var screen: Screen? { sandbox.console.screen.flatMap { $0.isOpen ? $0 : nil } }

  /// The format of prose. It leaves room for panes that appear later in the step, because text
  /// that has been shown cannot be wrapped again.
  var presentation: Presentation {
    var presentation = sandbox.console.printer.presentation
    guard let screen, lesson.namesPanes else { return presentation }
    if step.usesPanes { presentation.width = min(presentation.width, screen.lessonColumns) }
    return presentation
  }

  func showPanes(_ views: [String]) {
    panes = views
    sandbox.console.screen?.showPanes(views, families: lesson.families)
    page.refit()
  }

  /// Whether a part would change the panes before the learner has had time to look at them.
  func hidesUnseenPanes(_ part: Step.Part) -> Bool {
    guard screen != nil, hasUnseenPanes else { return false }
    if case .setup = part { return true }
    return part.panes.map { $0 != panes } ?? false
  }

  /// The line that replaces the output of a `\view` whose view is in a pane.
  func paneNote(for text: String) -> [String]? {
    let words = text.split(whereSeparator: \.isWhitespace)
    guard LessonUse(of: text) == .view, words.count > 1,
      screen?.reveal(words.dropFirst().joined(separator: " ")) == true
    else { return nil }
    return [painted("(shown in the pane)", .dim)]
  }
}
