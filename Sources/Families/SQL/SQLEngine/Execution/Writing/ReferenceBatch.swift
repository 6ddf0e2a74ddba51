import EngineAPI
import SQLSyntax

/// Checks a foreign key for many new rows, looking up each distinct key only once.
///
/// If several keys are missing, the error is reported for the earliest row, as if rows had been
/// checked one by one.
struct ReferenceBatch {
  private let constraint: Constraint
  private let key: ForeignKey
  private var keys: KeyTable
  /// The first row in which each key appeared.
  private var firstRows: [Int] = []

  init(_ constraint: Constraint, _ key: ForeignKey, of relation: Relation) {
    self.constraint = constraint
    self.key = key
    keys = KeyTable(types: constraint.columns.map { relation.columns[$0].type.id })
  }

  /// - Parameters:
  ///   - columns: all attributes of the rows.
  ///   - first: the number of rows added before these.
  mutating func add(
    _ columns: [ColumnVector], count: Int, after first: Int, _ budget: StatementBudget
  ) throws(EngineError) {
    try budget.check(taking: keys.growthBytes(rowCount: count))
    let fresh = keys.insertNew(constraint.columns.map { columns[$0] }, count: count)
    firstRows += fresh.map { first + $0 }
  }

  /// Returns the first row whose key is missing from the referenced table, with its error.
  private func firstViolation(_ references: References) throws(EngineError) -> (
    row: Int, EngineError
  )? {
    let finder = try references.finder(constraint, key)
    for number in firstRows.indices {
      if number % ColumnVector.batchRowCountMax == 0 { try references.context.checkInterrupt() }
      let values = keys.columns.map { $0[number] }
      if let finder, try finder.containsKey(values) { continue }
      do throws(EngineError) {
        try references.checkPresent(constraint, key, values)
      } catch {
        guard error.sqlState == .foreignKeyViolation else { throw error }
        return (firstRows[number], error)
      }
    }
    return nil
  }

  static func check(_ batches: [ReferenceBatch], _ references: References) throws(EngineError) {
    var first: (row: Int, error: EngineError)?
    for batch in batches {
      guard let found = try batch.firstViolation(references) else { continue }
      if found.row < first?.row ?? .max { first = found }
    }
    if let first { throw first.error }
  }
}

/// Looks up foreign key values in the referenced table's index.
struct KeyFinder {
  let heap: Heap
  let index: BTreeIndex
  let visibility: Visibility
  let claims: RowClaims
  /// For each index column, the position of its value in the foreign key.
  let valuePositions: [Int]

  /// Whether a row with this key exists. The row is locked FOR KEY SHARE so that the key cannot
  /// disappear.
  /// - Returns: false also if the row was changed concurrently, in which case the caller must run
  ///   the full check.
  func containsKey(_ values: [SQLValue]) throws(EngineError) -> Bool {
    guard !values.contains(where: \.isNull) else { return false }
    for version in index.versions(equalTo: valuePositions.map { values[$0] })
    where visibility.sees(heap.version(version)) {
      if case .current = try claims.claim(version, .keyShare, keepsLock: true) { return true }
    }
    return false
  }
}
