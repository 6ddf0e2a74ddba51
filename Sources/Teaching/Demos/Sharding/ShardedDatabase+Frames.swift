import EngineAPI
import Topologies

extension ShardedDatabase {
  /// Runs statements, and draws a frame for each: its route, its result and each shard's rows.
  /// - Parameter columns: the title of each column, and the query that fills it on a shard.
  func frames(
    _ title: String, columns: [(title: String, query: String)],
    of work: () throws(EngineError) -> Void
  ) throws(EngineError) -> [Playback.Frame] {
    var frames: [Playback.Frame] = []
    observer = { event in
      guard event.statement != "BEGIN;" else { return }
      frames.append(self.frame(title, columns, event))
    }
    defer { observer = nil }
    try work()
    return frames
  }

  private func frame(_ title: String, _ columns: [(title: String, query: String)], _ event: Event)
    -> Playback.Frame
  {
    let table = FigureTable(
      [.init("shard"), .init("")] + columns.map { .init($0.title) },
      rows: cluster.serving.map { shard in
        let name = "n\(shard + 1)"
        let contents = columns.map { column in
          let rows = (try? self.rows(column.query, on: shard)) ?? []
          return FigureText(rows.map { $0[0] ?? "" }.joined(separator: ", "))
        }
        let mark = event.shards.contains(shard) ? FigureText("● contacted", .accent) : "·"
        return .init(styled: [FigureText(name, .participant(name)), mark] + contents)
      })
    let values = event.rows.map { $0.map { $0 ?? "NULL" }.joined(separator: " ") }
    let result: FigureText =
      if let error = event.error {
        FigureText("ERROR: \(error.message)", .bad)
      } else if event.statement.hasPrefix("SELECT") {
        values.isEmpty
          ? FigureText("no rows", .warning) : FigureText(values.joined(separator: ", "))
      } else {
        FigureText("ok", .good)
      }
    let verb = event.statement.prefix { $0.isLetter }
    return Playback.Frame(
      "\(title): \(event.client)'s \(verb) contacts \(event.shards.count) of "
        + "\(cluster.serving.count) shards\(event.error == nil ? "" : " and fails").",
      .stack([
        .notes([
          FigureNote(event.client, FigureText(event.statement)), FigureNote("result", result),
        ]),
        .text(""), .table(table),
      ]), isFault: event.error != nil)
  }
}
