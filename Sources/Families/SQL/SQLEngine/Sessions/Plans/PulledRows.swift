import EngineAPI

/// A large query result whose rows are produced lazily, as the client reads them.
///
/// It holds its statement's snapshot and table locks until the last row is produced or this object
/// is released. Other clients can change rows meanwhile, as they can under a cursor. The session's
/// own next statement first materializes the remaining rows.
///
/// Only read-only queries are streamed this way; see ``LogicalPlan/canBePulled``.
final class PulledRows: RowSource {
  /// Smaller results are materialized completely, so an error returns no partial rows.
  static let firstRowCount = 1 << 15

  let columns: [Column]
  private(set) var tag: String?
  var notices: [Notice] = []
  /// The statement text, for `\view sql.slow`.
  var text: [UInt8] = []
  /// The statement's statistics sample, completed after the last row is produced.
  var sample: StatementSample?
  private let plan: StatementPlan
  private let session: SQLSession
  /// Keeps the engine alive, because sessions do not retain it.
  private let engine: SQLEngine
  /// The session's result formats when the statement started.
  private let formats: ResultFormats?
  /// Nil once all rows have been produced.
  private var run: Run? { didSet { if run == nil { releaseLocks() } } }
  private var lockedTables: [ObjectID] = []
  private var isFinishing = false
  private var buffered: [RowBatch]
  private var failure: EngineError?
  private var rowCount: Int
  private var nanoseconds: Int64

  private struct Run {
    let context: ExecutionContext
    let stream: BatchStream
    /// The transaction to abort if the query fails while it is still open.
    let transaction: Transaction?
  }

  /// - Parameters:
  ///   - first: the rows produced so far.
  ///   - start: the start time, from ``StatementRecorder/now(_:)``.
  init(
    _ plan: StatementPlan, _ session: SQLSession, _ context: ExecutionContext,
    _ stream: BatchStream, first: RowBatch, since start: Int64
  ) {
    columns = plan.displayColumns
    self.plan = plan
    self.session = session
    engine = session.engine
    formats = session.resultFormats
    run = Run(context: context, stream: stream, transaction: session.transaction)
    buffered = [first]
    rowCount = first.rowCount
    nanoseconds = session.recorder.now(session) - start
    guard engine.statementQueue.resumesWaits else { return }
    // An implicit transaction commits now. The query would see the writes of one that reused its
    // ID.
    session.transaction?.isIDExposed = true
    // Session-level locks outlast the transaction.
    lockedTables = session.tables(in: plan.locks.map(\.relation)).sorted().filter {
      session.database.locks.acquire(
        .relation($0), .accessShare, owner: session.number, subtransaction: TransactionManager.none)
    }
  }

  deinit { releaseLocks() }

  private func releaseLocks() {
    guard !lockedTables.isEmpty else { return }
    while let id = lockedTables.popLast() {
      _ = session.database.locks.release(
        .relation(id), .accessShare, owner: session.number, isSessionLevel: true)
    }
    engine.markUnblocked()
  }

  var isStreaming: Bool { true }

  /// Whether the query still has rows to produce.
  var isRunning: Bool { run != nil }

  /// The plan, unless it has ended or runs as a part of the session's next statement.
  var readingPlan: StatementPlan? { isRunning && !isFinishing ? plan : nil }

  /// The snapshot whose row versions VACUUM must keep.
  var view: MVCCSnapshot? { run?.context.visibility.snapshot }

  func nextBatch() throws(EngineError) -> RowBatch? {
    if buffered.isEmpty { makeBatch() }
    if !buffered.isEmpty { return buffered.removeFirst() }
    if let failure {
      self.failure = nil
      throw failure
    }
    return nil
  }

  /// Materializes all remaining rows.
  func finish() {
    isFinishing = true
    while run != nil { makeBatch() }
  }

  /// Ends the result with an error, because its session is ending.
  func abandon() { if isRunning { (run, failure) = (nil, .terminated) } }

  private func makeBatch() {
    guard let run else { return }
    let start = session.recorder.now(session)
    session.startTimer(after: nanoseconds)
    do throws(EngineError) {
      var rows = RowBatch(columnCount: columns.count)
      while rows.rowCount == 0, let batch = try run.stream.next() {
        try plan.appendCells(of: batch, to: &rows, session, formats)
      }
      rowCount += rows.rowCount
      if rows.rowCount > 0 { buffered.append(rows) } else { end(run) }
    } catch {
      self.run = nil
      failure = session.reported(error)
      session.recorder.remember(.failure(error))
      if let transaction = run.transaction, transaction === session.transaction {
        session.failTransaction()
        // A replay does not read a driver's rows.
        if session.isDriver { engine.statementQueue.breaksReplay = true }
        if engine.statementQueue.resumesWaits { engine.markUnblocked() }
      }
    }
    session.stopTimer()
    nanoseconds += session.recorder.now(session) - start
  }

  private func end(_ run: Run) {
    self.run = nil
    tag = "SELECT \(rowCount)"
    sample?.finish(tag: "SELECT \(rowCount)", in: session)
    session.recorder.note(
      plan, run.context, rowCount: rowCount, since: session.recorder.now(session) - nanoseconds,
      session)
    if session.recorder.isSlow {
      let text = text
      session.recorder.keepSlow(text.span, session)
    }
  }
}

extension SQLEngine {
  /// Materializes a session's unread result before its next statement. Without a server nobody
  /// would read on while a statement waits for a result's locks, so all results are materialized.
  func finishRows(before session: SQLSession?) {
    if statementQueue.resumesWaits { return session?.pulledRows?.finish() ?? () }
    for other in sessions { other.pulledRows?.finish() }
  }
}
