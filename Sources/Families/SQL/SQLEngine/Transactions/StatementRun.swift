import EngineAPI
import SQLSyntax

/// One statement of a session from its start to its answer, over all the runs that its waits make
/// necessary. See ``StatementJournal``.
final class StatementRun {
  let statement: Statement
  let values: [SQLValue]
  /// Of a statement that was planned before; ``values`` are those of its literals.
  let plan: StatementPlan?
  /// Of a statement that a driver has sent with its parameters.
  let driven: DriverStatement?
  /// Of a statement that was planned before and waits.
  var text: [UInt8]?
  /// The text of a PREPARE or DECLARE, which the catalogs show.
  private(set) var source: String?
  let journal: StatementJournal
  var clock = ClockReadings()
  var observations = SessionObservations()
  /// When each `pg_sleep` ends. Unlike the journal, this outlives a rollback of definitions.
  var sleepEnds: [Int64] = []
  var nextSleep = 0
  /// Whether the wait is inside a PL/pgSQL block with exception handlers.
  var waitsInGuardedBlock = false
  /// Nil unless `pg_stat_statements` counts the statement.
  var sample: StatementSample?
  /// The plan that it runs, if it is a query without effects outside its session.
  private(set) var readingPlan: StatementPlan?
  /// Orders the runs of all sessions by their start.
  var number = 0
  /// Whether it has taken the view that its transaction keeps.
  var hasTakenView = false
  /// Its wait is over, and the host has yet to continue it.
  var isUnblocked = false
  private let queuedMilliseconds: Int64
  /// It has been stopped by a wait, and is run anew.
  var isRepeated = false
  /// What the statement sees, if its transaction does not keep one view for all.
  var readView: ReadView?
  /// Parts of the transaction that the statement has rolled back itself, a list for each time.
  var abortedParts: [[TransactionID]] = []
  /// Those of them that a run after a wait has not come by yet: until then it sees what they wrote,
  /// as it did before.
  var revivedParts: [[TransactionID]] = []
  /// What it waits for; nil while it runs.
  var wait: Wait?
  /// The row that it waits for; nil if it waits for something else.
  var awaitedRow: RowLocks.Row?
  /// When the wait began, by the environment's clock.
  var waitStartMilliseconds: Int64 = 0
  /// The lock that it waits for is its session's, not its transaction's.
  var isSessionLock = false
  /// What its transaction was before it; nil until it has begun.
  var start: Start?
  /// The session's state when it began, in which each run begins.
  let memory: SessionMemory

  /// Where the statement's part of its transaction begins.
  struct Start {
    var transaction: Transaction
    var undo: SQLSession.Undo
    /// The number under which the statement writes.
    var writer: TransactionID
    var outerWriter: TransactionID
    var commandID: UInt32
  }

  init(
    _ statement: Statement, _ values: [SQLValue], of session: SQLSession,
    plan: StatementPlan? = nil, driven: DriverStatement? = nil
  ) {
    self.statement = statement
    self.values = values
    self.plan = plan
    self.driven = driven
    journal = session.journal
    journal.clear()
    memory = SessionMemory(of: session)
    queuedMilliseconds = session.engine.environment.time.queuedMilliseconds
  }

  func noteReadingPlan(_ plan: StatementPlan) {
    if case .query(let query) = statement, query.intoClause != nil { return }
    if statement.givesRowsOfQuery { readingPlan = plan }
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

  /// When it came, by the environment's clock.
  var startMilliseconds: Int64 {
    (memory.statementTime + SQLSession.epochMicroseconds) / 1000 - queuedMilliseconds
  }
}

/// What a session remembers that a statement may change on its way.
struct SessionMemory {
  private let random: SeededRandom
  fileprivate let statementTime: Int64
  let settings: Settings
  private let sequences: SessionSequences
  private let largeObjects: [LargeObjectDescriptor?]
  private let cursors: [String: Cursor]?

  init(of session: SQLSession) {
    random = session.evaluation.random
    statementTime = session.evaluation.statementTime
    settings = session.settings
    sequences = session.sequences
    largeObjects = session.transaction?.largeObjects ?? []
    cursors = session.cursors.checkpoint()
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
  }
}
