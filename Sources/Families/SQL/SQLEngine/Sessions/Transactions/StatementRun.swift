import EngineAPI
import SQLSyntax

/// The state of one statement from start to finish.
final class StatementRun {
  struct LockedRow: Equatable {
    var shard: Int?
    var row: RowLocks.Row
  }

  let statement: Statement
  let values: [SQLValue]
  /// Set if the plan cache has the statement. ``values`` then holds the statement's literals.
  let cached: CachedStatement<StatementPlan>?
  /// Set if a driver sent the statement with its parameters.
  let driverStatement: DriverStatement?
  /// The text of a statement with a cached plan, saved when it has to wait.
  var text: [UInt8]?
  /// The text of a PREPARE or DECLARE, which the catalogs show.
  private(set) var source: String?
  /// Nil unless `pg_stat_statements` counts the statement.
  var sample: StatementSample?
  /// The statement's plan, if it is a query without effects outside its session.
  private(set) var readingPlan: StatementPlan?
  /// Orders the statements of all sessions by when they last started or continued.
  var number = 0
  /// When the statement arrived, on the environment's clock.
  let startMilliseconds: Int64
  /// Its `statement_timeout`; 0 if there is none, or after it has expired.
  var timeoutMilliseconds: Int64
  /// How long `pg_sleep` has slept without waiting for the clock.
  var sleptMilliseconds: Int64 = 0
  /// Whether this statement took the transaction's snapshot.
  var hasTakenSnapshot = false
  /// The oldest snapshot that the statement may still use, which holds back VACUUM.
  var snapshot: MVCCSnapshot?
  /// The snapshot for work that starts now. A wait discards it, while running plans keep theirs.
  var currentSnapshot: MVCCSnapshot?
  /// The definition commands in progress, outermost first.
  var definitions: [DefinitionRun] = []
  /// The condition that the statement is waiting for; nil while it runs.
  var wait: Wait?
  /// The row that the statement is waiting for; nil for any other wait.
  var awaitedRow: RowLocks.Row?
  /// The row, key and advisory locks that it has asked for, counted only for ``SnapshotPauses``.
  var lockCount = 0
  var lastLockedRow: LockedRow?
  /// When the wait began, on the environment's clock.
  var waitStartMilliseconds: Int64 = 0
  /// The error that has ended the wait. The statement gets it when it continues.
  var waitFailure: EngineError?
  /// Whether the wait is over and the host has yet to resume the statement.
  var isUnblocked = false
  /// The branches whose shards have stopped during the statement.
  var lostBranches: [ShardBranch] = []
  /// Nil until the statement has ended.
  var result: Result<Outcome, EngineError>?

  init(
    _ statement: Statement, _ values: [SQLValue], of session: SQLSession,
    cached: CachedStatement<StatementPlan>? = nil, driverStatement: DriverStatement? = nil
  ) {
    self.statement = statement
    self.values = values
    self.cached = cached
    self.driverStatement = driverStatement
    timeoutMilliseconds = session.settings.timeoutMilliseconds
    startMilliseconds =
      (session.evaluation.statementTime + DateTimeText.epochMicroseconds) / 1000
      - session.engine.environment.time.queuedMilliseconds
  }

  func noteReadingPlan(_ plan: StatementPlan) {
    if case .query(let query) = statement, query.intoClause != nil { return }
    if statement.returnsQueryRows { readingPlan = plan }
  }

  func keepSource(_ text: Span<UInt8>) {
    switch statement {
    case .prepare, .declareCursor:
      source = text.withUnsafeBufferPointer {
        String(decoding: $0.drop { $0 <= UInt8(ascii: " ") }, as: UTF8.self)
      }
    default: break
    }
  }
}
