/// The columns that a scan reads from one page.
///
/// Some filters need their columns whole. Of the other packed columns, only the rows that pass are
/// unpacked (late materialization).
struct PageBatch {
  /// A column that is still packed is empty here.
  private(set) var batch: Batch
  /// Of each column that is still packed; empty if the page has none.
  private var packed: [PackedColumn?]

  init(_ batch: Batch, packed: [PackedColumn?] = []) { (self.batch, self.packed) = (batch, packed) }

  var count: Int { batch.count }

  /// Makes a column available in ``batch``.
  mutating func unpack(_ place: Int) {
    guard place < packed.count, let column = packed[place].take() else { return }
    batch.columns[place] = column.unpacked
  }

  /// A whole column, which stays unpacked.
  mutating func column(_ place: Int) -> ColumnVector {
    unpack(place)
    return batch.columns[place]
  }

  /// Nil unless the column is still packed.
  func packedColumn(_ place: Int) -> PackedColumn? { place < packed.count ? packed[place] : nil }

  /// Some rows, or all for nil, of the first columns.
  func gathering(_ rows: [Int]?, firstColumns keptCount: Int) -> Batch {
    guard !packed.isEmpty else { return batch.gathering(rows, firstColumns: keptCount) }
    let columns = (0..<keptCount).map { place in
      guard let rows else { return packed[place]?.unpacked ?? batch.columns[place] }
      return packed[place]?.gathering(rows) ?? batch.columns[place].gathering(rows)
    }
    return Batch(columns: columns, count: rows?.count ?? count)
  }

  /// Adds some rows, or all for nil, to a batch of the first columns.
  func append(_ rows: [Int]?, to target: inout Batch) {
    let rows = rows ?? Array(0..<count)
    guard !packed.isEmpty else { return target.append(batch, at: rows) }
    for place in target.columns.indices {
      if let column = packed[place] {
        column.append(rows, to: &target.columns[place])
      } else {
        target.columns[place].append(batch.columns[place], at: rows)
      }
    }
    target.count += rows.count
  }
}
