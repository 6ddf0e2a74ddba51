import EngineAPI

/// The placeholder shown by a view that defaults to the last written table, when there is no such
/// table or it has no index.
struct NoTableViewModel: ViewModel {
  var view: String
  /// The table that has no index; nil if there is no table.
  var table: String?

  func figure() -> Figure {
    let create = "CREATE TABLE stock (sku text PRIMARY KEY, qty int);"
    let isLossy = view == "gin" || view == "brin"
    let words =
      table.map {
        isLossy
          ? "There is no \(view.uppercased()) index. Add one with CREATE INDEX … USING \(view)."
          : "Table \($0) has no B+tree index. Add one with CREATE INDEX."
      }
      ?? "There are no tables yet. Try \(create)"
    let key: Figure.Key =
      table == nil
      ? .init("c", "create table", create, isDraft: true)
      : .init("c", "create index", "CREATE INDEX ON ", isDraft: true)
    return .panel(
      Figure.Panel(title: view, subject: "sql", body: .text(words), claim: nil, keys: [key]))
  }
}
