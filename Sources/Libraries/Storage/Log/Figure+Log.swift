import EngineAPI

extension Figure {
  /// A row of a log's view, and whether the record would survive a power cut.
  public typealias LogRecord = (cells: [String], isDurable: Bool)

  /// The end of a family's log: how much of the segment a power cut would lose, and the newest
  /// records.
  /// - Parameters:
  ///   - columns: of the records' cells.
  ///   - notes: lines under the records.
  public static func log(
    subject: String, facts: [String], segmentFile: String, segmentSizeBytes: Int,
    undurableSizeBytes: Int, columns: [FigureTable.Heading], records: [LogRecord],
    notes: [String] = [], claim: Claim?
  ) -> Figure {
    let bar = Bar(
      segmentFile, fraction: segmentSizeBytes == 0 ? 0 : 1,
      secondFraction: Double(undurableSizeBytes) / Double(max(segmentSizeBytes, 1)),
      text: "\(segmentSizeBytes) B")
    let rows = records.map {
      FigureTable.Row($0.cells + [$0.isDurable ? "✓" : "·"], role: $0.isDurable ? .dim : .plain)
    }
    let table = FigureTable(columns + [.init("on disk")], rows: rows)
    return .panel(
      Panel(
        title: "wal", subject: subject, facts: facts,
        body: .stack([.bars([bar]), .table(table)] + notes.map { .text($0) }), claim: claim))
  }
}

extension WriteAheadLog {
  /// The newest records that can still be read, oldest first, with what they hold.
  public func newestPayloads(_ countMax: Int) -> [(record: RecordRing.Entry, payload: [UInt8])] {
    newest.newest(countMax).compactMap { record in
      payload(at: record.lsn, sizeBytes: record.sizeBytes).map { (record, $0) }
    }
  }
}
