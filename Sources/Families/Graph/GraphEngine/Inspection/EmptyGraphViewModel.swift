import EngineAPI

/// The placeholder shown instead of a node view while the graph is empty.
struct EmptyGraphViewModel: ViewModel {
  private static let example = "CREATE (:Person {name: 'Ann'})-[:KNOWS]->(:Person {name: 'Bob'});"

  var view: String

  func figure() -> Figure {
    let notes = [
      FigureNote("try", FigureText(Self.example, .accent)),
      FigureNote("or", FigureText(":play movies", .accent)),
    ]
    return .panel(
      Figure.Panel(
        title: view, subject: "cypher",
        body: .stack([.text("The graph is empty."), .notes(notes)]),
        claim: nil, keys: [.init("c", "create nodes", Self.example, isDraft: true)]))
  }
}
