import EngineAPI

/// A result of any family as rows and columns of whole values, with access to any row.
public struct ResultTable {
  struct Position {
    var batch: Int32
    var row: Int32
  }

  let columns: [Column]
  private let batches: [RowBatch]
  let positions: [Position]
  /// A remark for the border, such as that the statement has more rows.
  public var note: String = ""

  public var rowCount: Int { positions.count }

  init(columns: [Column], batches: [RowBatch]) {
    self.columns = columns
    self.batches = batches
    positions = batches.indices.flatMap { batch in
      (0..<batches[batch].rowCount).map { Position(batch: Int32(batch), row: Int32($0)) }
    }
  }

  /// Nil for NULL.
  func cell(_ row: Int, _ column: Int) -> ArraySlice<UInt8>? {
    batches[Int(positions[row].batch)].cell(row: Int(positions[row].row), column: column)
  }

  /// The rows in the order of a column: by value if all its cells are numbers, and otherwise by
  /// their bytes. NULL is last, and equal rows keep their order.
  func rows(sortedBy column: Int, isDescending: Bool) -> [Int] {
    let cells: [ArraySlice<UInt8>?] = positions.indices.map { cell($0, column) }
    var numbers: [Double] = []
    for cell in cells {
      guard let number = Double(String(decoding: cell ?? [0x30], as: UTF8.self)) else { break }
      numbers.append(number.isNaN ? .infinity : number)
    }
    let isNumeric: Bool = numbers.count == cells.count
    func precedes(_ a: Int, _ b: Int) -> Bool {
      if isNumeric, numbers[a] != numbers[b] { return numbers[a] < numbers[b] }
      guard let left = cells[a], let right = cells[b] else { return false }
      guard isNumeric else { return left.lexicographicallyPrecedes(right) }
      // The digits decide between numbers that round to the same double.
      let (low, high) = numbers[a] < 0 ? (right, left) : (left, right)
      let lengths: (Int, Int) = (low.prefix { $0 != 0x2E }.count, high.prefix { $0 != 0x2E }.count)
      return lengths.0 == lengths.1 ? low.lexicographicallyPrecedes(high) : lengths.0 < lengths.1
    }
    let present: [Int] = cells.indices.filter { cells[$0] != nil }
    return present.sorted { isDescending ? precedes($1, $0) : precedes($0, $1) }
      + cells.indices.filter { cells[$0] == nil }
  }

  /// A row as tab-separated values, quoted as spreadsheets expect.
  /// - Parameter row: nil for the column names.
  func line(_ row: Int?) -> [UInt8] {
    let cells: [[UInt8]] = columns.indices.map { column in
      let bytes: [UInt8] =
        row.map { Array(cell($0, column) ?? []) } ?? Array(columns[column].name.utf8)
      let quote = UInt8(ascii: "\"")
      guard bytes.first == quote || bytes.contains(where: { $0 < 0x20 }) else { return bytes }
      let escaped: [UInt8] = bytes.flatMap { $0 == quote ? [quote, quote] : [$0] }
      return [quote] + escaped + [quote]
    }
    return Array(cells.joined(separator: [0x09]))
  }
}
