import EngineAPI

/// An output format that streams rows one at a time.
protocol RowWriter {
  /// Writes the header.
  /// - Parameter sample: the first batch; nil if there are no rows at all.
  mutating func begin(_ columns: [Column], sample: RowBatch?, to sink: inout LineSink)
  mutating func write(_ batch: RowBatch, row: Int, to sink: inout LineSink)
  /// Writes the trailer.
  mutating func end(rowCount: Int, to sink: inout LineSink)
}

extension RowWriter {
  mutating func end(rowCount: Int, to sink: inout LineSink) {}

  /// Streams a source batch by batch in constant memory. Stops if the output is closed.
  /// - Parameter sink: must be empty, and is flushed before returning.
  /// - Returns: the number of rows written.
  @discardableResult
  mutating func writeAll(
    _ source: any RowSource, to sink: LineSink, omitsHeader: Bool = false
  ) throws(EngineError) -> Int {
    var sink = sink
    sink.reserve()
    defer { sink.flush() }
    var batch = try source.nextBatch()
    if !omitsHeader { begin(source.columns, sample: batch, to: &sink) }
    var rowCount = 0
    while let current = batch {
      for row in 0..<current.rowCount where !sink.isClosed { write(current, row: row, to: &sink) }
      rowCount += current.rowCount
      sink.flush()
      if sink.isClosed { return rowCount }
      batch = try source.nextBatch()
    }
    end(rowCount: rowCount, to: &sink)
    return rowCount
  }
}
