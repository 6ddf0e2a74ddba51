import EngineAPI

/// The placeholder for a view of the most recently written collection, shown when there is no such
/// collection.
struct NoCollectionViewModel: ViewModel {
  var view: String

  func figure() -> Figure {
    let insert = "db.users.insertOne({name: \"Ann\"})"
    return .panel(
      Figure.Panel(
        title: view, subject: "doc", body: .text("There is no \(view) yet. Try \(insert)."),
        claim: nil, keys: [.init("i", "insert", insert, isDraft: true)]))
  }
}
