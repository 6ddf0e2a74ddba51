import DateTime

/// Recognizes the most common cells, which are already in their type's text format and so need no
/// parsing: `-12`, `12.50`, `2024-12-31`.
enum CanonicalText {
  case integer, decimal, date

  /// - Returns: nil for any other cell, which may still be a number or a date.
  init?(_ cell: UnsafeBufferPointer<UInt8>) {
    let start = cell.first == UInt8(ascii: "-") ? 1 : 0
    let end = Self.digitsEnd(in: cell, from: start)
    guard end > start else { return nil }
    if end == 4, start == 0, cell.count == 10, Self.isDate(cell) {
      self = .date
      return
    }
    // A redundant leading zero marks a code.
    guard cell[start] != UInt8(ascii: "0") || end == start + 1 else { return nil }
    if end == cell.count {
      guard end - start <= 18 else { return nil }
      self = .integer
      return
    }
    // The point of `1.234` may be a thousands separator.
    let decimalCount = cell.count - end - 1
    guard cell[end] == UInt8(ascii: "."), decimalCount > 0, decimalCount != 3 || end - start > 3,
      Self.digitsEnd(in: cell, from: end + 1) == cell.count
    else { return nil }
    self = .decimal
  }

  var candidates: TypeCandidates {
    switch self {
    case .integer: .integer
    case .decimal: [.point, .real, .tight, .json]
    case .date: [.ymd, .stampYMD]
    }
  }

  private static func digitsEnd(in cell: UnsafeBufferPointer<UInt8>, from start: Int) -> Int {
    var end = start
    while end < cell.count, cell[end] &- 48 < 10 { end += 1 }
    return end
  }

  /// - Parameter cell: ten bytes, of which the first four are digits.
  private static func isDate(_ cell: UnsafeBufferPointer<UInt8>) -> Bool {
    guard cell[4] == UInt8(ascii: "-"), cell[7] == UInt8(ascii: "-"),
      digitsEnd(in: cell, from: 5) == 7, digitsEnd(in: cell, from: 8) == 10
    else { return false }
    func pair(_ start: Int) -> Int { Int(cell[start] - 48) * 10 + Int(cell[start + 1] - 48) }
    let date = CivilDate(year: pair(0) * 100 + pair(2), month: pair(5), day: pair(8))
    return date.year > 0 && date.isValid
  }
}
