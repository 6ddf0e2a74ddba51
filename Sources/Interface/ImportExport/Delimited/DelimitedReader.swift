import DataFormats
import EngineAPI

/// Reads the rows of a CSV or TSV file for `\import`, holding one chunk and one row in memory.
///
/// ``CSVDialect`` finds the fields. This reader adds what is needed for files of unknown origin: it
/// trims spaces around unquoted cells, recognizes the words for NULL, normalizes line ends and
/// records how each cell was quoted.
final class DelimitedReader {
  /// The maximum cell size. A longer quoted cell is assumed to have an unbalanced quote.
  static let cellSizeBytesMax = 64 << 20
  private static let chunkSizeBytes = 64 << 10
  private static let quote = UInt8(ascii: "\"")
  private static let strayQuoteHint = "If quotes are ordinary characters here, add `quotes=no`."

  private let source: any InputSource
  private let dialect: Dialect
  private let csv: CSVDialect
  private let limit: RowLimit?
  private var buffer: [UInt8]
  private var isAtEnd = false
  private var position = 0
  private var end = 0
  private var line = 1
  private var isFirst = true
  /// The number of nonempty cells without quotes.
  private(set) var unquotedCount = 0
  private(set) var quotedCount = 0
  /// The first cell that starts with a quote, but has text after the closing one.
  private(set) var firstStrayQuote: (line: Int, text: String)?
  /// The rows with a line break inside quotes, which two stray quotes would cause too.
  private(set) var longRowCount = 0
  private(set) var longestRow = 0...0

  /// - Parameter limit: nil for a sample, whose size is bounded.
  init(_ source: any InputSource, _ dialect: Dialect, _ limit: RowLimit?) {
    (self.source, self.limit) = (source, limit)
    self.dialect = dialect
    csv = CSVDialect(
      delimiter: dialect.separator ?? 10,
      quote: dialect.hasQuotes && !dialect.hasBackslashes ? Self.quote : nil)
    buffer = [UInt8](repeating: 0, count: Self.chunkSizeBytes)
  }

  /// Reads the next row, which may be a blank line.
  /// - Returns: false at the end of the file.
  func next(_ record: inout Record) throws(EngineError) -> Bool {
    if isFirst, dialect.hasSeparatorLine { _ = try readRow(&record) }
    isFirst = false
    return try readRow(&record)
  }

  private func readRow(_ record: inout Record) throws(EngineError) -> Bool {
    guard peek() != nil else {
      record.begin(line: line)
      if let failure = source.failure { throw failure }
      return false
    }
    while true {
      record.begin(line: line)
      let scan = try buffer.withUnsafeBufferPointer { (buffer) throws(EngineError) in
        try scanRow(UnsafeBufferPointer(rebasing: buffer[position..<end]), into: &record)
      }
      guard let scan else {
        try limit?.check(end - position, line: line)
        fill()
        continue
      }
      for (index, cell) in scan.changedCells { record.replace(index, with: cell) }
      if scan.innerLineCount > 0 { longRowCount += 1 }
      if scan.innerLineCount >= longestRow.count { longestRow = line...line + scan.innerLineCount }
      (position, line) = (position + scan.sizeBytes, line + scan.innerLineCount)
      unquotedCount += scan.unquotedCount
      quotedCount += scan.quotedCount
      if position < end { endLine() }
      return true
    }
  }

  /// What a row adds to the reader's state, once it has been scanned to its end.
  private struct RowScan {
    var sizeBytes = 0
    var innerLineCount = 0
    var unquotedCount = 0
    var quotedCount = 0
    /// The cells whose values differ from their text in the file.
    var changedCells: [(index: Int, value: [UInt8])] = []
  }

  /// Scans the row at the start of a text, up to its line end.
  /// - Returns: nil if the row may continue beyond the text.
  private func scanRow(_ text: UnsafeBufferPointer<UInt8>, into record: inout Record)
    throws(EngineError) -> RowScan?
  {
    var (scan, offset, scratch) = (RowScan(), 0, [UInt8]())
    while true {
      while offset < text.count, text[offset] == 0x20 { offset += 1 }
      let field = csv.field(in: text, from: offset, scratch: &scratch)
      guard try isComplete(field, in: text, line: line + scan.innerLineCount) else { return nil }
      if field.isCopied, try hasStrayQuote(text, offset..<field.end, line + scan.innerLineCount) {
        addUnquoted(text, offset..<field.end, &record, &scan)
      } else if field.isQuoted {
        let trims = text[field.end - 1] != Self.quote
        if field.isCopied {
          scratch.withUnsafeBufferPointer { addQuoted($0, field, trims: trims, &record, &scan) }
        } else {
          addQuoted(text, field, trims: trims, &record, &scan)
        }
      } else {
        addUnquoted(text, offset..<field.end, &record, &scan)
      }
      offset = field.end
      if offset == text.count || text[offset] == 10 || text[offset] == 13 { break }
      offset += 1
      if record.count >= RowLimit.cellCountMax {
        throw .file(line: line, "the row has more than \(RowLimit.cellCountMax) cells")
      }
    }
    record.finish(UnsafeBufferPointer(rebasing: text[..<offset]))
    scan.sizeBytes = offset
    return scan
  }

  /// Whether a field cannot continue beyond the text that has been read.
  @inline(__always)
  private func isComplete(
    _ field: CSVDialect.Field, in text: UnsafeBufferPointer<UInt8>, line: Int
  ) throws(EngineError) -> Bool {
    if field.isQuoted, field.range.count > Self.cellSizeBytesMax {
      throw .file(line: line, "a quoted cell is longer than 64 MiB, or its quote is never closed")
    }
    if field.end < text.count { return true }
    if let failure = source.failure { throw failure }
    if field.isUnterminated, isAtEnd {
      throw .file(
        line: line, "a quote is opened and never closed",
        hint: Self.strayQuoteHint)
    }
    return isAtEnd
  }

  /// Whether a field that starts with a quote goes on after the closing one, as `"Heroes" live`
  /// does. Its quotes are then part of the text.
  /// - Throws: if it spans lines, which are probably rows of their own.
  private func hasStrayQuote(_ text: UnsafeBufferPointer<UInt8>, _ whole: Range<Int>, _ line: Int)
    throws(EngineError) -> Bool
  {
    let field = text[Self.trimmed(whole, in: text)]
    guard field.first == Self.quote else { return false }
    var offset = field.startIndex + 1
    while offset + 1 < field.endIndex, text[offset] != Self.quote || text[offset + 1] == Self.quote
    {
      offset += text[offset] == Self.quote ? 2 : 1
    }
    guard offset + 1 < field.endIndex else { return false }
    // A sample may be read with the wrong separator, so it has no errors.
    if limit != nil, field.contains(10) || field.contains(13) {
      throw .file(
        line: line, "a quote opens a cell that runs into later lines, and does not end at a quote",
        hint: Self.strayQuoteHint)
    }
    firstStrayQuote = firstStrayQuote ?? (line, Excerpt.line(of: ArraySlice(field), lengthMax: 30))
    return true
  }

  @inline(__always)
  private func addUnquoted(
    _ text: UnsafeBufferPointer<UInt8>, _ whole: Range<Int>, _ record: inout Record,
    _ scan: inout RowScan
  ) {
    let range = Self.trimmed(whole, in: text)
    let cell = UnsafeBufferPointer(rebasing: text[range])
    if cell.isEmpty { return record.addEmpty(.missing) }
    if Self.isMissing(cell) { return record.addNull() }
    if dialect.hasBackslashes, cell.contains(UInt8(ascii: "\\")) {
      var value = Array(cell)
      Self.unescapeBackslashes(&value)
      scan.changedCells.append((record.count, value))
    }
    scan.unquotedCount += 1
    record.add(at: range, .plain)
  }

  /// - Parameters:
  ///   - text: the bytes that the field's range refers to.
  ///   - trims: whether text follows the closing quote, without its trailing spaces.
  private func addQuoted(
    _ text: UnsafeBufferPointer<UInt8>, _ field: CSVDialect.Field, trims: Bool,
    _ record: inout Record, _ scan: inout RowScan
  ) {
    let range = trims ? Self.trimmed(field.range, in: text) : field.range
    let cell = UnsafeBufferPointer(rebasing: text[range])
    var (form, hasCarriageReturn) = (Record.Form.text, false)
    let separator = dialect.separator ?? 10
    if cell.first == 0x20 || cell.last == 0x20 { form = .quoted }
    for byte in cell where byte == separator || byte == Self.quote || byte == 10 || byte == 13 {
      form = .quoted
      if byte == 10 { scan.innerLineCount += 1 }
      if byte == 13 { hasCarriageReturn = true }
    }
    if dialect.quotesEverything { form = cell.isEmpty ? .missing : .plain }
    let normalizes = hasCarriageReturn && dialect.lineEnd != .lineFeed
    if normalizes || field.isCopied {
      var value = Array(cell)
      if normalizes { Self.normalizeLineEnds(&value) }
      scan.changedCells.append((record.count, value))
    }
    scan.quotedCount += 1
    record.add(at: range, form)
  }

  /// A range without its trailing spaces.
  private static func trimmed(_ range: Range<Int>, in text: UnsafeBufferPointer<UInt8>) -> Range<
    Int
  > {
    var end = range.upperBound
    while end > range.lowerBound, text[end - 1] == 0x20 { end -= 1 }
    return range.lowerBound..<end
  }

  /// Whether a cell is `\N` or `NULL`, as databases write a null.
  private static func isMissing(_ cell: UnsafeBufferPointer<UInt8>) -> Bool {
    cell.count == 2 && cell[1] == UInt8(ascii: "N") && cell[0] == UInt8(ascii: "\\")
      || cell.count == 4 && cell[0] == UInt8(ascii: "N") && cell.elementsEqual("NULL".utf8)
  }

  private func endLine() {
    line += 1
    position += 1
    if buffer[position - 1] == 13, peek() == 10 { position += 1 }
  }

  /// Returns the next byte without consuming it, and refills the buffer if necessary.
  private func peek() -> UInt8? {
    if position == end { fill() }
    return position < end ? buffer[position] : nil
  }

  /// Reads until the unconsumed bytes have doubled, so that rescanning a row takes linear time.
  private func fill() {
    let kept = end - position
    if position > 0 { buffer.replaceSubrange(..<kept, with: Array(buffer[position..<end])) }
    (position, end) = (0, kept)
    if buffer.count <= 2 * kept { buffer += repeatElement(0, count: buffer.count) }
    while !isAtEnd, end <= 2 * kept, end < buffer.count {
      let count = buffer.withUnsafeMutableBytes {
        source.read(into: UnsafeMutableRawBufferPointer(rebasing: $0[end...]))
      }
      (end, isAtEnd) = (end + count, count == 0)
    }
  }

  private static func normalizeLineEnds(_ cell: inout [UInt8]) {
    var result: [UInt8] = []
    for (offset, byte) in cell.enumerated() {
      if byte == 13 {
        result.append(10)
      } else if byte != 10 || offset == 0 || cell[offset - 1] != 13 {
        result.append(byte)
      }
    }
    cell = result
  }

  /// **Source:** PostgreSQL 15, manual, "COPY", text format.
  static func unescapeBackslashes(_ cell: inout [UInt8]) {
    guard cell.contains(UInt8(ascii: "\\")) else { return }
    var result: [UInt8] = []
    var isEscaped = false
    for byte in cell {
      if isEscaped {
        result.append(escapes.first { $0.letter == byte }?.meaning ?? byte)
        isEscaped = false
      } else if byte == UInt8(ascii: "\\") {
        isEscaped = true
      } else {
        result.append(byte)
      }
    }
    if isEscaped { result.append(UInt8(ascii: "\\")) }
    cell = result
  }

  static let escapes: [(letter: UInt8, meaning: UInt8)] = [
    (UInt8(ascii: "t"), 9), (UInt8(ascii: "n"), 10), (UInt8(ascii: "r"), 13),
    (UInt8(ascii: "\\"), UInt8(ascii: "\\")), (UInt8(ascii: "b"), 8), (UInt8(ascii: "f"), 12),
    (UInt8(ascii: "v"), 11),
  ]
}
