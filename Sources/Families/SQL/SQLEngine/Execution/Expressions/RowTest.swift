/// A condition as a value: it reads columns where they lie, needs no session, and can't fail. So
/// either core may apply it.
struct RowTest: Sendable {
  /// Those of some rows for which the condition is true; nil among them stands for all rows.
  /// - Returns: nil if a column is kept in a way that the test has no loop for.
  let rowsOfPage: @Sendable (_ page: inout PageBatch, _ among: [Int]?) -> [Int]?

  func rows(_ batch: Batch, _ among: [Int]?) -> [Int]? {
    var page = PageBatch(batch)
    return rowsOfPage(&page, among)
  }
}

extension RowTest {
  /// A test of one column, which no NULL passes. Of a dictionary, it tests each text once.
  init(ofColumnAt place: Int, _ rows: @escaping @Sendable (ColumnVector, [Int]?) -> [Int]?) {
    self.init { page, among in
      if let packed = page.packedColumn(place), case .dictionary(let texts) = packed.encoding {
        return rows(texts.column, nil).map { packed.rows(among: among, withCodeIn: $0) }
      }
      let column = page.column(place)
      return rows(column, column.rowsWithValues(among: among))
    }
  }

  /// AND.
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

  /// OR.
  init(any parts: [RowTest]) {
    self.init { page, among in
      Self.rows(among: among ?? Array(0..<page.count), of: page.count, trueForAny: parts) {
        $0.rowsOfPage(&page, $1)
      }
    }
  }

  /// The rows that any of some parts finds. A part is asked only of the rows that are still open.
  /// - Returns: nil if a part has no answer.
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
  /// Those of some rows that are not NULL and have one of some dictionary codes.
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
  /// Those of some rows that are not marked as NULL. Nil stands for all, here and there.
  func rowsWithValues(among rows: [Int]?) -> [Int]? {
    guard hasNulls else { return rows }
    if let rows { return SelectionVector.rows(among: rows) { !nulls[$0] } }
    return SelectionVector.rows(below: nulls.count) { !nulls[$0] }
  }
}
