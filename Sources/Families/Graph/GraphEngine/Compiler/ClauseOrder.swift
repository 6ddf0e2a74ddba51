/// Decides where a query needs an eager barrier, which buffers all rows before passing any on.
///
/// In Cypher, each clause logically runs to completion before the next one starts. Here rows are
/// pipelined through all clauses one at a time. The difference is observable only if a clause
/// writes data that an earlier one is still reading, or reads data that an earlier one is still
/// writing. A barrier is inserted between such clauses.
///
///     MATCH (a:A)  ─►  CREATE (:A)       otherwise the scan would find the new nodes
///                  ▲
///               barrier
///
/// **Source:** Neo4j, "Execution plans: Eager". **Differs:** a construct that is not analyzed is
/// assumed to touch the whole graph, so a barrier may be unnecessary but is never missing.
struct ClauseOrder {
  /// For tests: inserts a barrier before every clause, which must not change any result.
  let separatesAll: Bool
  /// The combined reads and writes of the clauses since the last barrier.
  private var before = Footprint()
  private var hasWritten = false
  private var isFirst = true
  /// An IN TRANSACTIONS is still running, and would commit or roll back later writes with its own.
  private var isBatching = false

  init(separatesAll: Bool) { self.separatesAll = separatesAll }

  /// - Returns: whether a barrier is required before `clause`.
  mutating func needsBarrier(before clause: Clause, _ footprint: Footprint) -> Bool {
    // A reading clause can end the query early (LIMIT), so all earlier writes must complete first.
    let isNeeded =
      separatesAll
      ? !isFirst : clause.isWriting ? isBatching || before.conflicts(footprint) : hasWritten
    isFirst = false
    isBatching = clause.batchedCall != nil || isBatching && !isNeeded
    if isNeeded || clause.isBlocking {
      (before, hasWritten) = (footprint, clause.isWriting)
    } else {
      before.formUnion(footprint)
      hasWritten = hasWritten || clause.isWriting
    }
    // DELETE is itself eager: it passes rows on only after all deletions are done.
    if case .delete = clause { (before, hasWritten) = (Footprint(), false) }
    return isNeeded
  }
}

extension Clause {
  /// Whether the clause is blocking: it sorts or aggregates, so it consumes all rows before
  /// emitting any.
  fileprivate var isBlocking: Bool {
    guard case .project(let projection) = self else { return false }
    return !projection.order.isEmpty || projection.items.contains { $0.expression.hasAggregate }
  }
}
