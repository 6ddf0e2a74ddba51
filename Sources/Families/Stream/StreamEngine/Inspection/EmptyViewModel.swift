import EngineAPI

/// The placeholder for a view without an argument when no topic or group exists yet.
struct EmptyViewModel: ViewModel {
  var view: String
  var message: String
  /// An example statement that creates the missing topic or group.
  var example: String

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: view, subject: "stream",
        body: .notes([
          FigureNote("", FigureText(message, .dim)), FigureNote("", FigureText(example, .accent)),
        ]), claim: nil, keys: [Figure.Key("c", "create", example, isDraft: true)]))
  }
}
