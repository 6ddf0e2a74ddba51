extension ColumnVector {
  /// The memory used by the column's values, in bytes.
  var sizeBytes: Int {
    switch storage {
    case .bools(let values): values.count
    case .ints(let values): values.count * 8
    case .doubles(let values): values.count * 8
    case .decimals(let values, _): values.count * 8
    case .texts(let arena): arena.bytes.count + arena.ends.count * 4
    case .values(let values): values.count * MemoryLayout<SQLValue>.stride
    }
  }
}

extension Batch {
  /// The memory used by the batch's rows, in bytes.
  var sizeBytes: Int { columns.reduce(0) { $0 + $1.sizeBytes } }
}
