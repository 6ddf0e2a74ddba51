import EngineAPI
import Storage

/// The recovery report that `\crash` shows.
struct RecoveryViewModel: ViewModel {
  var checkpointFile: String?
  var log = LogRecovery()
  /// The number of operations replayed from the journal.
  var operationCount = 0
  var collectionCount = 0
  var documentCount = 0
  /// The repairs made by ``RecordRepair``, one sentence per collection.
  var repairs: [String] = []
  /// The name of the view that shows the report.
  var view = "recovery"

  var claim: Claim? {
    let found = (log.cut.map { [$0.summary] } ?? []) + repairs
    let words =
      found.isEmpty ? "all statements were fully recovered" : found.joined(separator: "; ")
    return Claim(words, .observation)
  }

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: view, subject: "doc",
        facts: [counted(collectionCount, "collection"), counted(documentCount, "document")],
        body: .table(
          FigureTable(
            [.init("step"), .init("found", alignsRight: true)],
            rows: [
              .init(["checkpoint", checkpointFile ?? "none"]),
              .init(["journal records", "\(log.recordCount)"]),
              .init(["operations replayed", "\(operationCount)"]),
            ])), claim: claim))
  }
}
