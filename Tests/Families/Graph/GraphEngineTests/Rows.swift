import EngineAPI

@testable import GraphEngine

/// Helpers that return query results as strings.
enum Rows {
  static func all(_ query: String, in session: GraphSession) throws(EngineError) -> [String] {
    guard case .rows(let source) = try session.execute(query) else { return [] }
    var rows: [String] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        let cells = (0..<batch.columnCount).map { column in
          batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) } ?? "null"
        }
        rows.append(cells.joined(separator: " "))
      }
    }
    return rows
  }

  /// Returns the rows sorted, for comparisons that ignore order.
  static func sorted(_ query: String, in database: GraphDatabase) throws(EngineError) -> [String] {
    try all(query, in: GraphSession(name: "test", database)).sorted()
  }
}
