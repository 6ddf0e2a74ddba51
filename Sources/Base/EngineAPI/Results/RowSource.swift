import Core

/// The description of a result column.
public struct Column: Equatable, Sendable {
  /// The kind of value in a column, which determines alignment and how typed output formats encode
  /// it.
  public enum Kind: Sendable {
    case text, number, boolean, json, bytes, other
    /// A cell whose string values are JSON-quoted. It is parsed as JSON and displayed without the
    /// quotes.
    case quoted
    /// Raw lines for another program (COPY … TO STDOUT), written verbatim and without a header in
    /// every format.
    case line
  }

  public var name: String
  /// The family's native type name.
  public var type: String
  public var kind: Kind
  /// How to display `json` cells as literals; nil to display them as JSON.
  public var shape: LiteralShape?
  /// The type IDs reported to drivers; nil if the family's protocol has none.
  public var typeIDs: ColumnTypeIDs?
  /// Whether the cells are literals, such as `'Ann'` or `{tags: ['a']}`, which only people read.
  public var holdsLiterals = false
  /// The function that turns the last cell's literal into its value, such as `date`.
  public var constructor: String?

  public init(
    _ name: String, type: String, kind: Kind, shape: LiteralShape? = nil,
    typeIDs: ColumnTypeIDs? = nil
  ) {
    self.name = name
    self.type = type
    self.kind = kind
    self.shape = shape
    self.typeIDs = typeIDs
  }
}

/// A result set whose rows are produced on demand.
public protocol RowSource: AnyObject {
  var columns: [Column] { get }
  /// The command tag, such as `SELECT 3`. Available once all rows have been read.
  var tag: String? { get }
  /// The notices emitted while producing the first batch.
  var notices: [Notice] { get }
  /// Whether rows are still being computed on demand, so that the statement can still fail.
  var isStreaming: Bool { get }
  /// A figure for results that are more than a table, such as a subgraph; nil otherwise.
  var drawing: Figure? { get }
  /// Returns the next batch of about a thousand rows, or nil at the end.
  func nextBatch() throws(EngineError) -> RowBatch?
}

extension RowSource {
  public var isStreaming: Bool { false }

  public var notices: [Notice] { [] }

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

/// A batch of rows as text cells, stored in one buffer with an end offset per cell.
public struct RowBatch: Equatable, Sendable {
  public let columnCount: Int
  public private(set) var rowCount = 0
  private var bytes: [UInt8] = []
  /// The end offset of each cell in `bytes`, bitwise inverted (negative) for NULL.
  private var ends: [Int] = []

  public init(columnCount: Int) { self.columnCount = columnCount }

  /// Appends a cell in row-major order. The last column completes the row.
  public mutating func append(_ cell: [UInt8]?) {
    if let cell {
      bytes.append(contentsOf: cell)
      ends.append(bytes.count)
    } else {
      ends.append(~bytes.count)
    }
    if columnCount > 0, ends.count == (rowCount + 1) * columnCount { rowCount += 1 }
  }

  /// Appends a cell that is not NULL.
  package mutating func append(copying cell: UnsafeBufferPointer<UInt8>) {
    bytes.append(contentsOf: cell)
    ends.append(bytes.count)
    if ends.count == (rowCount + 1) * columnCount { rowCount += 1 }
  }

  /// The total size of the cells.
  package var sizeBytes: Int { bytes.count }

  /// Calls `body` for each cell in row-major order, with nil for NULL. Unlike
  /// ``cell(row:column:)``, it counts no references.
  package func forEachCell(
    _ body: (_ column: Int, _ cell: UnsafeBufferPointer<UInt8>?) throws(EngineError) -> Void
  ) throws(EngineError) {
    try bytes.withUnsafeBufferPointer { (bytes) throws(EngineError) in
      var (start, column) = (0, 0)
      for end in ends {
        try body(column, end < 0 ? nil : UnsafeBufferPointer(rebasing: bytes[start..<end]))
        if end >= 0 { start = end }
        column = column + 1 == columnCount ? 0 : column + 1
      }
    }
  }

  /// Reserves room for some rows of short values, which avoids regrowing small buffers.
  public mutating func reserve(rowCount: Int) {
    ends.reserveCapacity(rowCount * columnCount)
    bytes.reserveCapacity(rowCount * columnCount * 16)
  }

  public mutating func append(_ cell: String?) { append(cell.map { Array($0.utf8) }) }

  /// Appends a row to a batch that has no columns.
  public mutating func appendEmptyRow() { rowCount += 1 }

  /// The UTF-8 text of a cell, nil for NULL.
  public func cell(row: Int, column: Int) -> ArraySlice<UInt8>? {
    let index = row * columnCount + column
    guard ends[index] >= 0 else { return nil }
    let start = index == 0 ? 0 : (ends[index - 1] >= 0 ? ends[index - 1] : ~ends[index - 1])
    return bytes[start..<ends[index]]
  }

  /// Writes a row's cell count, then each cell after its length (-1 for NULL), all big-endian.
  public func writeSizedCells(ofRow row: Int, to output: inout [UInt8]) {
    let size = (0..<columnCount).reduce(2) { $0 + 4 + (cell(row: row, column: $1)?.count ?? 0) }
    output.append(atMost: size) { writer in
      writer.put(littleEndian: Int16(truncatingIfNeeded: columnCount).byteSwapped)
      for column in 0..<columnCount {
        let cell = cell(row: row, column: column)
        writer.put(littleEndian: Int32(truncatingIfNeeded: cell?.count ?? -1).byteSwapped)
        cell?.withUnsafeBytes { writer.put($0) }
      }
    }
  }
}

/// A fully materialized result set.
public final class RowList: RowSource {
  public let columns: [Column]
  public let tag: String?
  public var notices: [Notice] = []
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

/// A cursor whose documents are produced on demand.
public protocol DocumentSource: AnyObject {
  /// Returns the next batch of documents, or nil at the end.
  func nextBatch() throws(EngineError) -> [Value]?
  /// Appends the next batch as relaxed Extended JSON, one document per line, without building
  /// `Value`s.
  /// - Returns: the number of documents, or 0 at the end; nil if the caller must use
  ///   ``nextBatch()`` instead.
  func writeLines(to output: inout [UInt8]) throws(EngineError) -> Int?
  /// The command that the user types to see more results; nil if there are no more, or all are
  /// shown at once.
  var continuation: String? { get }
}

extension DocumentSource {
  public var continuation: String? { nil }

  public func writeLines(to output: inout [UInt8]) throws(EngineError) -> Int? { nil }
}
