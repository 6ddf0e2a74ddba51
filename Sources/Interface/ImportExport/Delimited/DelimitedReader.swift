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

  private let source: any InputSource
  private let dialect: Dialect
  private let csv: CSVDialect
  private var buffer: [UInt8]
  private var scratch: [UInt8] = []
  private var isAtEnd = false
  private var position = 0
  private var end = 0
  private var line = 1
  private var isFirst = true
  /// The number of nonempty cells without quotes.
  private(set) var unquotedCount = 0
  private(set) var quotedCount = 0

  init(_ source: any InputSource, _ dialect: Dialect) {
    self.source = source
    self.dialect = dialect
    csv = CSVDialect(
      delimiter: dialect.separator ?? 10, quote: dialect.hasBackslashes ? nil : Self.quote)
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
    record.begin(line: line)
    guard let first = peek() else {
      if let failure = source.failure { throw failure }
      return false
    }
    if first == 10 || first == 13 {
      endLine()
      record.endCell(.missing)
      return true
    }
    while true {
      if try readCell(&record) { return true }
    }
  }

  /// - Returns: whether the cell was the last of its row.
  private func readCell(_ record: inout Record) throws(EngineError) -> Bool {
    while let byte = peek(), byte == 0x20 { position += 1 }
    let field = try nextField()
    record.append(field.isCopied ? scratch[field.range] : buffer[field.range])
    position = field.end
    if field.isQuoted {
      endQuoted(&record)
    } else {
      record.trimTrailingSpaces()
      if record.currentCell.isEmpty {
        record.endCell(.missing)
      } else if Self.isMissing(record.currentCell) {
        record.endMissing()
      } else {
        if dialect.hasBackslashes { record.changeCell(Self.unescapeBackslashes) }
        unquotedCount += 1
        record.endCell(.plain)
      }
    }
    guard let byte = peek() else { return true }
    if byte == 10 || byte == 13 {
      endLine()
      return true
    }
    position += 1
    // A separator at the end of the file is followed by an empty cell.
    if peek() == nil { record.endCell(.missing) }
    return peek() == nil
  }

  /// Whether a cell is `\N` or `NULL`, as databases write a null.
  private static func isMissing(_ cell: ArraySlice<UInt8>) -> Bool {
    cell.count == 2 && cell.elementsEqual("\\N".utf8)
      || cell.count == 4 && cell.elementsEqual("NULL".utf8)
  }

  /// Scans a field, and scans it again if it may continue beyond the buffer.
  private func nextField() throws(EngineError) -> CSVDialect.Field {
    while true {
      if !scratch.isEmpty { scratch.removeAll(keepingCapacity: true) }
      let field = buffer.withUnsafeBufferPointer {
        csv.field(in: UnsafeBufferPointer(rebasing: $0[..<end]), from: position, scratch: &scratch)
      }
      if field.isQuoted, field.range.count > Self.cellSizeBytesMax {
        throw .file(
          line: line, "a quoted cell is longer than 64 MiB, or its quote is never closed")
      }
      if field.end < end { return field }
      if let failure = source.failure { throw failure }
      if field.isUnterminated, isAtEnd {
        throw .file(
          line: line, "a quote is opened and never closed",
          hint: "To start a cell with a literal quote, write three quotes: \"\"\".")
      }
      if isAtEnd { return field }
      fill()
    }
  }

  private func endQuoted(_ record: inout Record) {
    quotedCount += 1
    if buffer[position - 1] != Self.quote { record.trimTrailingSpaces() }
    var (form, hasCarriageReturn) = (Record.Form.text, false)
    let separator = dialect.separator ?? 10
    record.currentCell.withUnsafeBufferPointer { cell in
      if cell.first == 0x20 || cell.last == 0x20 { form = .quoted }
      for byte in cell where byte == separator || byte == Self.quote || byte == 10 || byte == 13 {
        form = .quoted
        if byte == 10 { line += 1 }
        if byte == 13 { hasCarriageReturn = true }
      }
      if dialect.quotesEverything { form = cell.isEmpty ? .missing : .plain }
    }
    if hasCarriageReturn, dialect.lineEnd != .lineFeed { record.changeCell(Self.normalizeLineEnds) }
    record.endCell(form)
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

  /// Reads until the unconsumed bytes have doubled, so that rescanning a field takes linear time.
  private func fill() {
    let kept = end - position
    buffer.replaceSubrange(..<kept, with: Array(buffer[position..<end]))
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
