import EngineAPI

/// One execution of a join that rescans its inner input for each outer row. Used for LATERAL and
/// for index scans whose lookups are not batched.
///
/// The inner input is read lazily, so its cost is limited to the rows that the parent node, such as
/// a LIMIT, consumes.
final class RowLoopRun {
  private let loop: RowLoop
  private var shape: JoinShape { loop.shape }
  private let context: ExecutionContext
  private var batch = Batch.empty(columnCount: 0)
  private var row = 0
  /// The inner stream for the current outer row, and whether that row has matched.
  private var inner: BatchStream?
  private var hasMatch = false

  init(_ loop: RowLoop, _ context: ExecutionContext) {
    (self.loop, self.context) = (loop, context)
  }

  func open() throws(EngineError) -> BatchStream {
    let left = try loop.outer.open(context)
    var wanted = 1
    return BatchStream { () throws(EngineError) in
      var result: Batch?
      while true {
        while self.row < self.batch.count {
          guard let part = try self.next() else { continue }
          if result == nil { result = part } else { result?.append(part) }
          // Batches start small, in case a LIMIT needs no more.
          if let result, result.count >= wanted {
            wanted = min(4 * wanted, ColumnVector.batchRowCountMax)
            return result
          }
        }
        if let result { return result }
        guard let batch = try left.next() else { return nil }
        self.batch = batch
        self.row = 0
      }
    }
  }

  /// Returns the next joined rows for the current outer row, or its final output once the inner
  /// input is exhausted. Returns nil if there is nothing to emit.
  private func next() throws(EngineError) -> Batch? {
    try context.checkInterrupt()
    // Rebind the outer values, since other nodes may have overwritten them since the last call.
    for (columnIndex, id) in loop.outerReferences {
      context.setOuter(id, to: batch.columns[columnIndex][row])
    }
    let stream = if let inner { inner } else { try loop.inner.open(context) }
    inner = stream
    while let rights = try stream.next() {
      guard rights.count > 0 else { continue }
      var pairs = pairs(rights)
      if let condition = loop.condition {
        pairs = pairs.gathering(try condition.trueRows(pairs, context))
        if pairs.count == 0 { continue }
      }
      hasMatch = true
      if shape.isSemiOrAnti { break }
      return project(pairs)
    }
    defer {
      inner = nil
      hasMatch = false
      row += 1
    }
    if shape.isSemiOrAnti {
      guard hasMatch == (loop.kind == .semi) else { return nil }
      return Batch(
        columns: shape.outputIndexes.map { batch.columns[$0].gathering([row]) }, count: 1)
    }
    guard loop.kind == .left, !hasMatch else { return nil }
    let nulls = shape.rightIndexes.map { _ in ColumnVector(nullCount: 1) }
    return project(
      Batch(columns: shape.leftIndexes.map { batch.columns[$0].gathering([row]) } + nulls, count: 1)
    )
  }

  /// Pairs the current outer row with each of the given inner rows.
  private func pairs(_ rights: Batch) -> Batch {
    let lefts = Array(repeating: row, count: rights.count)
    return Batch(
      columns: shape.leftIndexes.map { batch.columns[$0].gathering(lefts) }
        + shape.rightIndexes.map { rights.columns[$0] }, count: rights.count)
  }

  private func project(_ pairs: Batch) -> Batch {
    shape.outputsAllColumns
      ? pairs : Batch(columns: shape.outputIndexes.map { pairs.columns[$0] }, count: pairs.count)
  }
}
