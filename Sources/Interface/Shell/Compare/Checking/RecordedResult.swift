import EngineAPI

/// A statement's result, read to its end so that it can be both checked and shown.
struct RecordedResult {
  private(set) var value: RecordedValue
  private(set) var failure: EngineError?
  private(set) var isBlocked = false
  /// Recreates the outcome for rendering; nil for a failure.
  private(set) var makeOutcome: (() -> Outcome)?

  init(of work: () throws(EngineError) -> Outcome) {
    do throws(EngineError) { self = try RecordedResult(reading: try work()) } catch {
      (value, failure) = (.sequence([.scalar("error"), .scalar(error.code)]), error)
    }
  }

  private init(reading outcome: Outcome) throws(EngineError) {
    (value, makeOutcome) = (.any, { outcome })
    switch outcome {
    case .tag(let text, _): value = .scalar(text)
    case .rows(let source): try read(source)
    case .documents(let source): try read(source)
    case .value(let data): value = RecordedValue(data)
    case .json(let json): value = RecordedValue(json)
    case .reply(let reply): value = RecordedValue(reply)
    case .records(let records): value = .multiset(records.map { RecordedValue($0) })
    case .plan, .view: value = .scalar("figure")
    case .blocked: (value, isBlocked) = (.scalar("blocked"), true)
    case .response(let response):
      let json = try? JSON(parsing: response.body)
      let body = json.map { RecordedValue($0) } ?? RecordedValue(bytes: response.body)
      value = .sequence([.scalar("\(response.status)"), body])
    case .printed(let text, let next):
      let rest = try next.map(RecordedResult.init(reading:))
      let lines = text.split(separator: "\n").map { RecordedValue.scalar(String($0)) }
      value = .sequence([.multiset(lines), rest?.value ?? .scalar(nil)])
      isBlocked = rest?.isBlocked ?? false
      makeOutcome = { .printed(text, then: rest?.makeOutcome?()) }
    }
  }

  private mutating func read(_ source: any RowSource) throws(EngineError) {
    let (columns, notices) = (source.columns, source.notices)
    var whole = RowBatch(columnCount: columns.count)
    var rows: [RecordedValue] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        let cells = columns.indices.map { batch.cell(row: row, column: $0) }
        for cell in cells { whole.append(cell.map { Array($0) }) }
        if cells.isEmpty { whole.appendEmptyRow() }
        rows.append(.sequence(cells.map { $0.map { RecordedValue(bytes: $0) } ?? .scalar(nil) }))
      }
    }
    let tag = source.tag
    value = .multiset(rows)
    makeOutcome = { [whole] in
      let list = RowList(columns: columns, batch: whole, tag: tag)
      list.notices = notices
      return .rows(list)
    }
  }

  private mutating func read(_ source: any DocumentSource) throws(EngineError) {
    var documents: [Value] = []
    while let batch = try source.nextBatch() { documents += batch }
    let continuation = source.continuation
    value = .multiset(documents.map { RecordedValue($0) })
    makeOutcome = { [documents] in .documents(DocumentList(documents, continuation)) }
  }
}

private final class DocumentList: DocumentSource {
  let continuation: String?
  private var documents: [Value]?

  init(_ documents: [Value], _ continuation: String?) {
    (self.documents, self.continuation) = (documents.isEmpty ? nil : documents, continuation)
  }

  func nextBatch() -> [Value]? { documents.take() }
}
