/// A row predicate that reads columns in place, needs no session, and cannot fail, so it can run on
/// either core.
struct RowTest: Sendable {
  /// Returns the rows in `among` that satisfy the predicate. A nil `among` means all rows.
  /// - Returns: nil if the predicate does not support a column's storage format.
  let rowsOfPage: @Sendable (_ page: inout PageBatch, _ among: [Int]?) -> [Int]?

  func rows(_ batch: Batch, _ among: [Int]?) -> [Int]? {
    var page = PageBatch(batch)
    return rowsOfPage(&page, among)
  }
}

extension RowTest {
  /// A single-column predicate that rejects NULL. On a dictionary-encoded column, it tests each
  /// distinct string once.
  init(ofColumnAt columnIndex: Int, _ rows: @escaping @Sendable (ColumnVector, [Int]?) -> [Int]?) {
    self.init { page, among in
      if let packed = page.packedColumn(columnIndex), case .dictionary(let texts) = packed.encoding
      {
        return rows(texts.column, nil).map { packed.rows(among: among, withCodeIn: $0) }
      }
      let column = page.column(columnIndex)
      return rows(column, column.nonNullRows(among: among))
    }
  }

  /// The conjunction (AND) of `parts`.
  init(all parts: [RowTest]) {
    self.init { page, among in
      var rows = among
      for part in parts where rows?.isEmpty != true {
        guard let passing = part.rowsOfPage(&page, rows) else { return nil }
        rows = passing
      }
      return rows
    }
  }

  /// The disjunction (OR) of `parts`.
  init(any parts: [RowTest]) {
    self.init { page, among in
      Self.rows(among: among ?? Array(0..<page.count), of: page.count, trueForAny: parts) {
        $0.rowsOfPage(&page, $1)
      }
    }
  }

  /// Returns the rows that satisfy at least one of `parts`. Each part is evaluated only on the rows
  /// that have not matched yet.
  /// - Returns: nil if `find` returns nil for any part.
  static func rows<Part, Failure>(
    among rows: [Int], of count: Int, trueForAny parts: [Part],
    _ find: (Part, [Int]) throws(Failure) -> [Int]?
  ) throws(Failure) -> [Int]? {
    var isTrue = [Bool](repeating: false, count: count)
    var open = rows
    for part in parts where !open.isEmpty {
      guard let found = try find(part, open) else { return nil }
      guard !found.isEmpty else { continue }
      for row in found { isTrue[row] = true }
      open = SelectionVector.rows(among: open) { !isTrue[$0] }
    }
    return SelectionVector.rows(among: rows) { isTrue[$0] }
  }
}

extension PackedColumn {
  /// Filters `rows` to the non-NULL rows whose dictionary code is in `wanted`.
  fileprivate func rows(among rows: [Int]?, withCodeIn wanted: [Int]) -> [Int] {
    guard !wanted.isEmpty else { return [] }
    var isWanted = [Bool](repeating: false, count: TextDictionary.countMax)
    for code in wanted { isWanted[code] = true }
    return isWanted.withUnsafeBufferPointer { isWanted in
      withoutNulls(self.rows(among: rows) { isWanted[Int($0)] })
    }
  }
}

extension ColumnVector {
  /// Filters out the rows marked as NULL. In both the argument and the result, nil means all rows.
  func nonNullRows(among rows: [Int]?) -> [Int]? {
    guard hasNulls else { return rows }
    if let rows { return SelectionVector.rows(among: rows) { !nulls[$0] } }
    return SelectionVector.rows(below: nulls.count) { !nulls[$0] }
  }
}
