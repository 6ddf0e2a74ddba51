import EngineAPI

/// `\view doc.oplog`: the newest oplog entries, which change streams read.
struct OperationLogViewModel: ViewModel {
  private static let operationsShownMax = 10

  struct Entry: Equatable, Sendable {
    var timestamp: String
    var operation: String
    var namespace: String
    var content: String

    init?(_ document: BSONDocument) {
      guard case .timestamp(let time)? = document["ts"] else { return nil }
      timestamp = "\(time.seconds):\(time.increment)"
      (operation, namespace) = (document["op"]?.text ?? "", document["ns"]?.text ?? "")
      content = Excerpt.of(document["o"].map { ExtendedJSONWriter.text(of: $0) } ?? "")
    }
  }

  var operationCount: Int
  var sizeBytes: Int
  var sizeLimitBytes: Int
  var newest: [Entry]
  /// A collection name that is not in use.
  var freeName: String

  /// - Parameter shownCount: the number of operations to decode.
  init(_ engine: DocumentEngine, shownCount: Int = Self.operationsShownMax) {
    newest = engine.operations.newestDocuments(count: shownCount).compactMap(Entry.init)
    let log = engine.operations
    operationCount = log.operationCount
    (sizeBytes, sizeLimitBytes) = (log.sizeBytes, log.sizeLimitBytes)
    var number = 0
    while engine.catalog.collection(Namespace(database: "proof", collection: "c\(number)")) != nil {
      number += 1
    }
    freeName = "c\(number)"
  }

  func figure() -> Figure {
    let rows = newest.map {
      FigureTable.Row([$0.timestamp, $0.operation, $0.namespace, $0.content])
    }
    let table = FigureTable(
      [.init("time"), .init("op"), .init("collection"), .init("change")], rows: rows,
      omittedCount: operationCount - newest.count, omittedWhat: "older operations")
    return .panel(
      Figure.Panel(
        title: "oplog", subject: "doc",
        facts: [counted(operationCount, "operation"), "\(sizeBytes) B"],
        body: .table(table), claim: claim))
  }

  var claim: Claim? {
    // Near its size limit, the oplog would evict old operations to make room for new ones.
    guard sizeBytes < sizeLimitBytes / 2 else {
      guard sizeLimitBytes == OperationLog.sizeBytesMax else { return nil }
      return Claim("a change stream can resume after any of these operations", .observation)
    }
    return Claim(
      "the first insert into a new collection logs 2 operations: a create and an insert",
      shownBy: [
        .run("db.getSiblingDB(\"proof\").\(freeName).insertOne({_id: 1})"),
        .inspect("operationCount", of: "doc.oplog", due: operationCount + 2),
      ])
  }
}
