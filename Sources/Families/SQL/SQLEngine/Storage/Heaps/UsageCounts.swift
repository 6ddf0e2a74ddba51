/// How a table or an index has been used since it was opened, for pg_stat_user_tables and related
/// views.
struct UsageCounts: Equatable, Sendable {
  /// How often a maintenance task has run, and when it last did.
  struct Runs: Equatable, Sendable {
    private(set) var count = 0
    /// The time of the last run, in microseconds since 2000.
    private(set) var lastMicroseconds: Int64?

    mutating func add(at microseconds: Int64) {
      count += 1
      lastMicroseconds = microseconds
    }
  }

  var scanCount = 0
  /// Row versions that scans visited.
  var rowCount = 0
  /// Rows fetched from the table: for an index by its plain scans, for a table by bitmap scans.
  var fetchCount = 0
  /// Rows written, including those of transactions that were rolled back.
  var insertCount = 0
  var updateCount = 0
  var hotUpdateCount = 0
  var deleteCount = 0
  var insertCountAtVacuum = 0
  var vacuums = Runs()
  var autovacuums = Runs()
  var analyzeCount = 0
  /// The number of samples that the planner took on demand, which replace auto-analyze.
  var sampleCount = 0
}
