/// The plan that a session ran last, and what it did: for `\view sql.plan` and `\why`.
struct LastPlan {
  let plan: StatementPlan
  /// What each node did; nil if that was not counted.
  let meter: PlanMeter?
  /// Rows given, or changed.
  let rowCount: Int
  let work: WorkCounts
  /// Of the run alone; 0 if it was not timed.
  let nanoseconds: Int64
  /// Of ``SQLEngine/stepCount``; 0 if it is not known.
  var step = 0
  /// By EXPLAIN: without ANALYZE it has not run.
  var isExplained = false

  func tree(_ session: SQLSession) -> PlanTree {
    PlanTreeBuilder(plan, session, meter: meter, isVerbose: false).tree()
  }
}

/// From what on a statement is kept for `\view sql.slow`.
struct SlowLimits: Equatable {
  /// `log_min_duration_statement`; nil for never.
  var nanosecondsMin: Int64?
  /// `log_min_statement_work`, in units of ``WorkCounts``; nil for never.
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
