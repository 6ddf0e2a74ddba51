import EngineAPI

/// `ORDER BY column ANN OF vector`: the rows whose vectors are most similar to a given one.
///
/// **Source:** Cassandra 5.0, `StatementRestrictions` and `SelectStatement`, for the rules and
/// messages. **Differs:** Cassandra searches a graph and may miss a neighbor. This search scores
/// every row that the WHERE clause selects, so it is exact.
struct NearestNeighbors {
  static let limitMax = 1000

  let slot: Int
  let similarity: VectorSimilarity
  private let query: [Float]

  /// Returns nil if the statement has no ANN ordering.
  init?(
    _ statement: SelectStatement, _ restrictions: Restrictions, _ context: StatementContext
  ) throws(EngineError) {
    let orderings = statement.orderBy.filter { $0.nearestTo != nil }
    guard let ordering = orderings.first, let term = ordering.nearestTo else { return nil }
    let (table, span) = (restrictions.table, ordering.column.span)
    guard statement.orderBy.count == 1 else {
      throw .invalidRequest(
        orderings.count > 1
          ? "Cannot specify more than one ANN ordering"
          : "ANN ordering does not support any other ordering", at: span)
    }
    if ordering.isDescending {
      throw .invalidRequest("Descending ANN ordering is not supported", at: span)
    }
    guard let slot = table.slot(of: ordering.column.text) else {
      throw .undefinedColumn(ordering.column, in: table)
    }
    let column = table.columns[slot]
    guard case .vector(.float, _) = column.type else {
      throw .invalidRequest("ANN ordering is only supported on float vector indexes", at: span)
    }
    guard let index = table.vectorIndex(on: slot) else {
      throw .invalidRequest(
        "ANN ordering by vector requires the column to be indexed", at: span,
        hint: "CREATE INDEX ON \(table.qualifiedName) (\(column.name)) USING 'sai'")
    }
    guard let bytes = try term.value(for: column.receiver, in: context.evaluation) else {
      throw .invalidRequest("Invalid null value for column \(column.name)", at: term.span)
    }
    (self.slot, similarity) = (slot, index.similarity)
    query = Composite.floats(ofVector: bytes)
    try similarity.checkIndexable(query)
    try Self.check(restrictions)
  }

  private static func check(_ restrictions: Restrictions) throws(EngineError) {
    if restrictions.partitionIsOneOf {
      throw .invalidRequest(
        "Select on indexed columns and with IN clause for the PRIMARY KEY are not supported")
    }
    let checked =
      restrictions.filtered + (restrictions.isKeyRange ? restrictions.clustering.all : [])
    guard checked.allSatisfy(restrictions.isStorageAttached) else {
      throw .invalidRequest(
        "ANN ordering by vector requires all restricted column(s) to be indexed",
        hint: "Create an index USING 'sai' on each of them.")
    }
  }

  /// Refuses the clauses that a top-k query cannot have.
  static func check(_ plan: SelectPlan) throws(EngineError) {
    if plan.selection.isAggregate || plan.isGrouped {
      throw .invalidRequest("Top-K queries can not be run with aggregation")
    }
    guard plan.limit != .max else {
      throw .invalidRequest(
        "Top-K queries must have a limit specified and the limit must be less than the query page"
          + " size")
    }
    guard plan.limitPerPartition == .max, !plan.isDistinct else {
      throw .invalidRequest("Top-K queries do not support per-partition limits")
    }
    guard plan.limit <= limitMax else {
      throw .invalidRequest(
        "Use of ANN OF in an ORDER BY clause requires a LIMIT that is not greater than"
          + " \(limitMax). LIMIT was \(plan.limit)")
    }
  }

  /// The closest rows, best first. Rows with the same score stay in token order.
  func rows(from producer: RowProducer, limit: Int) throws(EngineError) -> [RowView] {
    var best: [(score: Float, view: RowView)] = []
    while let view = try producer.next() {
      guard let bytes = view.value(ofSlot: slot) else { continue }
      let score = similarity.score(Composite.floats(ofVector: bytes), query)
      // A vector that is older than the index may have no valid score.
      guard score.isFinite, best.count < limit || score > best[limit - 1].score else { continue }
      best.insert((score, view), at: best.lastIndex { $0.score >= score }.map { $0 + 1 } ?? 0)
      if best.count > limit { best.removeLast() }
    }
    return best.map(\.view)
  }
}

extension TableSchema {
  /// The storage-attached index of a vector column.
  func vectorIndex(on slot: Int) -> StorageAttachedIndex? {
    guard columns[slot].type.isVector else { return nil }
    return indexes.filter { $0.columnName == columns[slot].name }.compactMap(\.storageAttached)
      .first
  }
}
