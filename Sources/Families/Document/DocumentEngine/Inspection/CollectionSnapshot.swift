import EngineAPI

/// `\view doc.collection COLLECTION`: the pages that the documents lie in.
struct CollectionSnapshot: Snapshot {
  private static let pagesShownMax = 8

  struct Page: Equatable, Sendable {
    var firstRecord: Int
    var documentCount: Int
    var usedSizeBytes: Int
    var liveSizeBytes: Int
  }

  var name: String
  var script: String
  var documentCount: Int
  var sizeBytes: Int
  var pageCount: Int
  var nextRecord: Int
  var indexNames: [String]
  /// The newest ones.
  var pages: [Page]

  init(_ collection: Collection) {
    name = collection.namespace.text
    script = collection.namespace.scriptText
    documentCount = collection.records.count
    sizeBytes = collection.records.sizeBytes
    nextRecord = collection.records.nextRecord
    indexNames = collection.indexes.map(\.name)
    let states = collection.records.pageStates
    pageCount = states.count
    pages = states.suffix(Self.pagesShownMax).map {
      Page(
        firstRecord: $0.firstRecord, documentCount: $0.count, usedSizeBytes: $0.usedSizeBytes,
        liveSizeBytes: $0.liveSizeBytes)
    }
  }

  func figure() -> Figure {
    let rows = pages.map { page in
      FigureTable.Row([
        "\(page.firstRecord)…\(page.firstRecord + RecordPage.countMax - 1)",
        "\(page.documentCount)",
        "\(page.liveSizeBytes)", "\(page.usedSizeBytes)",
      ])
    }
    let table = FigureTable(
      [
        .init("records"), .init("documents", alignsRight: true), .init("bytes", alignsRight: true),
        .init("used", alignsRight: true),
      ], rows: rows, omittedCount: pageCount - pages.count, omittedWhat: "older pages")
    return .panel(
      Figure.Panel(
        title: "collection", subject: "doc:\(name)",
        facts: [
          counted(documentCount, "document"), counted(pageCount, "page"), "\(sizeBytes) B",
        ],
        body: .stack([.table(table), .text("indexes  " + indexNames.joined(separator: "  "))]),
        claim: claim))
  }

  var claim: Claim? {
    let words = documentCount == 1 ? "the one document" : "all \(documentCount) documents"
    return Claim(
      "a query that no index serves reads \(words)",
      shownBy: [
        .run(
          "\(script).find({\"no such field\": 1}).hint({$natural: 1}).toArray().length", due: "0"),
        Experiment.Step(
          .why(session: "proof", value: "documentsExamined"), due: "\(documentCount)"),
      ])
  }
}
