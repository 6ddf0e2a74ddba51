import EngineAPI

/// A batch of rows in columnar layout.
struct Batch: Sendable {
  var columns: [ColumnVector]
  var count: Int

  init(columns: [ColumnVector], count: Int) {
    self.columns = columns
    self.count = count
  }

  /// Creates a batch with a single row.
  init(row: [SQLValue]) {
    self.init(columns: row.map { ColumnVector(after: 0, nullsThen: $0) }, count: 1)
  }

  init(rows: [[SQLValue]], columnCount: Int) {
    count = rows.count
    columns = (0..<columnCount).map { column in
      rows.count == 1
        ? ColumnVector(after: 0, nullsThen: rows[0][column])
        : ColumnVector(rows.map { $0[column] }, type: .unknown)
    }
  }

  static func empty(columnCount: Int) -> Batch {
    Batch(
      columns: Array(repeating: ColumnVector(.values([])), count: columnCount), count: 0)
  }

  /// One row without columns.
  static let single = Batch(columns: [], count: 1)

  func row(_ index: Int) -> [SQLValue] { columns.map { $0[index] } }

  /// The rows at the given indexes, in that order.
  func gathering(_ rows: [Int]) -> Batch {
    Batch(columns: columns.map { $0.gathering(rows) }, count: rows.count)
  }

  /// Gathers only the `needed` columns, and leaves the others empty.
  func gathering(_ rows: [Int], only needed: [Int]) -> Batch {
    var result = Batch.empty(columnCount: columns.count)
    for column in needed { result.columns[column] = columns[column].gathering(rows) }
    result.count = rows.count
    return result
  }

  /// Gathers `rows` (all if nil) from the first `keptCount` columns.
  func gathering(_ rows: [Int]?, firstColumns keptCount: Int) -> Batch {
    if let rows {
      return Batch(columns: columns[..<keptCount].map { $0.gathering(rows) }, count: rows.count)
    }
    return keptCount < columns.count
      ? Batch(columns: Array(columns[..<keptCount]), count: count) : self
  }

  /// Whether the batch is less than half full, so per-batch overhead dominates.
  var isUnderfilled: Bool { count < ColumnVector.batchRowCountMax / 2 }

  mutating func append(_ other: Batch) {
    for index in columns.indices { columns[index].append(other.columns[index]) }
    count += other.count
  }

  /// Appends selected rows of another batch, ignoring its extra columns.
  mutating func append(_ other: Batch, at rows: [Int]) {
    for index in columns.indices { columns[index].append(other.columns[index], at: rows) }
    count += rows.count
  }

  /// Concatenates batches; nil if there are none.
  ///
  /// Columns are joined one at a time and released from the parts. Peak memory is thus all rows
  /// plus one extra column, where a growing array would need three times the data.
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

  /// Selects and reorders columns.
  func selectingColumns(_ indexes: [Int]) -> Batch {
    Batch(columns: indexes.map { columns[$0] }, count: count)
  }

  func slice(_ range: Range<Int>) -> Batch {
    range == 0..<count
      ? self : Batch(columns: columns.map { $0.slice(range) }, count: range.count)
  }
}
