import EngineAPI

/// `\why` after a search that matched nothing: the terms that it looked up.
struct NoHitsViewModel: ViewModel {
  var index: String?
  var query: QuerySummary
  var pending: RefreshViewModel.Row?
  var reason: String?

  init(_ search: SearchRecord, _ index: SearchIndex?, now: Int64) {
    self.index = index?.name
    query = QuerySummary(search, index)
    pending = index.map { RefreshViewModel.Row($0, now: now) }
    if let index, let pending {
      reason = QueryDiagnosis(search: search, index: index, pending: pending).reason
    } else if search.indexCount == 0 {
      reason = "no index matches '\(search.target ?? "*")'"
    }
  }

  var claim: Claim? { (reason ?? query.conclusion).map { Claim($0, .observation) } }

  func figure() -> Figure {
    let refresh = pending?.summary.map { [FigureNote("refresh", FigureText($0, .warning))] } ?? []
    return .panel(
      Figure.Panel(
        title: "score", subject: index.map { "search:\($0)" } ?? "search",
        body: .notes(query.notes + refresh), claim: claim))
  }
}
