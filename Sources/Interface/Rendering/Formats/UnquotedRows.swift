import EngineAPI

/// A row source for display: strips the quotes from `quoted` columns, and writes columns that have
/// a `LiteralShape` as literals of the family's query language.
public final class UnquotedRows: RowSource {
  private let source: any RowSource
  private let isQuoted: [Bool]
  private let shapes: [LiteralShape?]

  private init(_ source: any RowSource, hasLiterals: Bool) {
    self.source = source
    isQuoted = source.columns.map { $0.kind == .quoted }
    shapes = source.columns.map { hasLiterals ? $0.shape : nil }
  }

  /// Wraps `source`, or returns it unchanged if no column needs converting.
  /// - Parameter hasLiterals: false keeps JSON, which is easier for programs to parse than
  ///   language-specific literals.
  public static func wrapping(_ source: any RowSource, hasLiterals: Bool = true) -> any RowSource {
    source.columns.contains { $0.kind == .quoted || hasLiterals && $0.shape != nil }
      ? UnquotedRows(source, hasLiterals: hasLiterals) : source
  }

  public var columns: [Column] { source.columns }

  public var tag: String? { source.tag }

  public var drawing: Figure? { source.drawing }

  public func nextBatch() throws(EngineError) -> RowBatch? {
    guard let batch = try source.nextBatch() else { return nil }
    var result = RowBatch(columnCount: batch.columnCount)
    for row in 0..<batch.rowCount {
      for column in 0..<batch.columnCount {
        let cell = batch.cell(row: row, column: column)
        result.append(cell.map { text(of: $0, column) })
      }
    }
    return result
  }

  private func text(of cell: ArraySlice<UInt8>, _ column: Int) -> [UInt8] {
    if isQuoted[column] { return Self.unquoted(cell) }
    guard let shape = shapes[column], let json = try? JSON(parsing: Array(cell)) else {
      return Array(cell)
    }
    return Array(shape.text(of: json).utf8)
  }

  private static func unquoted(_ cell: ArraySlice<UInt8>) -> [UInt8] {
    let quote = UInt8(ascii: "\"")
    guard cell.count >= 2, cell.first == quote, cell.last == quote else { return Array(cell) }
    let inside = cell.dropFirst().dropLast()
    guard inside.contains(UInt8(ascii: "\\")) else { return Array(inside) }
    guard case .string(let text) = try? JSON(parsing: Array(cell)) else { return Array(cell) }
    return Array(text.utf8)
  }
}
