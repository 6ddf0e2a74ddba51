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

  /// The most that a document adds to a reply besides its own bytes.
  static let overheadBytes = 12

  /// Takes some documents away, no more than fit into a reply.
  /// - Parameter usedBytes: of the reply. An empty one takes a document of any size.
  func takeBatch(countMax: Int, usedBytes: Int = 0) -> [BSONDocument] {
    var (end, size) = (first, usedBytes)
    while end < documents.count, end - first < countMax {
      let isFirst = size == 0
      size += documents[end].sizeBytes + Self.overheadBytes
      if size > BSONDocument.sizeBytesMax, !isFirst { break }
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
  private static let pieceCountMax = 256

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
    try next(countMax: countMax, usedBytes: 0)
  }

  /// The same results in pieces, so that their copies stay in the processor's cache.
  func next(countMax: Int, piece take: ([BSONDocument]) -> Void) throws(EngineError) {
    var (count, usedBytes) = (0, 0)
    while count < countMax {
      let wanted = min(countMax - count, Self.pieceCountMax)
      let piece = try next(countMax: wanted, usedBytes: usedBytes)
      take(piece)
      guard piece.count == wanted else { return }
      count += piece.count
      usedBytes += piece.reduce(0) { $0 + $1.sizeBytes + ResultList.overheadBytes }
    }
  }

  private func next(countMax: Int, usedBytes: Int) throws(EngineError) -> [BSONDocument] {
    if !isFinished {
      let results = results
      let hasMore = try producer.run(into: first) {
        results.count >= countMax || usedBytes + results.sizeBytes > BSONDocument.sizeBytesMax
      }
      if !hasMore {
        isFinished = true
        try first.finish()
      }
    }
    return results.takeBatch(countMax: countMax, usedBytes: usedBytes)
  }

  /// All results at once.
  func all() throws(EngineError) -> [BSONDocument] {
    var found: [BSONDocument] = []
    while !isExhausted { found += try next(countMax: .max) }
    return found
  }
}
