import Core

/// Reads rows of separated cells, whatever wrote them.
///
///     id;name;remark␍␊
///     1;"Ann ""A"" Lee";"two␍␊
///     lines"␍␊
///
/// Memory holds one piece of the file and one row. Cells are in quotes or not; blanks around those
/// that are not are left out. A quote within a cell that does not begin with one is a character.
///
/// **Source:** RFC 4180. **Differs:** any separator, any line end, and text behind a closing quote
/// belongs to the cell.
final class DelimitedReader {
  /// A quote that is closed no sooner was opened by mistake.
  static let cellSizeBytesMax = 64 << 20
  private static let pieceSizeBytes = 64 << 10
  private static let quote = UInt8(ascii: "\"")

  private let source: any InputSource
  private let dialect: Dialect
  private var buffer: [UInt8]
  private var place = 0
  private var end = 0
  private var line = 1
  private var isFirst = true
  /// Cells with a value but without quotes.
  private(set) var unquotedCount = 0
  private(set) var quotedCount = 0

  init(_ source: any InputSource, _ dialect: Dialect) {
    self.source = source
    self.dialect = dialect
    buffer = [UInt8](repeating: 0, count: Self.pieceSizeBytes)
  }

  /// Goes to the next row, which may be a blank line.
  /// - Returns: false at the end.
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

  /// - Returns: whether the row is over.
  private func readCell(_ record: inout Record) throws(EngineError) -> Bool {
    while let byte = peek(), byte == 0x20 { place += 1 }
    if peek() == Self.quote, !dialect.hasBackslashes {
      try readQuoted(&record)
    } else {
      readPlain(&record)
      record.dropBlanksAtEnd()
      if record.openCell.isEmpty {
        record.endCell(.missing)
      } else if Self.isMissing(record.openCell) {
        record.endMissing()
      } else {
        if dialect.hasBackslashes { record.changeCell(Self.readBackslashes) }
        unquotedCount += 1
        record.endCell(.plain)
      }
    }
    guard let byte = peek() else { return true }
    if byte == 10 || byte == 13 {
      endLine()
      return true
    }
    place += 1
    // A separator at the very end has an empty cell behind it.
    if peek() == nil { record.endCell(.missing) }
    return peek() == nil
  }

  /// Whether a cell is a word of databases for no value.
  private static func isMissing(_ cell: ArraySlice<UInt8>) -> Bool {
    cell.elementsEqual("\\N".utf8) || cell.elementsEqual("NULL".utf8)
  }

  /// Copies bytes up to a separator or the line's end.
  private func readPlain(_ record: inout Record) {
    let separator = dialect.separator ?? 10
    while peek() != nil {
      let start = place
      buffer.withUnsafeBufferPointer { bytes in
        while place < end, bytes[place] != separator, bytes[place] != 10, bytes[place] != 13 {
          place += 1
        }
      }
      record.append(buffer[start..<place])
      if place < end { return }
    }
  }

  private func readQuoted(_ record: inout Record) throws(EngineError) {
    let firstLine = line
    place += 1
    var isOpen = true
    while isOpen {
      guard peek() != nil, record.openCell.count <= Self.cellSizeBytesMax else {
        if let failure = source.failure { throw failure }
        throw .file(
          line: firstLine, "a quote is opened and never closed",
          hint: "A quote that begins a cell and is part of it is written \"\"\" (three of them).")
      }
      let start = place
      buffer.withUnsafeBufferPointer { bytes in
        while place < end, bytes[place] != Self.quote {
          if bytes[place] == 10 { line += 1 }
          place += 1
        }
      }
      record.append(buffer[start..<place])
      guard place < end else { continue }
      place += 1
      if peek() == Self.quote {
        record.append(Self.quote)
        place += 1
      } else {
        isOpen = false
      }
    }
    endQuoted(&record)
  }

  private func endQuoted(_ record: inout Record) {
    quotedCount += 1
    let isClean = peek().map { $0 == dialect.separator || $0 == 10 || $0 == 13 } ?? true
    if !isClean {
      readPlain(&record)
      record.dropBlanksAtEnd()
    }
    if dialect.lineEnd != .lineFeed, record.openCell.contains(13) {
      record.changeCell(Self.unifyLineEnds)
    }
    let cell = record.openCell
    if dialect.quotesEverything {
      record.endCell(cell.isEmpty ? .missing : .plain)
    } else {
      record.endCell(needsQuotes(cell) ? .quoted : .text)
    }
  }

  private func needsQuotes(_ cell: ArraySlice<UInt8>) -> Bool {
    cell.first == 0x20 || cell.last == 0x20
      || cell.contains { $0 == dialect.separator || $0 == Self.quote || $0 == 10 || $0 == 13 }
  }

  private func endLine() {
    line += 1
    place += 1
    if buffer[place - 1] == 13, peek() == 10 { place += 1 }
  }

  /// The next byte, read from the file if need be.
  private func peek() -> UInt8? {
    if place == end {
      end = buffer.withUnsafeMutableBytes { source.read(into: $0) }
      place = 0
      guard end > 0 else { return nil }
    }
    return buffer[place]
  }

  private static func unifyLineEnds(_ cell: inout [UInt8]) {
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
  static func readBackslashes(_ cell: inout [UInt8]) {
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
