/// The columns that a scan reads from one page.
///
/// Some filters need their columns fully unpacked. For the other packed columns, only the rows that
/// pass are unpacked (late materialization).
struct PageBatch {
  /// The unpacked columns. A column that is still packed has an empty placeholder.
  private(set) var batch: Batch
  /// The packed form of each column that is not yet unpacked. Empty if the page has no packed
  /// columns.
  private var packed: [PackedColumn?]

  init(_ batch: Batch, packed: [PackedColumn?] = []) { (self.batch, self.packed) = (batch, packed) }

  var count: Int { batch.count }

  /// Makes a column available in ``batch``.
  mutating func unpack(_ columnIndex: Int) {
    guard columnIndex < packed.count, let column = packed[columnIndex].take() else { return }
    batch.columns[columnIndex] = column.unpacked
  }

  /// Returns a whole column, unpacking it once if necessary.
  mutating func column(_ columnIndex: Int) -> ColumnVector {
    unpack(columnIndex)
    return batch.columns[columnIndex]
  }

  /// Nil unless the column is still packed.
  func packedColumn(_ columnIndex: Int) -> PackedColumn? {
    columnIndex < packed.count ? packed[columnIndex] : nil
  }

  /// Returns the first `keptCount` columns of the given rows, or of all rows if `rows` is nil.
  func gathering(_ rows: [Int]?, firstColumns keptCount: Int) -> Batch {
    guard !packed.isEmpty else { return batch.gathering(rows, firstColumns: keptCount) }
    let columns = (0..<keptCount).map { columnIndex in
      guard let rows else { return packed[columnIndex]?.unpacked ?? batch.columns[columnIndex] }
      return packed[columnIndex]?.gathering(rows) ?? batch.columns[columnIndex].gathering(rows)
    }
    return Batch(columns: columns, count: rows?.count ?? count)
  }

  /// Appends the given rows (all rows if nil) to `target`, which holds the leading columns.
  func append(_ rows: [Int]?, to target: inout Batch) {
    let rows = rows ?? Array(0..<count)
    guard !packed.isEmpty else { return target.append(batch, at: rows) }
    for columnIndex in target.columns.indices {
      if let column = packed[columnIndex] {
        column.append(rows, to: &target.columns[columnIndex])
      } else {
        target.columns[columnIndex].append(batch.columns[columnIndex], at: rows)
      }
    }
    target.count += rows.count
  }
}
