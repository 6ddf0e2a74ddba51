import DataFormats
import EngineAPI

/// The rows of a file, with each cell converted to the text format of its column's type.
public final class TableRows: RowSource {
  private static let batchSizeBytes = 256 << 10
  private static let batchRowCount = 1024

  private enum Change: Hashable {
    case placeholder([UInt8]), rounded, truncated, unpadded, clockTime
  }

  public let columns: [Column]
  public private(set) var tag: String?
  /// The range of file lines that the last batch came from.
  private var lines = 0...0
  /// The values that were changed so far: one example for each kind of change.
  public var inferredSettings: [InferredSetting] {
    changeSettings + latestYears.sorted { $0.key < $1.key }.map(\.value.setting)
  }
  private var changeSettings: [InferredSetting] = []
  /// By column: the two-digit year with the latest reading, which is the likeliest to be wrong.
  private var latestYears: [Int: (year: ArraySlice<UInt8>, setting: InferredSetting)] = [:]
  private var changes: Set<Change> = []
  private let file: TableFile
  private let readings: [ColumnConverter]
  private var rows: RowStream
  private var converted: [UInt8] = []

  init(_ file: TableFile, _ rows: RowStream, _ readings: [ColumnConverter]) {
    self.file = file
    self.rows = rows
    self.readings = readings
    columns = zip(file.shape.columns, readings).map {
      Column($0.name, type: $1.type.rawValue, kind: .text)
    }
  }

  /// Where the last batch came from, such as `lines 2 to 900`.
  public var origin: String {
    let unit = if case .database = file.plan { "rows" } else { "lines" }
    return "\(unit) \(lines.lowerBound) to \(lines.upperBound)"
  }

  public var isStreaming: Bool { true }

  public func nextBatch() throws(EngineError) -> RowBatch? {
    do throws(EngineError) { return try readBatch() } catch { throw error.inFile(file.name) }
  }

  private func readBatch() throws(EngineError) -> RowBatch? {
    var batch = RowBatch(columnCount: readings.count)
    // Locals avoid reference counting on the properties for each cell.
    var (record, firstLine, lastLine) = (Record(), 0, 0)
    let (positions, readings) = (file.positions, readings)
    while batch.rowCount < Self.batchRowCount, batch.sizeBytes < Self.batchSizeBytes,
      try rows.next(&record)
    {
      if batch.rowCount == 0 { firstLine = record.line }
      lastLine = max(firstLine, record.line)
      try record.bytes.withUnsafeBufferPointer { (bytes) throws(EngineError) in
        for index in readings.indices {
          let (cell, form) = (
            record.cell(positions[index], in: bytes), record.form(positions[index])
          )
          if form != .missing, readings[index].keeps(cell) {
            batch.append(copying: cell)
          } else {
            try convert(index, of: record, into: &batch)
          }
        }
      }
    }
    guard batch.rowCount > 0 else { return nil }
    lines = firstLine...lastLine
    return batch
  }

  private func convert(_ index: Int, of record: Record, into batch: inout RowBatch)
    throws(EngineError)
  {
    let (position, reading) = (file.positions[index], readings[index])
    let form = record.form(position)
    let isEmpty = form == .missing || record[position].isEmpty && !keepsEmptyText(reading.type)
    if isEmpty, form == .text, case .database = file.plan {
      note(.placeholder([]), "is read as NULL", index, of: record)
    }
    guard !isEmpty, !isPlaceholder(index, of: record) else { return batch.append(nil as [UInt8]?) }
    converted.removeAll(keepingCapacity: true)
    var cell = record[position]
    // Such a column is a number only because of an option or an existing table.
    if reading.type == .integer, NumberText.isZeroPadded(cell) {
      note(.unpadded, "loses its leading zeros", index, of: record)
      while NumberText.isZeroPadded(cell) { cell.removeFirst() }
    }
    guard reading.convert(cell, form, into: &converted) else { throw mismatch(index, of: record) }
    noteLoss(index, of: record)
    if form != .value { noteReading(index, of: record) }
    batch.append(converted)
  }

  private func keepsEmptyText(_ type: ValueType) -> Bool {
    if case .json = file.plan, type == .json { return true }
    return type == .text
  }

  private func isPlaceholder(_ index: Int, of record: Record) -> Bool {
    let (cell, type) = (record[file.positions[index]], readings[index].type)
    guard type != .text, type != .json, MissingValueWord.matches(cell) else { return false }
    note(.placeholder(Array(cell)), "is read as NULL", index, of: record)
    return true
  }

  private func noteLoss(_ index: Int, of record: Record) {
    switch readings[index].type {
    case .real where !DecimalDigits.fitsDouble(converted[...]):
      note(.rounded, "is rounded to a double", index, of: record)
    case .time, .timestamp, .instant:
      guard DecimalDigits.fractionCount(ofTime: record[file.positions[index]]) > 6 else { return }
      note(.truncated, "is truncated to microseconds", index, of: record)
    default: break
    }
  }

  /// Shows how a date or time was read, if its text leaves that open.
  private func noteReading(_ index: Int, of record: Record) {
    let (position, type) = (file.positions[index], readings[index].type)
    func reading(_ count: Int) -> String {
      String(decoding: converted.prefix(count), as: UTF8.self)
    }
    if type == .time, record[position].count <= 5 {
      note(.clockTime, "is read as the time \(reading(8))", index, of: record)
    }
    guard type == .date || type == .timestamp || type == .instant,
      latestYears[index]?.year.lexicographicallyPrecedes(converted.prefix(4)) ?? true,
      record[position].withUnsafeBufferPointer(DateText.twoDigitYear) != nil
    else { return }
    let text = "`\(record.text(position))` in \(columns[index].name) is read as \(reading(10))"
    let other = reading(2) == "19" ? "years=2000" : "years=1900"
    latestYears[index] = (converted.prefix(4), InferredSetting(text, otherwise: other))
  }

  private func note(_ change: Change, _ effect: String, _ index: Int, of record: Record) {
    guard changes.insert(change).inserted else { return }
    let (text, column) = (record.text(file.positions[index]).prefix(40), columns[index].name)
    changeSettings.append(
      InferredSetting(
        "\(text.isEmpty ? "an empty string" : "`\(text)`") in \(column) \(effect)",
        otherwise: ImportOptions.option(column, as: .text)))
  }

  private func mismatch(_ index: Int, of record: Record) -> EngineError {
    let text = String(record.text(file.positions[index]).prefix(40))
    let column = columns[index].name
    return .file(
      line: record.line,
      "'\(text)' in column \(column) is not a valid \(readings[index].type.rawValue)",
      hint: "`null='\(text)'` reads it as NULL. `types=\(column)=text` keeps it, if the "
        + "column can be text.")
  }
}
