import EngineAPI

/// A cursor that keeps the documents that have been printed, for the result grid.
final class RetainedDocuments: DocumentSource {
  private var source: (any DocumentSource)?
  private(set) var documents: [Value] = []
  private(set) var continuation: String?
  /// False if the source has printed itself, or has failed.
  private(set) var isComplete: Bool = false

  init(_ source: any DocumentSource) { self.source = source }

  func nextBatch() throws(EngineError) -> [Value]? {
    isComplete = false
    let batch: [Value]? = try source?.nextBatch()
    documents += batch ?? []
    (continuation, isComplete) = (source?.continuation, true)
    return batch
  }

  func writeLines(to output: inout [UInt8]) throws(EngineError) -> Int? {
    defer { continuation = source?.continuation }
    return try source?.writeLines(to: &output)
  }

  /// Releases the engine's cursor.
  func end() { source = nil }
}
