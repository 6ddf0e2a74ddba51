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

  func isMet(units: Int, nanoseconds: Int64) -> Bool {
    if let workMin, units >= workMin { return true }
    return nanosecondsMin.map { nanoseconds >= $0 } ?? false
  }
}
