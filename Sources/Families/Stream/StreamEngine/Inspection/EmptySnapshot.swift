import EngineAPI

/// A view without an argument, before there is a topic or a group to show.
struct EmptySnapshot: Snapshot {
  var view: String
  var message: String
  /// A statement that creates one.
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
