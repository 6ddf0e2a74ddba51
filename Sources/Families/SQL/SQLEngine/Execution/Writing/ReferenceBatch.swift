import EngineAPI

/// The keys that many new rows refer to, each looked up once however many rows have it.
///
/// If several are missing, the error is that of the first row, as if rows had been checked one by
/// one.
struct ReferenceBatch {
  private let constraint: Constraint
  private let key: ForeignKey
  private var keys: KeyTable
  /// The row in which each key came first.
  private var firstRows: [Int] = []

  init(_ constraint: Constraint, _ key: ForeignKey, of relation: Relation) {
    self.constraint = constraint
    self.key = key
    keys = KeyTable(types: constraint.columns.map { relation.columns[$0].type.id })
  }

  /// - Parameters:
  ///   - columns: all attributes of the rows.
  ///   - first: how many rows came before.
  mutating func add(
    _ columns: [ColumnVector], count: Int, after first: Int, _ budget: StatementBudget
  ) throws(EngineError) {
    try budget.check(taking: keys.growthBytes(rowCount: count))
    let fresh = keys.insertNew(constraint.columns.map { columns[$0] }, count: count)
    firstRows += fresh.map { first + $0 }
  }

  /// The first row whose key nobody has.
  private func missing(_ references: References) throws(EngineError) -> (row: Int, EngineError)? {
    let finder = try references.finder(constraint, key)
    for number in firstRows.indices {
      if number % ColumnVector.batchRowCountMax == 0 { try references.context.checkInterrupt() }
      let values = keys.columns.map { $0[number] }
      if let finder, try finder.has(values) { continue }
      do throws(EngineError) {
        try references.checkPresent(constraint, key, values)
      } catch {
        guard !error.isWait, error.category != .interrupted else { throw error }
        return (firstRows[number], error)
      }
    }
    return nil
  }

  static func check(_ batches: [ReferenceBatch], _ references: References) throws(EngineError) {
    var first: (row: Int, error: EngineError)?
    for batch in batches {
      guard let found = try batch.missing(references) else { continue }
      if found.row < first?.row ?? .max { first = found }
    }
    if let first { throw first.error }
  }
}

/// Finds keys in the one index that holds them.
struct KeyFinder {
  let heap: Heap
  let index: BTreeIndex
  let visibility: Visibility
  let claims: RowClaims
  /// For each column of the index, which of the values it holds.
  let places: [Int]

  /// Whether a row has the key; it is locked, so that it stays.
  /// - Returns: false also if somebody changes such a row: then it takes a closer look.
  func has(_ values: [SQLValue]) throws(EngineError) -> Bool {
    guard !values.contains(where: \.isNull) else { return false }
    for version in index.versions(equalTo: places.map { values[$0] })
    where visibility.sees(heap.version(version)) {
      if case .current = try claims.claim(version, .keyShare, keeps: true) { return true }
    }
    return false
  }
}
