import EngineAPI

/// One step of a pipeline. Documents are handed from stage to stage as they lie, and copied only by
/// those that keep them.
///
///     source ─take─► $match ─take─► $group ·                 take: one document
///                                     finish ─take─► $sort · finish ─take─► results
///
/// A document that was taken is gone when ``take(_:_:)`` returns.
protocol Stage: AnyObject {
  /// - Returns: false if no further document is wanted, ever.
  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  /// There are no more documents. Hands on what was held back, and tells the next stage.
  func finish() throws(EngineError)
}

/// Where a pipeline's documents end.
final class ResultList: Stage {
  private(set) var documents: [BSONDocument] = []
  private(set) var sizeBytes = 0
  private var first = 0

  /// How many are there to be taken away.
  var count: Int { documents.count - first }

  func take(_ document: UnsafeRawPointer, _: DocumentMetadata) throws(EngineError) -> Bool {
    let copy = BSONDocument(copying: document)
    guard copy.sizeBytes <= BSONDocument.sizeBytesMax else {
      throw .server(
        .bsonObjectTooLarge,
        "BSONObj size: \(copy.sizeBytes) is invalid. Size must be between 0"
          + " and \(BSONDocument.sizeBytesMax)")
    }
    documents.append(copy)
    sizeBytes += copy.sizeBytes
    return true
  }

  func finish() throws(EngineError) {}

  /// Takes some documents away, no more than fit into an answer.
  func takeBatch(countMax: Int) -> [BSONDocument] {
    var (end, size) = (first, 0)
    while end < documents.count, end - first < countMax {
      size += documents[end].sizeBytes + 12
      if size > BSONDocument.sizeBytesMax, end > first { break }
      end += 1
    }
    let batch = Array(documents[first..<end])
    sizeBytes -= batch.reduce(0) { $0 + $1.sizeBytes }
    first = end
    if first == documents.count { (documents, first) = ([], 0) }
    return batch
  }
}

/// Counts documents and keeps none.
final class CountingStage: Stage {
  private(set) var count = 0

  func take(_: UnsafeRawPointer, _: DocumentMetadata) throws(EngineError) -> Bool {
    count += 1
    return true
  }

  func finish() throws(EngineError) {}
}

/// Where a pipeline's documents come from.
protocol DocumentProducer: AnyObject {
  /// Hands documents on until there are enough results, or no more documents.
  /// - Returns: whether there may be more.
  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool
}

/// Documents that are all there already.
final class ListProducer: DocumentProducer {
  private let documents: [BSONDocument]
  private var next = 0

  init(_ documents: [BSONDocument]) { self.documents = documents }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    while next < documents.count {
      if isEnough() { return true }
      next += 1
      let wantsMore = try documents[next - 1].withView { (view) throws(EngineError) in
        try stage.take(view.start, DocumentMetadata())
      }
      if !wantsMore { return false }
    }
    return false
  }
}

/// A pipeline that runs as far as somebody wants results.
final class DocumentStream {
  private let producer: any DocumentProducer
  private let first: any Stage
  private let results: ResultList
  private(set) var isFinished = false

  init(_ producer: any DocumentProducer, _ first: any Stage, _ results: ResultList) {
    self.producer = producer
    self.first = first
    self.results = results
  }

  /// Whether all has been handed out.
  var isExhausted: Bool { isFinished && results.count == 0 }

  /// The next results; fewer only at the end, or where they would not fit into an answer.
  func next(countMax: Int) throws(EngineError) -> [BSONDocument] {
    if !isFinished {
      let results = results
      let hasMore = try producer.run(into: first) {
        results.count >= countMax || results.sizeBytes > BSONDocument.sizeBytesMax
      }
      if !hasMore {
        isFinished = true
        try first.finish()
      }
    }
    return results.takeBatch(countMax: countMax)
  }

  /// All results at once.
  func all() throws(EngineError) -> [BSONDocument] {
    var found: [BSONDocument] = []
    while !isExhausted { found += try next(countMax: .max) }
    return found
  }
}
