/// The lengths that the rows of a plan node would have as PostgreSQL's minimal tuples, which its
/// sorts and hash tables store.
final class TupleSizes {
  /// A minimal tuple lacks the eight bytes of transaction IDs in a heap tuple's header.
  private static let omittedHeaderSizeBytes = 8

  /// Nil for a column whose type the plan does not record. Its values then decide.
  private let columns: [ColumnLayout?]
  /// Whether the rows have table columns, whose large values stay compressed or out of line.
  private let isStored: Bool
  private var current: [Int32] = []
  private var longest: [Int32] = []

  /// The lengths in the loop with the most rows.
  var lengths: [Int32] { current.count >= longest.count ? current : longest }

  /// Whether each row is a single value that PostgreSQL passes by value.
  private(set) var isSingleDatum = false

  init(columns: [ColumnLayout?], isStored: Bool) {
    (self.columns, self.isStored) = (columns, isStored)
  }

  func beginLoop() { (longest, current) = (lengths, []) }

  func add(_ batch: Batch) {
    let layout = TupleLayout(columns: zip(columns, batch.columns).map { $0 ?? Self.guess($1) })
    isSingleDatum = layout.columns.count == 1 && (1...8).contains(layout.columns[0].fixedSizeBytes)
    for index in 0..<batch.count {
      let row = batch.row(index)
      let size = isStored ? layout.tuple(of: row).sizeBytes : layout.plainSizeBytes(of: row)
      current.append(Int32(clamping: size - Self.omittedHeaderSizeBytes))
    }
  }

  private static func guess(_ column: ColumnVector) -> ColumnLayout {
    let size =
      switch column.storage {
      case .bools: 1
      case .ints(let values): values.allSatisfy { Int32(exactly: $0) != nil } ? 4 : 8
      case .doubles: 8
      case .decimals, .texts, .values: 0
      }
    return ColumnLayout(
      fixedSizeBytes: size, alignmentBytes: size == 0 ? 4 : size,
      storage: size == 0 ? .extended : .plain)
  }
}
