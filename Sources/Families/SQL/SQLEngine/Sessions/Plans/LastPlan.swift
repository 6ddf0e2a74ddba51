/// A session's last executed plan and its measurements, for `\view sql.plan` and `\why`.
struct LastPlan {
  /// From this many pages on, `\why` ranks a statement's parts and tries indexes.
  static let costlyPageCountMin = 50

  let plan: StatementPlan
  /// The per-node measurements; nil if the run was not instrumented.
  let meter: PlanMeter?
  /// Rows returned or changed.
  let rowCount: Int
  var work: WorkCounts
  /// The execution time; 0 if it was not timed.
  let nanoseconds: Int64
  /// The statement's ``SQLEngine/stepCount``; 0 if it is unknown.
  var step = 0
  /// Whether the plan came from EXPLAIN, which runs it only with ANALYZE.
  var isExplained = false
  /// The accesses to 8 kB pages, as `EXPLAIN (BUFFERS)` counts them.
  var pageCount = 0
  /// The foreign keys, triggers and functions whose work ``work`` and ``pageCount`` include.
  var parts: [IndirectWork.Part] = []
  /// The values of `$n`; kept only if the run was measured, was costly or found no rows.
  var parameters: [SQLValue] = []
  /// The statement's snapshot; kept only if it found no rows, for ``EmptyResult``.
  var visibility: Visibility?

  /// An expression with its parameters replaced by their values.
  func inlined(_ expression: BoundExpression) -> BoundExpression { expression.inlining(parameters) }
}
