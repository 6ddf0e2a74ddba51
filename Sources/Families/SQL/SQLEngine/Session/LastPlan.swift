/// A session's last executed plan and its measurements, for `\view sql.plan` and `\why`.
struct LastPlan {
  let plan: StatementPlan
  /// The per-node measurements; nil if the run was not instrumented.
  let meter: PlanMeter?
  /// Rows returned or changed.
  let rowCount: Int
  let work: WorkCounts
  /// The execution time; 0 if it was not timed.
  let nanoseconds: Int64
  /// The statement's ``SQLEngine/stepCount``; 0 if it is unknown.
  var step = 0
  /// Whether the plan came from EXPLAIN, which runs it only with ANALYZE.
  var isExplained = false
  /// The accesses to 8 kB pages, as `EXPLAIN (BUFFERS)` counts them.
  var pageCount = 0
  /// The values of `$n`; kept only if the run was measured or found no rows.
  var parameters: [SQLValue] = []
  /// The statement's snapshot; kept only if it found no rows, for ``EmptyResult``.
  var visibility: Visibility?

  /// An expression with its parameters replaced by their values.
  func inlined(_ expression: BoundExpression) -> BoundExpression { expression.inlining(parameters) }

  /// Conditions of a scan, as EXPLAIN prints them.
  func text(of conditions: [BoundExpression], at node: PlanNode, _ session: SQLSession) -> String {
    let names = PlanNames(plan)
    var text = ExpressionText(session: session, origins: plan.columnOrigins, names: names) { _ in
      "(SubPlan)"
    }
    text.unqualifiedAlias = names.columnAlias(of: node) ?? names.onlyAlias
    return text.text(conditions.map(inlined))
  }

  func tree(_ session: SQLSession) -> PlanTree {
    PlanTreeBuilder(plan, session, meter: meter, isVerbose: false).tree()
  }
}

/// The thresholds at which a statement is recorded for `\view sql.slow`.
struct SlowLimits: Equatable {
  /// The `log_min_duration_statement` threshold; nil if disabled.
  var nanosecondsMin: Int64?
  /// The `log_min_statement_work` threshold, in ``WorkCounts`` units; nil if disabled.
  var workMin: Int? = 1000

  init() {}

  init(_ setting: (String) -> String?) {
    let name = "log_min_duration_statement"
    let duration = NumericSetting.value(of: name, setting(name)) ?? -1
    nanosecondsMin = duration >= 0 ? Int64(duration) * 1_000_000 : nil
    let work = setting("log_min_statement_work").flatMap { Int($0) } ?? -1
    workMin = work < 0 ? nil : work
  }

  func isMet(work: WorkCounts, nanoseconds: Int64) -> Bool {
    if let workMin, work.units >= workMin { return true }
    return nanosecondsMin.map { nanoseconds >= $0 } ?? false
  }
}
