import EngineAPI
import SQLSyntax

/// The state of one statement from start to finish, kept across its reruns after waits. See
/// ``StatementJournal``.
final class StatementRun {
  let statement: Statement
  let values: [SQLValue]
  /// The cached plan, if there is one. ``values`` then holds the statement's literals.
  let plan: StatementPlan?
  /// Set if a driver sent the statement with its parameters.
  let driverStatement: DriverStatement?
  /// The text of a statement with a cached plan, saved when it has to wait.
  var text: [UInt8]?
  /// The text of a PREPARE or DECLARE, which the catalogs show.
  private(set) var source: String?
  let journal: StatementJournal
  var plans = KeptPlans()
  var clock = ClockReadings()
  var observations = SessionObservations()
  /// When each `pg_sleep` ends. Unlike the journal, this outlives a rollback of definitions.
  var sleepEnds: [Int64] = []
  var nextSleep = 0
  /// Whether the wait is inside a PL/pgSQL block with exception handlers.
  var waitsInExceptionBlock = false
  /// Nil unless `pg_stat_statements` counts the statement.
  var sample: StatementSample?
  /// The statement's plan, if it is a query without effects outside its session.
  private(set) var readingPlan: StatementPlan?
  /// Orders the runs of all sessions by their start.
  var number = 0
  /// Whether this statement took the transaction's snapshot.
  var hasTakenSnapshot = false
  /// Whether the wait is over and the host has yet to resume the statement.
  var isUnblocked = false
  private let queuedMilliseconds: Int64
  /// Whether the statement is running again after a wait.
  var isRerun = false
  /// The statement's own snapshot, if the transaction does not have one.
  var snapshot: MVCCSnapshot?
  /// The subtransactions that the statement has aborted, with one list for each rollback.
  var abortedSubtransactions: [[TransactionID]] = []
  /// The aborted subtransactions whose rollback the current rerun has not reached yet. Until it
  /// does, it sees their writes, as the first run did.
  var revivedSubtransactions: [[TransactionID]] = []
  /// The condition that the statement is waiting for; nil while it runs.
  var wait: Wait?
  /// The row that the statement is waiting for; nil for any other wait.
  var awaitedRow: RowLocks.Row?
  /// When the wait began, on the environment's clock.
  var waitStartMilliseconds: Int64 = 0
  /// Whether the awaited lock is session-level rather than transaction-level.
  var isSessionLock = false
  /// The transaction's state before the statement; nil until the statement starts.
  var start: Start?
  /// The session's state at the start of the statement, which is restored before each rerun.
  let sessionState: StatementSessionState

  /// The transaction's state at the start of a statement.
  struct Start {
    var transaction: Transaction
    var undo: SQLSession.RollbackPoint
    /// The (sub)transaction ID with which the statement writes.
    var writer: TransactionID
    var outerWriter: TransactionID
    var commandID: UInt32
  }

  init(
    _ statement: Statement, _ values: [SQLValue], of session: SQLSession,
    plan: StatementPlan? = nil, driverStatement: DriverStatement? = nil
  ) {
    self.statement = statement
    self.values = values
    self.plan = plan
    self.driverStatement = driverStatement
    journal = session.journal
    journal.clear()
    sessionState = StatementSessionState(of: session)
    queuedMilliseconds = session.engine.environment.time.queuedMilliseconds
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

  /// When the statement arrived, on the environment's clock.
  var startMilliseconds: Int64 {
    (sessionState.statementTime + SQLSession.epochMicroseconds) / 1000 - queuedMilliseconds
  }
}

/// The session state that a statement can change while it runs.
struct StatementSessionState {
  private let random: SeededRandom
  fileprivate let statementTime: Int64
  let settings: Settings
  private let sequences: SessionSequences
  private let largeObjects: [LargeObjectDescriptor?]
  private let cursors: [String: Cursor]?
  private let sentNoticeCount: Int

  init(of session: SQLSession) {
    random = session.evaluation.random
    statementTime = session.evaluation.statementTime
    settings = session.settings
    sequences = session.sequences
    largeObjects = session.transaction?.largeObjects ?? []
    cursors = session.cursors.checkpoint()
    sentNoticeCount = session.sentNotices.count
  }

  func restore(to session: SQLSession) {
    session.evaluation.random = random
    session.evaluation.statementTime = statementTime
    session.settings = settings
    session.sequences = sequences
    session.transaction?.largeObjects = largeObjects
    session.cursors.restore(cursors ?? [:])
    session.evaluation.notices = []
    session.notices = []
    session.sentNotices.removeSubrange(sentNoticeCount...)
  }
}
