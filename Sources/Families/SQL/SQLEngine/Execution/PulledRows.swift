import EngineAPI

/// The rows of a query that go on being made while they are read, for results that are long.
///
/// What it reads through is the view of its statement, which VACUUM respects until the last row or
/// until nobody holds this any more. Before anything else runs in the engine, ``finish()`` makes
/// the rows that are left: so nothing that they are made from changes under them, and the next
/// statement finds all as if they had been read.
///
///     SELECT ─► first rows ─► [PulledRows] ─► nextBatch() … ─► end
///                                  └── next statement, of any session: finish()
///
/// Only queries that do nothing but read are pulled; see ``LogicalPlan/canBePulled``.
final class PulledRows: RowSource {
  /// A result of fewer rows is there whole, and an error in it leaves nothing to be shown.
  static let firstRowCount = 1 << 15

  let columns: [Column]
  private(set) var tag: String?
  var notices: [String] = []
  /// The statement's, for `\view sql.slow`.
  var text: [UInt8] = []
  /// Counted when the last row has been made.
  var sample: StatementSample?
  private let plan: StatementPlan
  private let session: SQLSession
  /// Sessions don't keep their engine.
  private let engine: SQLEngine
  /// As the session had them when the statement came.
  private let forms: ResultForms?
  /// Nil when all rows have been made.
  private var run: Run?
  private var made: [RowBatch]
  private var failure: EngineError?
  private var rowCount: Int
  private var nanoseconds: Int64

  private struct Run {
    let context: ExecutionContext
    let stream: BatchStream
    /// Fails with the query if it is still open.
    let transaction: Transaction?
  }

  /// - Parameters:
  ///   - first: the rows that have been made.
  ///   - start: from ``StatementRecorder/now(_:)``.
  init(
    _ plan: StatementPlan, _ session: SQLSession, _ context: ExecutionContext,
    _ stream: BatchStream, first: RowBatch, since start: Int64
  ) {
    columns = plan.shown
    self.plan = plan
    self.session = session
    engine = session.engine
    forms = session.resultForms
    run = Run(context: context, stream: stream, transaction: session.transaction)
    made = [first]
    rowCount = first.rowCount
    nanoseconds = session.recorder.now(session) - start
  }

  var isStreaming: Bool { true }

  /// Whether a session's query still has rows to produce.
  func isRunning(in session: SQLSession) -> Bool { run != nil && self.session === session }

  /// The plan, if it is this session's and still running.
  func plan(of session: SQLSession) -> StatementPlan? { isRunning(in: session) ? plan : nil }

  /// What VACUUM must leave alone.
  var view: ReadView? { run?.context.visibility.view }

  func nextBatch() throws(EngineError) -> RowBatch? {
    if made.isEmpty { makeBatch() }
    if !made.isEmpty { return made.removeFirst() }
    if let failure {
      self.failure = nil
      throw failure
    }
    return nil
  }

  /// Makes all rows that are left.
  func finish() { while run != nil { makeBatch() } }

  /// Ends the result with an error if it belongs to a session that is ending.
  func abandon(in session: SQLSession) {
    if isRunning(in: session) { (run, failure) = (nil, .terminated) }
  }

  private func makeBatch() {
    guard let run else { return }
    let start = session.recorder.now(session)
    session.startTimer(after: nanoseconds)
    do throws(EngineError) {
      var rows = RowBatch(columnCount: columns.count)
      while rows.rowCount == 0, let batch = try run.stream.next() {
        try plan.appendCells(of: batch, to: &rows, session, forms)
      }
      rowCount += rows.rowCount
      if rows.rowCount > 0 { made.append(rows) } else { end(run) }
    } catch {
      self.run = nil
      failure = session.reported(error)
      session.recorder.remember(.failure(error))
      if let transaction = run.transaction, transaction === session.transaction {
        session.failTransaction()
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
      plan, run.context, rowCount: rowCount, since: session.recorder.now(session) - nanoseconds)
    if session.recorder.isSlow {
      let text = text
      session.recorder.keepSlow(text.span, session)
    }
  }
}

extension LogicalPlan {
  /// Whether nothing but the answer tells that the plan has run: no row is written or locked, no
  /// function draws from a sequence or from randomness, or runs statements of its own.
  var canBePulled: Bool { onlyReads(orCalls: []) }

  /// Like ``canBePulled``, but allows calls of some built-in functions.
  func onlyReads(orCalls names: Set<String>) -> Bool {
    switch self {
    case .modify, .lockRows: return false
    default: break
    }
    return expressions.allSatisfy { $0.onlyReads(orCalls: names) }
      && inputs.allSatisfy { $0.onlyReads(orCalls: names) }
  }
}

extension BoundExpression {
  fileprivate func onlyReads(orCalls names: Set<String>) -> Bool {
    switch self {
    case .call(let call):
      if case .routine = call.body { return false }
      guard call.volatility != .volatile || names.contains(call.name) else { return false }
    case .subquery(let subquery):
      guard subquery.plan.plan.onlyReads(orCalls: names) else { return false }
    default: break
    }
    return children.allSatisfy { $0.onlyReads(orCalls: names) }
  }
}
