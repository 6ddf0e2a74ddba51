import EngineAPI

/// The integer keys of one join input, pushed down to the scan that supplies the other input. Rows
/// with other keys cannot match, so the scan drops them before they are tested, copied, or joined.
///
///     orders of one year ─► hash table ────────────────────┬─► join
///                               │ a bit for each key        │
///     lineitem ─────────────────▼─► join with supplier ─────┘
///
/// EXPLAIN ANALYZE disables these filters so that each node's row count matches PostgreSQL's.
///
/// **Source:** Ives & Taylor, "Sideways Information Passing for Push-Style Query Processing", 2008.
struct JoinRuntimeFilter {
  /// A column that a sequential scan reads.
  struct Source {
    let relation: ObjectID
    let column: ColumnID
  }

  /// The minimum table size in pages. On smaller tables, the bitmap costs more than it saves.
  static let pageCountMin = 32

  let column: ColumnID
  let bits: IntegerBitmap
}

extension ExecutionContext {
  /// Opens one join input, pushing the other input's keys down to its scans as runtime filters.
  /// - Parameter sources: the scan column that supplies each join key.
  func open(
    _ side: PlanNode, _ sources: [JoinRuntimeFilter.Source?], filteringBy keys: [ColumnVector]
  )
    throws(EngineError) -> BatchStream
  {
    let count = operatorState.runtimeFilters.count
    defer { operatorState.runtimeFilters.removeLast(operatorState.runtimeFilters.count - count) }
    for case (let source?, let column) in zip(sources, keys) where meter?.isExact != true {
      guard let heap = session.heap(of: source.relation),
        heap.pages.count >= JoinRuntimeFilter.pageCountMin, case .ints(let values) = column.storage,
        let bits = IntegerBitmap(values, searchCount: heap.versionCount)
      else { continue }
      operatorState.runtimeFilters.append(JoinRuntimeFilter(column: source.column, bits: bits))
    }
    return try side.open(self)
  }
}
