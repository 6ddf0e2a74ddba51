import EngineAPI

/// Compares two numeric columns in place, as in `commitdate < receiptdate`, when only the matching
/// rows are needed.
final class ColumnComparison: Evaluator {
  private let general: CallEvaluator
  private let rowTest: RowTest

  /// - Returns: nil if the call is not a supported comparison of two columns.
  init?(_ call: BoundCall, _ general: CallEvaluator) {
    guard call.isOperator, call.vectorBody != nil, general.arguments.count == 2,
      let test = ComparisonTest(call.name),
      let left = general.arguments[0].columnIndex, let right = general.arguments[1].columnIndex
    else { return nil }
    self.general = general
    rowTest = RowTest { page, rows in
      // Unpacking only a few rows costs less than unpacking both columns.
      guard let rows, rows.count < page.count / 4, let a = page.packedColumn(left),
        let b = page.packedColumn(right)
      else { return Self.rows(test, page.column(left), page.column(right), among: rows) }
      return Self.rows(test, a.gathering(rows), b.gathering(rows), among: nil)?.mapped { rows[$0] }
    }
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> ColumnVector {
    try general.evaluate(batch, context)
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    try general.value(row, context)
  }

  func trueRows(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [Int] {
    if let found = rowTest.rows(batch, nil) { return found }
    return try general.evaluate(batch, context).trueRows
  }

  func test(_ context: ExecutionContext) -> RowTest? { rowTest }

  private static func rows(
    _ test: ComparisonTest, _ a: ColumnVector, _ b: ColumnVector, among rows: [Int]?
  ) -> [Int]? {
    let rows = b.nonNullRows(among: a.nonNullRows(among: rows))
    switch (a.storage, b.storage) {
    case (.ints(let x), .ints(let y)): return compare(test, x, y, among: rows)
    case (.decimals(let x, let scale), .decimals(let y, let other)) where scale == other:
      return compare(test, x, y, among: rows)
    default: return nil
    }
  }

  private static func compare(
    _ test: ComparisonTest, _ x: [Int64], _ y: [Int64], among rows: [Int]?
  ) -> [Int] {
    precondition(x.count == y.count)
    return x.withUnsafeBufferPointer { x in
      y.withUnsafeBufferPointer { y in
        SelectionVector.rows(test, count: x.count, among: rows, { x[$0] }, { y[$0] })
      }
    }
  }
}
