import EngineAPI

extension Renderer {
  /// Writes a result set in the selected format, plus its command tag in human-readable formats.
  func render(_ rows: any RowSource, to output: any TextOutput) throws(EngineError) {
    let showsLiterals = [.aligned, .box, .vertical, .graph].contains(presentation.format)
    let cells = showsLiterals ? rows : try PlainRows.wrapping(rows)
    let isJSON = presentation.format == .json || presentation.format == .jsonl
    let isForProgram = presentation.format == .tsv || presentation.format == .csv
    let source = isJSON ? cells : UnquotedRows.wrapping(cells, hasLiterals: !isForProgram)
    switch presentation.format {
    case .aligned, .box:
      guard presentation.expandsWideTables, presentation.truncatesTables else {
        return try renderTable(source, to: output)
      }
      let rows = try PeekedRows(source)
      if fitsWindow(rows) { return try renderTable(rows, to: output) }
      try renderVertical(rows, to: output)
    case .vertical: try renderVertical(source, to: output)
    case .json: try write(source, JSONRows(isArray: true), to: output)
    case .jsonl: try write(source, JSONRows(isArray: false), to: output)
    case .csv: try write(source, CSVRows(nullText: presentation.nullText), to: output)
    case .tsv: try write(source, TSVRows(nullText: presentation.nullText), to: output)
    case .markdown: try write(source, MarkdownRows(nullText: presentation.nullText), to: output)
    case .html: try write(source, HTMLRows(nullText: presentation.nullText), to: output)
    case .insert: try write(source, InsertRows(table: "result"), to: output)
    case .graph:
      guard let drawing = cells.drawing else { return try renderTable(source, to: output) }
      render(drawing, to: output)
      // Drain the source anyway, so that its rows are recorded as the last result.
      while try source.nextBatch() != nil {}
    }
  }

  /// Writes rows as INSERT statements for a known table.
  /// - Parameter generated: the columns that are set to DEFAULT.
  public func render(
    _ rows: any RowSource, asInsertsInto table: String, computing generated: [String],
    overridesIdentity: Bool, to output: any TextOutput
  ) throws(EngineError) {
    let writer = InsertRows(
      table: table, generated: generated, overridesIdentity: overridesIdentity)
    try write(UnquotedRows.wrapping(rows), writer, to: output)
  }

  /// Writes cells of one column as lines, byte for byte except on a terminal.
  func render(lines source: any RowSource, to output: any TextOutput) throws(EngineError) {
    var sink = LineSink(dataOutput(output), interrupt: interrupt)
    defer { sink.flush() }
    while !sink.isClosed, let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount where !sink.isClosed {
        if let cell = batch.cell(row: row, column: 0) { sink.append(cell) }
        sink.endLine()
      }
    }
  }

  private func write(
    _ source: any RowSource, _ writer: some RowWriter, to output: any TextOutput
  ) throws(EngineError) {
    var writer = writer
    let omitsHeader = presentation.showsOnlyRows && [.csv, .tsv].contains(presentation.format)
    try writer.writeAll(
      source, to: LineSink(dataOutput(output), interrupt: interrupt), omitsHeader: omitsHeader)
  }

  private func renderVertical(
    _ source: any RowSource, to output: any TextOutput
  ) throws(EngineError) {
    var writer = VerticalRows(presentation, palette)
    let rowCount = try writer.writeAll(source, to: LineSink(output, interrupt: interrupt))
    if rowCount == 0 || presentation.isTerminal {
      writeFooter(rowCount: rowCount, notes: [], tag: source.tag, to: output)
    }
  }

  /// Prefixes of the command tags that are omitted because they add nothing to the rows.
  private static let readOnlyTagPrefixes = ["SELECT ", "FETCH ", "EXPLAIN", "SHOW"]

  /// Writes the row count (`(3 rows)`), notes on omitted output, and the command tag if it is
  /// informative.
  func writeFooter(rowCount: Int, notes: [String], tag: String?, to output: any TextOutput) {
    let rows = rowCount == 1 ? "(1 row)" : "(\(ProgressLine.grouped(rowCount)) rows)"
    var lines = presentation.showsOnlyRows ? [] : [palette.painted(rows, as: .dim)]
    if !notes.isEmpty {
      let separator = presentation.usesASCII ? ", " : " · "
      lines.append(palette.painted(notes.joined(separator: separator), as: .dim))
    }
    if let tag, !Self.readOnlyTagPrefixes.contains(where: tag.hasPrefix) {
      lines += tag.split(separator: "\n").map { VisibleText.line(String($0)) }
    }
    output.write(lines.map { $0 + "\n" }.joined())
  }
}
