import EngineAPI

/// Some rows, column by column.
struct Batch: Sendable {
  var columns: [ColumnVector]
  var count: Int

  init(columns: [ColumnVector], count: Int) {
    self.columns = columns
    self.count = count
  }

  /// One row.
  init(row: [SQLValue]) {
    self.init(columns: row.map { ColumnVector(after: 0, nullsThen: $0) }, count: 1)
  }

  static func empty(columnCount: Int) -> Batch {
    Batch(
      columns: Array(repeating: ColumnVector(.values([])), count: columnCount), count: 0)
  }

  /// One row without columns.
  static let single = Batch(columns: [], count: 1)

  func row(_ index: Int) -> [SQLValue] { columns.map { $0[index] } }

  /// The rows at some places, in that order.
  func gathering(_ rows: [Int]) -> Batch {
    Batch(columns: columns.map { $0.gathering(rows) }, count: rows.count)
  }

  /// Only some columns are needed; the others are left empty.
  func gathering(_ rows: [Int], only needed: [Int]) -> Batch {
    var result = Batch.empty(columnCount: columns.count)
    for column in needed { result.columns[column] = columns[column].gathering(rows) }
    result.count = rows.count
    return result
  }

  /// Some rows, or all for nil, without the columns behind so many.
  func gathering(_ rows: [Int]?, firstColumns keptCount: Int) -> Batch {
    if let rows {
      return Batch(columns: columns[..<keptCount].map { $0.gathering(rows) }, count: rows.count)
    }
    return keptCount < columns.count
      ? Batch(columns: Array(columns[..<keptCount]), count: count) : self
  }

  /// Whether it has so few rows that it costs a node more than its rows do.
  var isThin: Bool { count < ColumnVector.batchRowCountMax / 2 }

  mutating func append(_ other: Batch) {
    for index in columns.indices { columns[index].append(other.columns[index]) }
    count += other.count
  }

  /// Adds some rows of a batch that may have further columns.
  mutating func append(_ other: Batch, at rows: [Int]) {
    for index in columns.indices { columns[index].append(other.columns[index], at: rows) }
    count += rows.count
  }

  /// Rows that came in parts; nil if there is none.
  ///
  /// Columns are joined one after the other, and the parts let go of each: so all rows are there
  /// once, and one column twice. An array that grows would want them three times.
  init?(joining parts: inout [Batch], _ budget: StatementBudget) throws(EngineError) {
    guard let first = parts.first else { return nil }
    guard parts.count > 1 else {
      self = first
      return
    }
    count = parts.reduce(0) { $0 + $1.count }
    columns = []
    for index in first.columns.indices {
      try budget.check(taking: parts.reduce(0) { $0 + $1.columns[index].sizeBytes })
      var column = parts[0].columns[index]
      column.reserve(count, textSizeBytes: parts.reduce(0) { $0 + $1.columns[index].textSizeBytes })
      for part in parts.indices {
        if part % 256 == 255 { try budget.check(taking: 0) }
        if part > 0 { column.append(parts[part].columns[index]) }
        parts[part].columns[index] = ColumnVector(.values([]))
      }
      columns.append(column)
    }
    parts = []
  }

  /// Some of the columns, in another order.
  func choosing(_ places: [Int]) -> Batch {
    Batch(columns: places.map { columns[$0] }, count: count)
  }

  func slice(_ range: Range<Int>) -> Batch {
    range == 0..<count
      ? self : Batch(columns: columns.map { $0.slice(range) }, count: range.count)
  }
}
