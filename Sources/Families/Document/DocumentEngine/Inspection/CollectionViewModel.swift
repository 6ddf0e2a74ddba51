import EngineAPI

/// `\view doc.collection [COLLECTION]`: the newest documents, and the pages that store them.
struct CollectionViewModel: ViewModel {
  private static let pagesShownMax = 8
  private static let documentsShownMax = 4
  /// The size above which a document is listed only by its size.
  private static let documentSizeBytesMax = 16 << 10

  struct Document: Equatable, Sendable {
    var record: Int
    var text: String
  }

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
  /// The newest pages.
  var pages: [Page]
  /// The newest documents, oldest first.
  var documents: [Document] = []

  init(_ collection: Collection) {
    name = collection.namespace.text
    script = collection.namespace.scriptText
    documentCount = collection.records.count
    sizeBytes = collection.records.sizeBytes
    nextRecord = collection.records.nextRecord
    indexNames = collection.indexes.map(\.name)
    pageCount = collection.records.pageCount
    pages = collection.records.newestPageStates(Self.pagesShownMax).map {
      Page(
        firstRecord: $0.firstRecord, documentCount: $0.count, usedSizeBytes: $0.usedSizeBytes,
        liveSizeBytes: $0.liveSizeBytes)
    }
    for page in pages.reversed() {
      for record in (page.firstRecord..<page.firstRecord + RecordPage.countMax).reversed()
      where documents.count < Self.documentsShownMax {
        guard let start = collection.records.document(record) else { continue }
        let size = BSONView(.document, start).sizeBytes
        let text =
          size > Self.documentSizeBytesMax
          ? "(a document of \(size) B)"
          : Excerpt.of(ExtendedJSONWriter.text(of: BSONDocument(copying: start)))
        documents.insert(Document(record: record, text: text), at: 0)
      }
    }
  }

  func figure() -> Figure {
    let list = FigureTable(
      [
        .init("record", alignsRight: true, meaning: "the number by which indexes refer to it"),
        .init("document"),
      ],
      rows: documents.map {
        FigureTable.Row(styled: [FigureText("\($0.record)", .dim), FigureText($0.text)])
      }, omittedCount: documentCount - documents.count, omittedWhat: "older documents")
    let tables: [Figure] =
      pages.isEmpty ? [.text("The collection is empty.")] : [.table(list), .table(pageTable)]
    let indexes = FigureNote("indexes", FigureText(indexNames.joined(separator: "  "), .accent))
    return .panel(
      Figure.Panel(
        title: "collection", subject: "doc:\(name)",
        facts: [
          counted(documentCount, "document"), counted(pageCount, "page"), "\(sizeBytes) B",
        ],
        body: .stack(tables + [.notes([indexes])]), claim: claim,
        keys: [
          .init("i", "insert", "\(script).insertOne({", isDraft: true),
          .init("f", "find", "\(script).find({", isDraft: true),
          .init("x", "create index", "\(script).createIndex({", isDraft: true),
          .init("s", "schema", "\\view doc.schema \(name)"),
        ]))
  }

  private var pageTable: FigureTable {
    let rows = pages.map { page in
      FigureTable.Row(styled: [
        "\(page.firstRecord)…\(page.firstRecord + RecordPage.countMax - 1)",
        "\(page.documentCount)", "\(page.liveSizeBytes)", "\(page.usedSizeBytes)",
        .bar(Double(page.documentCount) / Double(RecordPage.countMax), columns: 16, .good),
      ])
    }
    return FigureTable(
      [
        .init("page", meaning: "the record numbers that the page stores"),
        .init("documents", alignsRight: true),
        .init("bytes", alignsRight: true, meaning: "the size of the live documents"),
        .init("used", alignsRight: true, meaning: "bytes in use, including replaced documents"),
        .init("", isOptional: true),
      ], rows: rows, omittedCount: pageCount - pages.count, omittedWhat: "older pages")
  }

  var claim: Claim? {
    let words = documentCount == 1 ? "the only document" : "all \(documentCount) documents"
    return Claim(
      "a query that cannot use an index reads \(words), unless a limit stops it early",
      shownBy: [
        .run(
          "\(script).find({\"no such field\": 1}).hint({$natural: 1}).toArray().length", due: "0"),
        Experiment.Step(
          .why(session: "proof", value: "documentsExamined"), due: "\(documentCount)"),
      ])
  }
}
