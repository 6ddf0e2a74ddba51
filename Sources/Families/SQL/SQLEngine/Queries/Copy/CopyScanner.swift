import DataFormats
import EngineAPI
import SQLSyntax

/// Splits COPY input into rows and fields.
///
/// Most fields are read in place. Only a field that contains quotes or backslashes is copied.
struct CopyScanner {
  enum Cell {
    case null
    /// A range of the input text, used as is.
    case plain(Range<Int>)
    /// A range of ``unescaped``, for a field with quotes or backslashes removed.
    case unescaped(Range<Int>)
  }

  let format: CopyText
  let columns: [String]
  /// The unescaped fields of the current row, concatenated.
  private(set) var unescaped: [UInt8] = []
  private(set) var row: [Cell] = []
  /// The one-based line number at which the row starts.
  private(set) var line = 0
  /// Whether the row's line is empty, which is how a table without columns encodes a row.
  private(set) var isEmpty = false
  /// The row's range in the text, without its line break.
  private(set) var extent = 0..<0
  private let dialect: CSVDialect
  private var offset = 0
  private var isFirst = true
  private let keepsEmpty: [Bool]
  private let readsQuotedNull: [Bool]

  init(_ format: CopyText, _ columns: [String]) {
    self.format = format
    self.columns = columns
    dialect = format.csvDialect
    keepsEmpty = columns.map { CopyText.applies(format.notNull, to: $0) }
    readsQuotedNull = columns.map { CopyText.applies(format.quotedNull, to: $0) }
  }

  /// Advances to the next row.
  /// - Returns: false at the end of the input or at a `\.` line.
  mutating func next(_ text: UnsafeBufferPointer<UInt8>) throws(EngineError) -> Bool {
    while offset < text.count, !Self.isEndMark(text, offset) {
      unescaped.removeAll(keepingCapacity: true)
      row.removeAll(keepingCapacity: true)
      line += 1
      let start = offset
      extent = start..<text.count
      if format.isCSV { try readCSV(text) } else { readText(text) }
      // `offset` is now one past the newline, or one past the end of the text.
      let length = min(offset - 1, text.count) - start
      extent = start..<start + length
      isEmpty = length == 0 || length == 1 && text[start] == 13
      guard isFirst, format.hasHeader else {
        isFirst = false
        return true
      }
      isFirst = false
      try checkHeader(text)
    }
    return false
  }

  /// Passes a field of the current row to the caller, or nil for NULL.
  @inline(__always)
  func read(
    _ column: Int, in text: UnsafeBufferPointer<UInt8>,
    _ take: (UnsafeBufferPointer<UInt8>?) throws(EngineError) -> Void
  ) throws(EngineError) {
    switch row[column] {
    case .null: try take(nil)
    case .plain(let range): try take(UnsafeBufferPointer(rebasing: text[range]))
    case .unescaped(let range):
      try unescaped.withUnsafeBufferPointer { (made) throws(EngineError) in
        try take(UnsafeBufferPointer(rebasing: made[range]))
      }
    }
  }

  private func checkHeader(_ text: UnsafeBufferPointer<UInt8>) throws(EngineError) {
    guard format.matchesHeader else { return }
    var names: [String] = []
    for column in row.indices {
      try read(column, in: text) { (cell) throws(EngineError) in
        names.append(cell.map { String(decoding: $0, as: UTF8.self) } ?? "")
      }
    }
    if names != columns { throw .sql(.badCopyFileFormat, "column name mismatch in header line") }
  }

  /// Whether the end-of-data line `\.` starts at `offset`.
  private static func isEndMark(_ text: UnsafeBufferPointer<UInt8>, _ offset: Int) -> Bool {
    guard offset + 1 < text.count, text[offset] == UInt8(ascii: "\\"),
      text[offset + 1] == UInt8(ascii: ".")
    else { return false }
    let next = offset + 2
    return next == text.count || text[next] == 10 || text[next] == 13
  }

  /// The end of the current field if the next byte is a delimiter or a line ending; otherwise nil.
  /// Skips the CR of a CRLF.
  @inline(__always)
  private mutating func cellEnd(_ text: UnsafeBufferPointer<UInt8>) -> Int? {
    if offset == text.count || text[offset] == 10 || text[offset] == format.delimiter {
      return offset
    }
    guard text[offset] == 13, offset + 1 == text.count || text[offset + 1] == 10 else { return nil }
    offset += 1
    return offset - 1
  }

  // MARK: - Text format

  private mutating func readText(_ text: UnsafeBufferPointer<UInt8>) {
    let (delimiter, backslash) = (format.delimiter, UInt8(ascii: "\\"))
    while true {
      let start = offset
      while offset < text.count {
        let byte = text[offset]
        if byte == delimiter || byte == 10 || byte == backslash || byte == 13 { break }
        offset &+= 1
      }
      if let end = cellEnd(text) {
        finishText(.plain(start..<end), UnsafeBufferPointer(rebasing: text[start..<end]))
      } else {
        unescapeField(text, from: start)
      }
      offset += 1
      if offset > text.count || text[offset - 1] == 10 { return }
    }
  }

  /// Reads and unescapes a field that contains a backslash or a carriage return.
  private mutating func unescapeField(_ text: UnsafeBufferPointer<UInt8>, from rawStart: Int) {
    let start = unescaped.count
    unescaped.append(contentsOf: text[rawStart..<offset])
    while offset < text.count, text[offset] != 10, text[offset] != format.delimiter {
      let byte = text[offset]
      offset += 1
      if byte == UInt8(ascii: "\\"), offset < text.count {
        readEscape(text)
      } else if byte != 13 || offset < text.count && text[offset] != 10 {
        unescaped.append(byte)
      }
    }
    var end = offset
    let isLast = offset == text.count || text[offset] == 10
    if isLast, end > rawStart, text[end - 1] == 13 { end -= 1 }
    finishText(
      .unescaped(start..<unescaped.count), UnsafeBufferPointer(rebasing: text[rawStart..<end]))
  }

  /// Adds a field. The NULL marker is compared with the raw text, before unescaping.
  private mutating func finishText(_ cell: Cell, _ raw: UnsafeBufferPointer<UInt8>) {
    row.append(Self.areEqual(raw, format.null) ? .null : cell)
  }

  private static func areEqual(_ bytes: UnsafeBufferPointer<UInt8>, _ other: [UInt8]) -> Bool {
    bytes.count == other.count && bytes.elementsEqual(other)
  }

  /// Decodes the escape sequence after a backslash.
  private mutating func readEscape(_ text: UnsafeBufferPointer<UInt8>) {
    let byte = text[offset]
    offset += 1
    switch byte {
    case UInt8(ascii: "b"): unescaped.append(8)
    case UInt8(ascii: "f"): unescaped.append(12)
    case UInt8(ascii: "n"): unescaped.append(10)
    case UInt8(ascii: "r"): unescaped.append(13)
    case UInt8(ascii: "t"): unescaped.append(9)
    case UInt8(ascii: "v"): unescaped.append(11)
    case UInt8(ascii: "0")...UInt8(ascii: "7"):
      var value = Int(byte - 48)
      var count = 1
      while count < 3, offset < text.count, (48...55).contains(text[offset]) {
        value = value * 8 + Int(text[offset] - 48)
        offset += 1
        count += 1
      }
      unescaped.append(UInt8(truncatingIfNeeded: value))
    case UInt8(ascii: "x"):
      let digits = text[offset...].prefix(2).prefix(while: Hexadecimal.isDigit)
      let value = digits.compactMap(Hexadecimal.value).reduce(0) { $0 << 4 | $1 }
      unescaped.append(digits.isEmpty ? byte : value)
      offset += digits.count
    default: unescaped.append(byte)
    }
  }

  // MARK: - CSV format

  private mutating func readCSV(_ text: UnsafeBufferPointer<UInt8>) throws(EngineError) {
    let (dialect, nullSize) = (dialect, format.null.count)
    while true {
      let field = dialect.field(in: text, from: offset, scratch: &unescaped)
      if field.isUnterminated { throw .sql(.badCopyFileFormat, "unterminated CSV quoted field") }
      let isNull = field.range.count == nullSize && isNull(field, in: text)
      row.append(isNull ? .null : field.isCopied ? .unescaped(field.range) : .plain(field.range))
      offset = field.end + 1
      if offset > text.count || text[field.end] == 10 { return }
    }
  }

  /// Whether a field is NULL, according to its text and the options for its column.
  private func isNull(_ field: CSVDialect.Field, in text: UnsafeBufferPointer<UInt8>) -> Bool {
    let looksNull =
      field.isCopied
      ? unescaped[field.range].elementsEqual(format.null)
      : text[field.range].elementsEqual(format.null)
    guard looksNull else { return false }
    let column = row.count
    guard column < columns.count else { return !field.isQuoted }
    return field.isQuoted ? readsQuotedNull[column] : !keepsEmpty[column]
  }
}
