import EngineAPI

/// `\view cql.lsm` before the first table exists.
struct NoTableViewModel: ViewModel {
  static let advice = "No tables yet. Create a keyspace and a table."

  func figure() -> Figure {
    let body = Figure.notes([.init("", FigureText(Self.advice, .dim))])
    return .panel(Figure.Panel(title: "lsm", subject: "cql", body: body, claim: nil))
  }
}
