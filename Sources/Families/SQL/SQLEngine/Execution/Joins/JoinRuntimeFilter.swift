import EngineAPI

/// The integers that a join has on one side, told to the scan that its other side has them from.
/// Rows with other keys would find no partner, so they are not tested, copied or joined on the way.
///
///     orders of one year ─► hash table ────────────────────┬─► join
///                               │ a bit for each key        │
///     lineitem ─────────────────▼─► join with supplier ─────┘
///
/// EXPLAIN ANALYZE does without, so that each node has the rows that it has in PostgreSQL.
///
/// **Source:** Ives & Taylor, "Sideways Information Passing for Push-Style Query Processing", 2008.
struct JoinRuntimeFilter {
  /// A column that a sequential scan reads.
  struct Source {
    let relation: ObjectID
    let column: ColumnID
  }

  /// For a smaller table the bits cost more than they save.
  static let pageCountMin = 32

  let column: ColumnID
  let bits: IntegerBits
}

extension ExecutionContext {
  /// Opens one side of a join, whose scans are told of the keys that the other side has.
  /// - Parameter sources: of its keys.
  func open(_ side: PlanNode, _ sources: [JoinRuntimeFilter.Source?], wanting keys: [ColumnVector])
    throws(EngineError) -> BatchStream
  {
    let count = notes.sieves.count
    defer { notes.sieves.removeLast(notes.sieves.count - count) }
    for case (let source?, let column) in zip(sources, keys) where meter?.isExact != true {
      guard let heap = session.heap(of: source.relation),
        heap.pages.count >= JoinRuntimeFilter.pageCountMin, case .ints(let values) = column.storage,
        let bits = IntegerBits(values, searchCount: heap.versionCount)
      else { continue }
      notes.sieves.append(JoinRuntimeFilter(column: source.column, bits: bits))
    }
    return try side.open(self)
  }
}
