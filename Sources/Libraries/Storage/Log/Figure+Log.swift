import EngineAPI

extension Figure {
  /// A row of a log's view, and whether the record would survive a power failure.
  public typealias LogRecord = (cells: [String], isDurable: Bool)

  /// The end of a family's log: a bar for the current segment, and the newest records with a
  /// divider at the position of the last fsync.
  /// - Parameters:
  ///   - title: the view's name without the family prefix.
  ///   - subject: the family, optionally followed by a colon and a detail.
  ///   - columns: the headings of the records' cells. The first cell is the LSN.
  ///   - notes: lines under the records.
  ///   - flushLabel: describes the effect of `\flush` on this log, for the key hint; nil if it has
  ///     none.
  public static func log(
    title: String = "wal", subject: String, facts: [String], segmentFile: String,
    segmentSizeBytes: Int, undurableSizeBytes: Int, columns: [FigureTable.Heading],
    records: [LogRecord], olderRecordCount: Int = 0, notes: [String] = [],
    flushLabel: String? = "fsync", claim: Claim?
  ) -> Figure {
    let pending = undurableSizeBytes > 0 ? ", \(ByteText.size(undurableSizeBytes)) not fsynced" : ""
    let bar = Bar(
      "segment", fraction: segmentSizeBytes == 0 ? 0 : 1,
      secondFraction: Double(undurableSizeBytes) / Double(max(segmentSizeBytes, 1)),
      text: ByteText.size(segmentSizeBytes) + pending, role: .good)
    var rows = records.map { logRow($0, in: segmentFile) }
    let durableCount = records.count(where: \.isDurable)
    // If older records are omitted, the last fsync may precede the first row.
    let label = durableCount > 0 ? "fsynced up to here" : "not fsynced yet"
    rows.insert(.divider(label, role: durableCount > 0 ? .good : .warning), at: durableCount)
    let table = FigureTable(
      columns + [.onDisk], rows: rows, omittedCount: olderRecordCount, omittedWhat: "older records")
    let list: Figure = records.isEmpty ? .text("\(segmentFile) has no records yet.") : .table(table)
    let family = subject.prefix { $0 != ":" }
    let flush = flushLabel.map { [Key("f", $0, "\\flush \(family)")] } ?? []
    return .panel(
      Panel(
        title: title, subject: subject, facts: facts,
        body: .stack([.bars([bar]), list] + notes.map { .text($0) }), claim: claim,
        keys: [Key("c", "crash", "\\crash \(family)", isDraft: true)] + flush
          + [Key("k", "checkpoint", "\\checkpoint \(family)")]))
  }

  /// The panel of a log's figure without its bar and records, for a list that draws its own rows.
  var logPanelWithoutRecords: Panel? {
    guard case .panel(var panel) = self, case .stack(let parts) = panel.body else { return nil }
    panel.body = .stack(Array(parts.dropFirst(2)))
    return panel
  }

  static func logRow(_ record: LogRecord, in file: String) -> FigureTable.Row {
    let cells = record.cells.enumerated().map { index, cell in
      FigureText(cell, index == 0 && record.isDurable ? .dim : .plain)
    }
    return FigureTable.Row(
      styled: cells + [record.isDurable ? FigureText("✓", .good) : "·"],
      role: record.isDurable ? .plain : .warning,
      explanation: record.isDurable
        ? "This record is durable in \(file), so it survives a power failure."
        : "This record has not been fsynced to \(file) yet, so a power failure would lose it.")
  }
}

extension FigureTable.Heading {
  /// The column of a log record's position.
  public static let lsn = Self(
    "LSN", alignsRight: true, meaning: "log sequence number: the record's byte position in the log")

  /// The column of a log record's size.
  public static let recordLength = Self(
    "len", alignsRight: true, isOptional: true, meaning: "the record's size in bytes, with header")

  /// The column that says whether a log record is durable.
  static let onDisk = Self("on disk", meaning: "✓ if an fsync has made the record durable")
}
