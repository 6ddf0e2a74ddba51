import DataFormats
import EngineAPI

/// How a document's score is computed. It runs the query again, on the current segments.
struct ScoreViewModel: ViewModel {
  var id: String
  var index: String
  var explanation: Explanation
  var scoring: SearchRecord.Scoring
  var isSorted: Bool

  /// - Parameter id: a document ID; nil for the best match, or for the first hit of a sorted
  ///   search.
  init(_ last: SearchRecord, _ id: String?, _ engine: SearchEngine) throws(SearchError) {
    (scoring, isSorted) = (last.scoring, last.isSorted)
    let call = Call(
      engine, RESTRequest(method: "GET", address: "/", body: []), [:])
    let indices = try call.searchedIndices(last.target)
    let runner = try SearchRunner(
      try SearchRequest(["query": last.query]), indices, call.context)
    let wanted = id ?? (isSorted ? last.hits.first?.document.id : nil)
    let (hits, _) = try runner.run(countMax: wanted == nil ? 1 : .max)
    func name(_ hit: Hit) -> String {
      runner.targets[hit.target].readers[hit.reader].segment.stored[Int(hit.document)]?.id ?? ""
    }
    guard let hit = hits.first(where: { name($0) == wanted }) ?? (id == nil ? hits.first : nil)
    else {
      throw .illegalArgument(
        id == nil
          ? "the last query matches no document"
          : "the last query does not match document '\(id ?? "")'")
    }
    let target = runner.targets[hit.target]
    let reader = target.readers[hit.reader]
    self.id = name(hit)
    index = target.index.name
    explanation = try Explanation.of(
      target.plan, hit.document, reader,
      PlanRunner(reader: reader, budget: engine.environment.budget))
  }

  /// Whether a term or phrase contributes to this document's score.
  private static func hasTermScore(_ part: Explanation) -> Bool {
    part.description.hasPrefix("weight") || part.details.contains(where: hasTermScore)
  }

  var claim: Claim? {
    if isSorted {
      return Claim(
        "the hits are in the sort order that the request specified, not in score order",
        .observation)
    }
    if scoring == .custom {
      return Claim("this query computes its own scores, which are not plain BM25", .observation)
    }
    guard Self.hasTermScore(explanation) else {
      return Claim(
        "this is a constant score: no terms contribute to it, so BM25 is not used", .observation)
    }
    return Claim(
      "BM25 favors rare terms over common ones, and short fields over long ones",
      .rule(source: "Robertson, Zaragoza: The Probabilistic Relevance Framework, BM25"))
  }

  func figure() -> Figure {
    func tree(_ part: Explanation) -> FigureTree {
      FigureTree(
        JavaNumber.text(part.value) + "  " + part.description,
        role: part.description.hasPrefix("weight") ? .accent : .plain,
        children: part.details.map(tree))
    }
    return .panel(
      Figure.Panel(
        title: "score", subject: "search:\(index)/\(id)", facts: [], body: .tree(tree(explanation)),
        claim: claim))
  }
}
