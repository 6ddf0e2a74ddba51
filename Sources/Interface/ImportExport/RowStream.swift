import EngineAPI

/// Iterates over the data rows of a file, starting below its header.
///
/// Blank rows are skipped by default, and short rows are padded.
struct RowStream {
  /// The reader for the file's format.
  enum Reader {
    case delimited(DelimitedReader)
    case json(JSONReader)
    case documents(JSONDocumentReader)
    case messages(JSONMessageReader)
    case sheet(SheetReader)
    case table(SQLiteReader)

    func next(_ record: inout Record) throws(EngineError) -> Bool {
      switch self {
      case .delimited(let reader): try reader.next(&record)
      case .json(let reader): try reader.next(&record)
      case .documents(let reader): try reader.next(&record)
      case .messages(let reader): try reader.next(&record)
      case .sheet(let reader): try reader.next(&record)
      case .table(let reader): try reader.next(&record)
      }
    }
  }

  let reader: Reader
  private let layout: Layout
  private let budget: StatementBudget
  private let nullWords: [[UInt8]]
  private let keepsBlankRows: Bool
  private let omittedLines: Set<Int>
  private var remainingSkipCount: Int
  private var pollCountdown = 0
  private(set) var blankCount = 0
  /// The line of the first row that has fewer cells than the table.
  private(set) var shortLine: Int?

  init(_ reader: Reader, _ layout: Layout, _ options: ImportOptions, _ budget: StatementBudget) {
    nullWords = options.nullWords.map { Array($0.utf8) }
    (omittedLines, keepsBlankRows) = (options.omittedLines, options.keepsBlankRows)
    self.reader = reader
    self.layout = layout
    self.budget = budget
    remainingSkipCount = layout.skippedCount + (layout.hasHeader ? 1 : 0)
  }

  mutating func next(_ record: inout Record) throws(EngineError) -> Bool {
    while true {
      if pollCountdown == 0 { try budget.checkLimits() }
      pollCountdown = (pollCountdown + 1) & 1023
      guard try reader.next(&record) else {
        // Ctrl-C also looks like the end of the input, so check for an interrupt.
        try budget.checkLimits()
        return false
      }
      try RowLimit(budget: budget).check(record.bytes.count, line: record.line)
      if remainingSkipCount > 0 {
        remainingSkipCount -= 1
        continue
      }
      if !omittedLines.isEmpty, omittedLines.contains(record.line) { continue }
      if !nullWords.isEmpty { record.markNull(nullWords) }
      if record.isBlank, !keepsBlankRows {
        blankCount += 1
      } else {
        switch reader {
        case .delimited, .sheet: try fit(&record)
        case .json, .documents, .messages, .table: break
        }
        return true
      }
    }
  }

  private mutating func fit(_ record: inout Record) throws(EngineError) {
    if record.count > layout.width, record.filledCount > layout.width {
      throw .file(
        line: record.line,
        "the row has \(record.filledCount) cells, but the table has \(layout.width)",
        hint: layout.hasHeader
          ? "Quote values that contain the separator. If the extra cell is a column, give it "
            + "a name in the header."
          : "Quote values that contain the separator.")
    }
    record.treatQuotedAsText(in: layout.textColumns)
    if record.count < layout.width {
      shortLine = shortLine ?? record.line
      record.pad(to: layout.width)
    }
  }
}
