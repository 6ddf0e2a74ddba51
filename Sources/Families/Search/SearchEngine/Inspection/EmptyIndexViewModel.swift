import EngineAPI

/// A placeholder view for when there is no index, or no field with terms.
struct EmptyIndexViewModel: ViewModel {
  var view: String
  /// The index name; nil if there is no index.
  var index: String?

  func figure() -> Figure {
    let example = "PUT /\(index ?? "books")/_doc/1 {\"title\": \"The Quick Brown Fox\"}"
    let text = index == nil ? "There is no index yet." : "The index has no text or keyword field."
    return .panel(
      Figure.Panel(
        title: view, subject: index.map { "search:\($0)" } ?? "search",
        body: .stack([.text(text), .notes([FigureNote("try", FigureText(example, .accent))])]),
        claim: nil, keys: [.init("i", "index a document", example, isDraft: true)]))
  }
}
