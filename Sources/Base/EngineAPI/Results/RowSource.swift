/// A column of a result.
public struct Column: Equatable, Sendable {
  /// How cells are aligned and written in formats that know more than text.
  public enum Kind: Sendable {
    case text, number, boolean, json, bytes, other
    /// A JSON string where the value is one: read as JSON, shown without its quotes.
    case quoted
    /// Lines for another program (COPY … TO STDOUT): written as they are and without a heading,
    /// whatever the format.
    case line
  }

  public var name: String
  /// The family's own name of the type.
  public var type: String
  public var kind: Kind
  /// How people read cells of the kind `json`; nil if it is JSON that they read.
  public var shape: LiteralShape?
  /// What drivers are told of it; nil in a family whose protocol has no such numbers.
  public var numbers: ColumnNumbers?

  public init(
    _ name: String, type: String, kind: Kind, shape: LiteralShape? = nil,
    numbers: ColumnNumbers? = nil
  ) {
    self.name = name
    self.type = type
    self.kind = kind
    self.shape = shape
    self.numbers = numbers
  }
}

/// Rows that are produced when they are asked for.
public protocol RowSource: AnyObject {
  var columns: [Column] { get }
  /// What the system says after the last row (`SELECT 3`); known once all rows have been taken.
  var tag: String? { get }
  /// What the engine remarked on the way to the first batch.
  var notices: [String] { get }
  /// Rows are still being made when they are asked for, so the statement may yet fail.
  var isStreaming: Bool { get }
  /// What the rows look like where they are no mere table, as a part of a graph is none; nil for
  /// the others.
  var drawing: Figure? { get }
  /// The next rows, about a thousand at a time; nil after the last.
  func nextBatch() throws(EngineError) -> RowBatch?
}

extension RowSource {
  public var isStreaming: Bool { false }

  public var notices: [String] { [] }

  public var drawing: Figure? { nil }

  /// Reads all remaining rows as text, with nil for NULL.
  package func cellTexts() throws(EngineError) -> [[String?]] {
    var rows: [[String?]] = []
    while let batch = try nextBatch() {
      for row in 0..<batch.rowCount {
        rows.append(
          (0..<batch.columnCount).map { column in
            batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) }
          })
      }
    }
    return rows
  }
}

/// Some rows as text cells, laid out flat: one buffer, one end offset a cell.
public struct RowBatch: Equatable, Sendable {
  public let columnCount: Int
  public private(set) var rowCount = 0
  private var bytes: [UInt8] = []
  /// The end of each cell in `bytes`; negative (bitwise not) for NULL.
  private var ends: [Int] = []

  public init(columnCount: Int) { self.columnCount = columnCount }

  /// Adds a cell in reading order; a row is complete with its last column.
  public mutating func append(_ cell: [UInt8]?) {
    if let cell {
      bytes.append(contentsOf: cell)
      ends.append(bytes.count)
    } else {
      ends.append(~bytes.count)
    }
    if columnCount > 0, ends.count == (rowCount + 1) * columnCount { rowCount += 1 }
  }

  public mutating func append(_ cell: String?) { append(cell.map { Array($0.utf8) }) }

  /// Adds a row without columns.
  public mutating func appendEmptyRow() { rowCount += 1 }

  /// The UTF-8 text of a cell, nil for NULL.
  public func cell(row: Int, column: Int) -> ArraySlice<UInt8>? {
    let index = row * columnCount + column
    guard ends[index] >= 0 else { return nil }
    let start = index == 0 ? 0 : (ends[index - 1] >= 0 ? ends[index - 1] : ~ends[index - 1])
    return bytes[start..<ends[index]]
  }
}

/// Rows that are all there already.
public final class RowList: RowSource {
  public let columns: [Column]
  public let tag: String?
  public var notices: [String] = []
  public var makeDrawing: (() -> Figure?)?
  private var batch: RowBatch?

  public init(columns: [Column], batch: RowBatch, tag: String? = nil) {
    self.columns = columns
    self.batch = batch
    self.tag = tag
  }

  public var drawing: Figure? { makeDrawing?() }

  public func nextBatch() throws(EngineError) -> RowBatch? {
    defer { batch = nil }
    return batch
  }
}

/// Documents that are produced when they are asked for.
public protocol DocumentSource: AnyObject {
  /// The next documents; nil after the last.
  func nextBatch() throws(EngineError) -> [Value]?
  /// Appends the next documents as relaxed Extended JSON, one a line, for a source that writes them
  /// without making values of them.
  /// - Returns: how many; 0 after the last. nil if they are to be taken from ``nextBatch()``.
  func writeLines(to output: inout [UInt8]) throws(EngineError) -> Int?
  /// What a person types to see what follows the last batch; nil if all is shown at once, or
  /// nothing follows.
  var continuation: String? { get }
}

extension DocumentSource {
  public var continuation: String? { nil }

  public func writeLines(to output: inout [UInt8]) throws(EngineError) -> Int? { nil }
}
