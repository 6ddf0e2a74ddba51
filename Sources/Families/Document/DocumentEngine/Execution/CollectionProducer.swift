import EngineAPI

/// Execution statistics for reading a collection, reported by `explain` and the profiler.
final class ExecutionCounts {
  var keysExamined = 0
  /// The number of keys within the bounds, counted once per document.
  var keysReturned = 0
  var documentsExamined = 0
  var returned = 0
}

/// A collection scan: reads all documents in natural order and emits those that pass the filter.
final class ScanProducer: DocumentProducer {
  /// The number of documents between checks for interrupts and budget limits.
  static let pollInterval = 1024

  private let collection: Collection
  private let context: CommandContext
  private let test: DocumentTest?
  private let counts: ExecutionCounts
  private let isForward: Bool
  private var next: Int
  private var untilPoll = ScanProducer.pollInterval

  init(
    _ collection: Collection, _ context: CommandContext, _ test: DocumentTest?,
    _ counts: ExecutionCounts, isForward: Bool = true
  ) {
    self.collection = collection
    self.context = context
    self.test = test
    self.counts = counts
    self.isForward = isForward
    next = isForward ? 0 : .max
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    var metadata = DocumentMetadata()
    while !isEnough() {
      guard
        let (record, document) = isForward
          ? collection.records.next(from: next) : collection.records.previous(from: next)
      else { return false }
      next = isForward ? record + 1 : record - 1
      counts.documentsExamined += 1
      // A large document counts once for each KiB.
      untilPoll -= 1 + BSONView(.document, document).sizeBytes >> 10
      if untilPoll <= 0 {
        try context.poll(taking: (Self.pollInterval - untilPoll) << 10)
        untilPoll = Self.pollInterval
      }
      if let test, try !test(document) { continue }
      counts.returned += 1
      metadata.record = record
      if try !stage.take(document, metadata) { return false }
    }
    return true
  }
}

/// Produces documents from a list of record numbers.
final class RecordProducer: DocumentProducer {
  private let collection: Collection
  private let records: [(record: Int, metadata: DocumentMetadata)]
  private let recheck: DocumentTest?
  private var next = 0

  /// - Parameter recheck: whether a document, which may have changed since, still matches.
  init(
    _ collection: Collection, _ records: [(record: Int, metadata: DocumentMetadata)],
    recheck: DocumentTest? = nil
  ) {
    (self.collection, self.records, self.recheck) = (collection, records, recheck)
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    while next < records.count {
      if isEnough() { return true }
      let (record, metadata) = records[next]
      next += 1
      guard let document = collection.records.document(record), try recheck?(document) ?? true
      else { continue }
      if try !stage.take(document, metadata) { return false }
    }
    return false
  }
}

/// Reads records that may match, and passes on those that do.
final class CandidateProducer: DocumentProducer {
  private let collection: Collection
  private var records: ArraySlice<Int>
  private let context: CommandContext
  private let test: DocumentTest?
  private let counts: ExecutionCounts

  init(
    _ collection: Collection, _ records: [Int], _ context: CommandContext, _ test: DocumentTest?,
    _ counts: ExecutionCounts
  ) {
    (self.collection, self.records, self.context) = (collection, records[...], context)
    (self.test, self.counts) = (test, counts)
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    while !isEnough() {
      guard let record = records.popFirst() else { return false }
      guard let document = collection.records.document(record) else { continue }
      counts.documentsExamined += 1
      try context.spend(bytes: BSONView(.document, document).sizeBytes)
      if let test, try !test(document) { continue }
      counts.returned += 1
      if try !stage.take(document, DocumentMetadata(record: record)) { return false }
    }
    return true
  }
}
