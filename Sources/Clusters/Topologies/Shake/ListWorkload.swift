import EngineAPI

/// The transactions with which `\shake` checks an isolation level. They read and append to a few
/// lists, whose elements reveal the order of the writes.
///
/// **Source:** K. Kingsbury, P. Alvaro, "Elle: Inferring Isolation Anomalies from Experimental
/// Observations", 2020.
package struct ListWorkload {
  package enum Operation: Equatable {
    case append(key: Int, element: Int)
    case read(key: Int)
  }

  /// The table whose ranges a schedule splits.
  static let table = "accounts"
  static let keyStride = 5
  package static let keys = (0..<5).map { $0 * keyStride }

  /// The statements of a read-only transaction that must see every acknowledged commit.
  package var snapshotRead: (([Operation]) -> [String])?
  let schema: [String]
  /// The statements of one transaction, which has a unique, increasing number.
  let statements: ([Operation], _ number: Int) -> [String]
  /// The result of each read that a statement's outcome reports.
  let reads: (Outcome) throws(EngineError) -> [[Int]]

  package init(
    schema: [String], statements: @escaping ([Operation], Int) -> [String],
    reads: @escaping (Outcome) throws(EngineError) -> [[Int]] = readsInRows
  ) { (self.schema, self.statements, self.reads) = (schema, statements, reads) }

  /// The integers in the first column of a result, if it has columns.
  package static func readsInRows(_ outcome: Outcome) throws(EngineError) -> [[Int]] {
    guard case .rows(let rows) = outcome, !rows.columns.isEmpty else { return [] }
    let texts = try rows.cellTexts().flatMap { ($0[0] ?? "").split { !$0.isNumber } }
    return [texts.compactMap { Int($0) }]
  }
}
