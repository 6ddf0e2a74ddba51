import EngineAPI

/// A row source whose first batch can be examined before it is read.
final class PeekedRows: RepeatableRows {
  private let source: any RowSource
  let first: RowBatch?
  private var hasStarted = false

  init(_ source: any RowSource) throws(EngineError) {
    self.source = source
    first = try source.nextBatch()
  }

  var columns: [Column] { source.columns }
  var tag: String? { source.tag }
  var canRepeat: Bool { (source as? any RepeatableRows)?.canRepeat ?? true }

  func nextBatch() throws(EngineError) -> RowBatch? {
    defer { hasStarted = true }
    return hasStarted && first != nil ? try source.nextBatch() : first
  }
}
