import EngineAPI

/// `\why` after a statement that has neither a finished plan nor an effect to describe.
struct NoPlanViewModel: ViewModel {
  var session: String
  /// Whether the query is still returning rows.
  var isRunning: Bool

  func figure() -> Figure {
    let text =
      isRunning
      ? "The last query has not returned all its rows, so its work has not been measured."
      : "The last statement has no query plan."
    return .panel(
      Figure.Panel(title: "why", subject: "sql/\(session)", body: .text(text), claim: nil))
  }
}
