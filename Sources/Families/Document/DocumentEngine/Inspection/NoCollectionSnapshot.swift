import EngineAPI

/// What a view that follows the collection written last shows while there is none.
struct NoCollectionSnapshot: Snapshot {
  var view: String

  func figure() -> Figure {
    let insert = "db.users.insertOne({name: \"Ann\"})"
    return .panel(
      Figure.Panel(
        title: view, subject: "doc", body: .text("There is no \(view) yet. Try \(insert)."),
        claim: nil, keys: [.init("i", "insert", insert, isDraft: true)]))
  }
}
