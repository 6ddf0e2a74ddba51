import DataFormats
import EngineAPI

/// Writes rows in a format from which ``TableFile`` reads back the same values.
public protocol TableWriter: AnyObject {
  /// - Throws: `limit` if the format cannot hold this many columns.
  func begin(_ columns: [Column]) throws(EngineError)
  /// - Throws: `limit` if the format cannot hold this many rows, or one of their values.
  func write(_ batch: RowBatch) throws(EngineError)
  /// Writes the trailer that follows the rows.
  func end()
}

/// The category of a column's values, derived from its type name.
enum CellKind {
  case text, number, boolean, temporal, other

  init(_ column: Column) {
    switch column.kind {
    case .number: self = .number
    case .boolean: self = .boolean
    case .text, .quoted:
      let isTemporal = ["date", "time"].contains { column.type.hasPrefix($0) }
      self = isTemporal ? .temporal : .text
    default: self = .other
    }
  }
}

/// Writes delimited text, such as CSV or TSV.
///
/// A string that looks like a number or a date is quoted to mark it as text. If it needs quotes
/// anyway, its column's name is quoted too. An empty string is `""`, and NULL is an empty field.
///
/// Many readers skip blank rows, so a row of only NULLs gets `""` in a column of numbers, booleans
/// or times, where it cannot be text. Without such a column, any mark would change a value.
///
/// **Source:** RFC 4180. **Differs:** lines end with a line feed alone.
public final class DelimitedWriter: TableWriter {
  private let output: any TextOutput
  private let separator: UInt8
  private let dialect: CSVDialect
  private let hasHeader: Bool
  private var columns: [Column] = []
  private var kinds: [CellKind] = []
  private var classifier = CellClassifier()
  private var buffer: [UInt8] = []
  private var hasBegun = false
  private let escapesFormulas: Bool
  public private(set) var formulas = FormulaCheck()
  /// A column that is not text and has had a value.
  private var typedColumn: Int?
  private var blankRowCount = 0

  /// - Parameter escapesFormulas: puts an apostrophe before each cell that would be a formula.
  public init(
    _ output: any TextOutput, separator: UInt8, hasHeader: Bool, escapesFormulas: Bool = false
  ) {
    self.escapesFormulas = escapesFormulas
    self.output = output
    self.separator = separator
    dialect = CSVDialect(delimiter: separator)
    self.hasHeader = hasHeader
  }

  public func begin(_ columns: [Column]) {
    self.columns = columns
    kinds = columns.map(CellKind.init)
  }

  /// Writes the header, whose quoting depends on the first batch of rows.
  private func writeHeader(over batch: RowBatch?) {
    hasBegun = true
    guard hasHeader else { return }
    for (index, column) in columns.enumerated() {
      if index > 0 { buffer.append(separator) }
      let name = checked(ArraySlice(column.name.utf8))
      if let batch, kinds[index] == .text, !needsQuotes(name), hasAmbiguousText(batch, index) {
        dialect.append(name, forcesQuotes: true, to: &buffer)
      } else {
        append(name, .text)
      }
    }
    endLine()
  }

  /// Whether a column has a string that looks like another type and needs quotes anyway.
  private func hasAmbiguousText(_ batch: RowBatch, _ column: Int) -> Bool {
    for row in 0..<batch.rowCount {
      if let cell = batch.cell(row: row, column: column), needsQuotes(cell),
        looksLikeOtherType(cell)
      {
        return true
      }
    }
    return false
  }

  public func write(_ batch: RowBatch) {
    if !hasBegun { writeHeader(over: batch) }
    typedColumn =
      typedColumn
      ?? kinds.indices.first { column in
        kinds[column] != .text && kinds[column] != .other
          && (0..<batch.rowCount).contains { batch.cell(row: $0, column: column) != nil }
      }
    for row in 0..<batch.rowCount {
      let start = buffer.count
      for (index, kind) in kinds.enumerated() {
        if index > 0 { buffer.append(separator) }
        guard let cell = batch.cell(row: row, column: index) else { continue }
        append(kind == .number ? cell : checked(cell), kind)
      }
      let isBlank = buffer.count == start + kinds.count - 1
      if isBlank { markBlankRow(at: start) }
      endLine()
    }
    flush()
  }

  public func end() {
    if !hasBegun { writeHeader(over: nil) }
    flush()
  }

  /// A warning if some programs will not read all rows.
  public var notices: [Notice] {
    guard blankRowCount > 0 else { return [] }
    return [
      .warning(
        "the file has \(counted(blankRowCount, "blank row")) of only NULLs, which some "
          + "readers skip", hint: "\\import keeps such rows with blank=null.")
    ]
  }

  private func markBlankRow(at start: Int) {
    if let typedColumn { return buffer.insert(contentsOf: "\"\"".utf8, at: start + typedColumn) }
    blankRowCount += 1
  }

  private func checked(_ cell: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    if escapesFormulas, FormulaCheck.isFormula(cell) { return [UInt8(ascii: "'")] + cell }
    formulas.add(cell: cell)
    return cell
  }

  private func flush() {
    output.write(buffer)
    buffer.removeAll(keepingCapacity: true)
  }

  private func endLine() { buffer.append(10) }

  private func append(_ cell: ArraySlice<UInt8>, _ kind: CellKind) {
    if kind == .boolean, let first = cell.first, cell.count == 1 {
      buffer.append(contentsOf: (first == UInt8(ascii: "t") ? "true" : "false").utf8)
    } else if needsQuotes(cell) || kind == .text && looksLikeOtherType(cell) {
      dialect.append(cell, forcesQuotes: true, to: &buffer)
    } else {
      buffer.append(contentsOf: cell)
    }
  }

  private func needsQuotes(_ cell: ArraySlice<UInt8>) -> Bool {
    cell.isEmpty || cell.first == 0x20 || cell.last == 0x20 || dialect.needsQuotes(cell)
  }

  private func looksLikeOtherType(_ cell: ArraySlice<UInt8>) -> Bool {
    !classifier.candidates(of: cell).isEmpty || cell.elementsEqual("NULL".utf8)
      || cell.elementsEqual("\\N".utf8)
      // In tab-separated files, databases escape a backslash as `\\` and use no quotes.
      || separator == 9 && cell.contains(UInt8(ascii: "\\"))
  }
}
