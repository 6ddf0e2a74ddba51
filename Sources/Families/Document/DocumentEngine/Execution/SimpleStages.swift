import EngineAPI

/// The `$match` stage.
final class MatchStage: Stage {
  private let test: DocumentTest
  private let next: any Stage

  init(_ test: @escaping DocumentTest, _ next: any Stage) {
    self.test = test
    self.next = next
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    try test(document) ? next.take(document, metadata) : true
  }

  func finish() throws(EngineError) { try next.finish() }
}

/// A `$skip` followed by a `$limit`.
final class SliceStage: Stage {
  private var skipped: Int
  private var remaining: Int
  private let next: any Stage

  init(skip: Int, limit: Int, _ next: any Stage) {
    skipped = skip
    remaining = limit
    self.next = next
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    if skipped > 0 {
      skipped -= 1
      return true
    }
    guard remaining > 0 else { return false }
    remaining -= 1
    return try next.take(document, metadata) && remaining > 0
  }

  func finish() throws(EngineError) { try next.finish() }
}

/// The `$project`, `$addFields` and `$unset` stages.
final class ProjectStage: Stage {
  private let projection: Projection
  private let next: any Stage

  init(_ projection: Projection, _ next: any Stage) {
    self.projection = projection
    self.next = next
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    let next = next
    return try projection.project(document, metadata) { (result) throws(EngineError) in
      try next.take(result, metadata)
    }
  }

  func finish() throws(EngineError) { try next.finish() }
}

/// A stage that maps each input document to zero or more output documents.
final class MapStage: Stage {
  typealias Body =
    (_ document: UnsafeRawPointer, _ metadata: DocumentMetadata, _ next: any Stage)
    throws(EngineError) -> Bool

  private let body: Body
  private let next: any Stage

  init(_ next: any Stage, _ body: @escaping Body) {
    self.body = body
    self.next = next
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    try body(document, metadata, next)
  }

  func finish() throws(EngineError) { try next.finish() }
}

/// A blocking stage that buffers all its input and then emits the documents computed from it.
final class CollectingStage: Stage {
  typealias Body = ([BSONDocument], _ next: any Stage) throws(EngineError) -> Void

  private var documents: [BSONDocument] = []
  private var sizeBytes = 0
  private let context: CommandContext
  private let body: Body
  private let next: any Stage

  init(_ context: CommandContext, _ next: any Stage, _ body: @escaping Body) {
    self.context = context
    self.body = body
    self.next = next
  }

  func take(_ document: UnsafeRawPointer, _: DocumentMetadata) throws(EngineError) -> Bool {
    let copy = BSONDocument(copying: document)
    documents.append(copy)
    sizeBytes += copy.sizeBytes
    if sizeBytes > StatementBudget.batchSizeBytes {
      try context.poll(taking: sizeBytes)
      sizeBytes = 0
    }
    return true
  }

  func finish() throws(EngineError) {
    var taken: [BSONDocument] = []
    swap(&taken, &documents)
    try body(taken, next)
    try next.finish()
  }
}

extension Stage {
  /// Passes an owned `BSONDocument` to this stage.
  func take(_ document: BSONDocument, _ metadata: DocumentMetadata = DocumentMetadata())
    throws(EngineError) -> Bool
  {
    try document.withView { (view) throws(EngineError) in try take(view.start, metadata) }
  }
}
