import EngineAPI

/// Passes rows through, shows each batch to an observer, and can add notices.
final class ObservedRows: RowSource {
  private let source: any RowSource
  private let addedNotices: [Notice]
  private let observe: (RowBatch) -> Void

  init(
    _ source: any RowSource, notices: [Notice] = [],
    observe: @escaping (RowBatch) -> Void = { _ in }
  ) {
    (self.source, addedNotices, self.observe) = (source, notices, observe)
  }

  var columns: [Column] { source.columns }
  var tag: String? { source.tag }
  var notices: [Notice] { addedNotices + source.notices }
  var isStreaming: Bool { source.isStreaming }
  var drawing: Figure? { source.drawing }

  func nextBatch() throws(EngineError) -> RowBatch? {
    let batch = try source.nextBatch()
    if let batch { observe(batch) }
    return batch
  }
}
