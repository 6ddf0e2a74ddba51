import DateTime

/// The inner loops of a ``ConstantComparison``, one per column storage kind.
///
/// The constant is rescaled, or converted from a timestamp to a day, once instead of per row.
struct ComparisonLoops: Sendable {
  typealias Test = ComparisonTest

  let test: Test
  let operandType: TypeID
  let constantType: TypeID

  /// The matching rows among `rows`, or among all rows if it is nil.
  /// - Returns: nil if there is no loop for this storage and constant.
  func rows(in column: ColumnVector, among rows: [Int]?, _ value: SQLValue) -> [Int]? {
    if let (values, bound, test) = numbers(column, value) {
      return values.withUnsafeBufferPointer { values in
        SelectionVector.rows(test, count: values.count, among: rows, { values[$0] }, { _ in bound })
      }
    }
    guard case .texts(let arena) = column.storage, case .text(let text) = value,
      test == .equal || test == .notEqual
    else { return flagged(in: column, among: rows, value) }
    let isPadded = operandType == .bpchar
    let wanted = test == .equal
    let plain = isPadded ? ValueOrder.withoutPadding(text) : text
    let rows = wanted ? arena.rows(among: rows, mayBeginWith: plain) : rows
    return plain.withUnsafeBufferPointer { text in
      arena.rows(among: rows) { bytes, range in
        TextBytes.areEqual(bytes, range, text, isPadded: isPadded) == wanted
      }
    }
  }

  /// The matching rows of a bit-packed column, whose codes are tested without unpacking.
  func rows(in column: PackedColumn, among rows: [Int]?, _ value: SQLValue) -> [Int]? {
    guard case .offsets(let base, let scale) = column.encoding,
      let (bound, test) = comparison(scale: scale, value)
    else { return nil }
    // Codes have at most 32 bits, so a bound outside that range can be clamped to just outside it.
    let limit: Int64 = 1 << 32
    let code = bound < base ? -1 : Int64(min(UInt64(bitPattern: bound &- base), UInt64(limit)))
    // Each test is a range of codes. The range for `<>` wraps around.
    let (first, last): (Int64, Int64) =
      switch test {
      case .equal: (code, code)
      case .notEqual: (code + 1, code - 1)
      case .less: (.min, code - 1)
      case .lessOrEqual: (.min, code)
      case .greater: (code + 1, .max)
      case .greaterOrEqual: (code, .max)
      }
    let width = UInt64(bitPattern: last &- first)
    return column.withoutNulls(
      column.rows(among: rows) { UInt64(bitPattern: $0 &- first) <= width })
  }

  private func flagged(in column: ColumnVector, among rows: [Int]?, _ value: SQLValue) -> [Int]? {
    guard let rows else {
      return compare(column, value).map { ColumnVector(.bools($0)).trueRows }
    }
    return compare(column.gathering(rows), value).map { flags in
      ColumnVector(.bools(flags)).trueRows.map { rows[$0] }
    }
  }

  /// - Returns: nil if there is no loop for this storage and constant.
  func compare(_ column: ColumnVector, _ value: SQLValue) -> [Bool]? {
    if let (values, bound, test) = numbers(column, value) {
      return Self.compare(values, bound, test)
    }
    switch (column.storage, value) {
    case (.doubles(let values), .double(let number)):
      guard !number.isNaN, !values.contains(where: \.isNaN) else { return nil }
      return Self.compare(values, number, test)
    case (.texts(let arena), .text(let text)): return texts(arena, text)
    default: return nil
    }
  }

  /// Reduces the comparison to integers, for decimals of one scale, dates and timestamps.
  private func numbers(_ column: ColumnVector, _ value: SQLValue)
    -> (values: [Int64], bound: Int64, test: Test)?
  {
    switch column.storage {
    case .ints(let values): comparison(scale: nil, value).map { (values, $0.bound, $0.test) }
    case .decimals(let values, let scale):
      comparison(scale: scale, value).map { (values, $0.bound, $0.test) }
    default: nil
    }
  }

  /// - Parameter scale: the scale of a decimal column; nil for integers.
  private func comparison(scale: Int16?, _ value: SQLValue) -> (bound: Int64, test: Test)? {
    switch (scale, value) {
    case (nil, .int(let number)):
      if operandType == .date, constantType == .timestamp { return day(number) }
      let isPlain = operandType == .date ? constantType == .date : constantType != .date
      return isPlain ? (number, test) : nil
    case (let scale?, .numeric(.small(let coefficient, let other))):
      return Self.rescaled(coefficient, from: Int(other), to: Int(scale)).map { ($0, test) }
    default: return nil
    }
  }

  private static func compare<Element: Comparable>(
    _ values: [Element], _ other: Element, _ test: Test
  ) -> [Bool] {
    values.withUnsafeBufferPointer { values in
      [Bool](uninitializedCapacity: values.count) { target, count in
        count = values.count
        switch test {
        case .equal: for i in 0..<count { target[i] = values[i] == other }
        case .notEqual: for i in 0..<count { target[i] = values[i] != other }
        case .less: for i in 0..<count { target[i] = values[i] < other }
        case .lessOrEqual: for i in 0..<count { target[i] = values[i] <= other }
        case .greater: for i in 0..<count { target[i] = values[i] > other }
        case .greaterOrEqual: for i in 0..<count { target[i] = values[i] >= other }
        }
      }
    }
  }

  /// - Returns: nil if rescaling would overflow or lose digits.
  private static func rescaled(_ coefficient: Int64, from scale: Int, to wanted: Int) -> Int64? {
    var result = coefficient
    for _ in scale..<max(scale, wanted) {
      let (product, isOver) = result.multipliedReportingOverflow(by: 10)
      if isOver { return nil }
      result = product
    }
    for _ in wanted..<max(scale, wanted) {
      guard result % 10 == 0 else { return nil }
      result /= 10
    }
    return result
  }

  /// Converts a comparison with a timestamp to one with a day number, treating dates as midnight.
  /// - Returns: nil if the timestamp is infinite, or is not midnight in an `=` or `<>` test.
  private func day(_ timestamp: Int64) -> (bound: Int64, test: Test)? {
    guard DateTimeRange.isFinite(timestamp: timestamp) else { return nil }
    let (day, rest) = Calendar.floorDivide(timestamp, Calendar.microsecondsPerDay)
    if rest == 0 { return (day, test) }
    switch test {
    case .equal, .notEqual: return nil
    case .less, .lessOrEqual: return (day, .lessOrEqual)
    case .greater, .greaterOrEqual: return (day, .greater)
    }
  }

  private func texts(_ arena: ColumnVector.TextArena, _ text: [UInt8]) -> [Bool] {
    let isPadded = operandType == .bpchar
    let other = isPadded ? ValueOrder.withoutPadding(text) : text
    let test = test
    return arena.bytes.withUnsafeBufferPointer { bytes in
      other.withUnsafeBufferPointer { other in
        arena.ends.indices.map { row in
          var range = arena.range(at: row)
          if isPadded { range = TextBytes.withoutPadding(bytes, range) }
          switch test {
          case .equal: return TextBytes.areEqual(bytes, range, other)
          case .notEqual: return !TextBytes.areEqual(bytes, range, other)
          case .less: return TextBytes.compare(bytes, range, other) < 0
          case .lessOrEqual: return TextBytes.compare(bytes, range, other) <= 0
          case .greater: return TextBytes.compare(bytes, range, other) > 0
          case .greaterOrEqual: return TextBytes.compare(bytes, range, other) >= 0
          }
        }
      }
    }
  }
}
