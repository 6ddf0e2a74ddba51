import EngineAPI

/// A statement's classified result.
package struct RecordedResult {
  /// What happens to the rows and documents of a result.
  package enum Reading {
    /// They are kept, so that they can be both checked and shown.
    case recorded
    /// They are read only to find an error. Reading a cluster's cursor would run its network.
    case discarded(readsCursors: Bool)
    /// They are left to the one use of ``makeOutcome``.
    case deferred
  }

  /// The data to compare; ``RecordedValue/any`` if it was discarded or deferred.
  package private(set) var value = RecordedValue.any
  /// The error that was thrown, or that the outcome reports.
  package private(set) var failure: EngineError?
  package private(set) var disposition = Disposition.succeeded
  /// Whether the statement was refused to break a deadlock.
  package private(set) var isDeadlock = false
  package private(set) var isBlocked = false
  /// Recreates the outcome; nil if an error was thrown instead, or the outcome was discarded.
  package private(set) var makeOutcome: (() -> Outcome)?

  /// The failure, unless the outcome shows it.
  package var thrownError: EngineError? { makeOutcome == nil ? failure : nil }

  private init() {}

  package init(
    _ result: Result<Outcome, EngineError>, _ support: OutcomeSupport, reading: Reading = .recorded
  ) {
    do throws(EngineError) {
      let outcome = try result.get()
      failure = support.failure(in: outcome)
      if case .blocked = outcome { isBlocked = true }
      switch reading {
      case .recorded: try record(outcome, support)
      case .discarded(let readsCursors):
        if case .value(let data) = outcome { value = RecordedValue(data) }
        try Self.discard(outcome, readsCursors: readsCursors)
      case .deferred: makeOutcome = { outcome }
      }
    } catch {
      (failure, makeOutcome) = (error, nil)
      value = .sequence([.scalar("error"), .scalar(error.code)])
    }
    guard let failure else { return }
    disposition = support.disposition(of: failure)
    isDeadlock = support.deadlockCodes.contains(failure.code)
  }

  /// The result of a command or a message, which belongs to no family.
  package init(of work: () throws(EngineError) -> Outcome) {
    self.init(Result(catching: work), OutcomeSupport())
  }

  private static func discard(_ outcome: Outcome, readsCursors: Bool) throws(EngineError) {
    switch outcome {
    case .printed(_, let next?): try discard(next, readsCursors: readsCursors)
    case .rows(let rows): while try rows.nextBatch() != nil {}
    case .documents(let source) where readsCursors: while try source.nextBatch() != nil {}
    default: break
    }
  }

  private mutating func record(_ outcome: Outcome, _ support: OutcomeSupport) throws(EngineError) {
    makeOutcome = { outcome }
    if let own = support.value(outcome) { return value = own }
    switch outcome {
    case .tag(let text, _): value = .scalar(text)
    case .rows(let source): try read(source, support)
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
      var rest = next.map { _ in RecordedResult() }
      if let next { try rest?.record(next, support) }
      let lines = text.split(separator: "\n").map { RecordedValue.scalar(String($0)) }
      value = .sequence([.multiset(lines), rest?.value ?? .scalar(nil)])
      isBlocked = rest?.isBlocked ?? false
      makeOutcome = { [rest] in .printed(text, then: rest?.makeOutcome?()) }
    }
  }

  private mutating func read(_ source: any RowSource, _ support: OutcomeSupport)
    throws(EngineError)
  {
    let (columns, notices) = (source.columns, source.notices)
    var whole = RowBatch(columnCount: columns.count)
    var rows: [RecordedValue] = []
    let hasMaps = columns.map(support.hasUnorderedMaps)
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        let cells = columns.indices.map { batch.cell(row: row, column: $0) }
        for cell in cells { whole.append(cell.map { Array($0) }) }
        if cells.isEmpty { whole.appendEmptyRow() }
        let values = zip(cells, hasMaps).map { cell, hasMaps -> RecordedValue in
          guard let cell else { return .scalar(nil) }
          return hasMaps
            ? RecordedValue(bytes: MapLiteral.sorted(cell)) : RecordedValue(bytes: cell)
        }
        rows.append(.sequence(values))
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
