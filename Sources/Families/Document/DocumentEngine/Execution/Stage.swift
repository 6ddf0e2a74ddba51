import EngineAPI

/// One stage of a pipeline. Documents are passed between stages by pointer, and copied only by
/// stages that retain them.
///
///     source ─take─► $match ─take─► $group ·                 take: one document
///                                     finish ─take─► $sort · finish ─take─► results
///
/// A document pointer is valid only until ``take(_:_:)`` returns.
protocol Stage: AnyObject {
  /// Processes one document. Returns false if the stage needs no more input.
  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  /// Signals the end of input. The stage emits any buffered documents and then finishes the next
  /// stage.
  func finish() throws(EngineError)
}

/// The final stage of a pipeline, which buffers its results.
final class ResultList: Stage {
  private(set) var documents: [BSONDocument] = []
  private(set) var sizeBytes = 0
  private var first = 0

  /// The number of buffered documents not yet returned.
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

  /// The maximum number of bytes that a document adds to a reply beyond its own size.
  static let overheadBytes = 12

  /// Removes and returns a batch of documents that fits in a reply.
  /// - Parameter usedBytes: the size of the reply so far. An empty reply accepts one document of
  ///   any size.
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

/// A stage that counts documents and discards them.
final class CountingStage: Stage {
  private(set) var count = 0

  func take(_: UnsafeRawPointer, _: DocumentMetadata) throws(EngineError) -> Bool {
    count += 1
    return true
  }

  func finish() throws(EngineError) {}
}

/// The source of a pipeline's input documents.
protocol DocumentProducer: AnyObject {
  /// Pushes documents into `stage` until `isEnough` returns true or the input ends.
  /// - Returns: whether more documents may remain.
  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool
}

/// Produces documents from an in-memory list.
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

/// A lazily executed pipeline that runs only as far as needed to return the requested results.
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

  /// Whether all results have been returned.
  var isExhausted: Bool { isFinished && results.count == 0 }

  /// Returns the next `countMax` results, or fewer at the end or if they would exceed the reply
  /// size limit.
  func next(countMax: Int) throws(EngineError) -> [BSONDocument] {
    try next(countMax: countMax, usedBytes: 0)
  }

  /// Delivers the next results in small chunks, so that the copies stay in the CPU cache.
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

  /// Runs the pipeline to completion and returns all remaining results.
  func all() throws(EngineError) -> [BSONDocument] {
    var found: [BSONDocument] = []
    while !isExhausted { found += try next(countMax: .max) }
    return found
  }
}
