import DataFormats
import EngineAPI

/// A score taken apart.
struct ScoreSnapshot: Snapshot {
  var id: String
  var index: String
  var explanation: Explanation

  /// - Parameter id: of a document; nil for the first that was found.
  init(_ last: SearchSession.LastSearch, _ id: String?, _ engine: SearchEngine) throws(SearchFault)
  {
    let call = Call(
      engine, RESTRequest(method: "GET", address: "/", body: []), [:])
    let indices = try call.searched(last.index)
    let runner = try SearchRunner(
      try SearchRequest(["query": last.query], RequestParameters()), indices, call.context)
    let (hits, _) = try runner.run(countMax: id == nil ? 1 : .max)
    func name(_ hit: Hit) -> String {
      runner.targets[hit.target].readers[hit.reader].segment.stored[Int(hit.document)]?.id ?? ""
    }
    guard let hit = hits.first(where: { id == nil || name($0) == id }) else {
      throw .illegalArgument(
        id == nil ? "the last search found nothing" : "the last search did not find '\(id ?? "")'")
    }
    let target = runner.targets[hit.target]
    let reader = target.readers[hit.reader]
    self.id = name(hit)
    index = target.index.name
    explanation = try Explanation.of(
      target.plan, hit.document, reader,
      PlanRunner(reader: reader, budget: engine.environment.budget))
  }

  var claim: Claim? {
    Claim(
      "a rare word counts more than a common one, and in a short text more than in a long one",
      .rule(source: "Robertson, Zaragoza: The Probabilistic Relevance Framework, BM25"))
  }

  func figure() -> Figure {
    func tree(_ part: Explanation) -> FigureTree {
      FigureTree(
        JavaNumber.text(part.value) + "  " + part.description, children: part.details.map(tree))
    }
    return .panel(
      Figure.Panel(
        title: "score", subject: "search:\(index)/\(id)", facts: [], body: .tree(tree(explanation)),
        claim: claim))
  }
}
