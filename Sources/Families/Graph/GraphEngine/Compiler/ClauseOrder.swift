/// Finds where all rows must have come before the first one goes on.
///
/// In Cypher, a clause begins when the one before has seen all rows. Here each row goes through all
/// clauses before the next one comes. Nobody can tell, unless a clause changes what an earlier one
/// still looks at, or looks at what an earlier one still changes: then a barrier stands between
/// them.
///
///     MATCH (a:A)  ─►  CREATE (:A)       else the scan would find what it has led to
///                  ▲
///               barrier
///
/// **Source:** Neo4j, "Execution plans: Eager". **Differs:** what is not understood touches all of
/// the graph, so a barrier may be too many and never one too few.
struct ClauseOrder {
  /// A barrier stands before every clause: for tests, as the answers must be the same.
  let separatesAll: Bool
  /// Of the clauses since the last barrier.
  private var before = Footprint()
  private var hasWritten = false
  private var isFirst = true
  /// An IN TRANSACTIONS is still running, and would commit or roll back later writes with its own.
  private var isBatching = false

  init(separatesAll: Bool) { self.separatesAll = separatesAll }

  /// - Returns: whether a barrier must stand before the next clause.
  mutating func needsBarrier(before clause: Clause, _ footprint: Footprint) -> Bool {
    // What reads may also end the query early (LIMIT), and all writing is done by then.
    let isNeeded =
      separatesAll
      ? !isFirst : clause.isWriting ? isBatching || before.meets(footprint) : hasWritten
    isFirst = false
    isBatching = clause.parts != nil || isBatching && !isNeeded
    if isNeeded || clause.keepsRows {
      (before, hasWritten) = (footprint, clause.isWriting)
    } else {
      before.formUnion(footprint)
      hasWritten = hasWritten || clause.isWriting
    }
    // The rows of a DELETE go on when all are gone.
    if case .delete = clause { (before, hasWritten) = (Footprint(), false) }
    return isNeeded
  }
}

extension Clause {
  /// Whether it lets no row go on before the last one has come: it sorts them, or groups them.
  fileprivate var keepsRows: Bool {
    guard case .project(let projection) = self else { return false }
    return !projection.order.isEmpty || projection.items.contains { $0.expression.hasAggregate }
  }
}
