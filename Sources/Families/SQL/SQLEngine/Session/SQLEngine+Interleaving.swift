import EngineAPI
import SQLSyntax

/// A statement that is paused in a poll of its budget.
struct PausedRun {
  let session: SQLSession
  /// Orders statements by their start.
  let step: Int
  /// The tables that it reads; nil unless it is a query without effects.
  let readTables: Set<ObjectID>?
  /// The result that it was computing, which may be another session's.
  let rows: PulledRows?
  var interrupt: (() -> Void)?

  /// Whether others may commit changes meanwhile. A transaction that keeps one view may have taken
  /// it with this statement, and a replay would take it after those changes.
  var allowsWrites: Bool { readTables != nil && session.transaction?.readView == nil }
}

/// What other sessions may do while a statement is paused.
///
/// Every poll can fail, so rows and indexes are consistent for readers at each one. A paused scan
/// keeps its position, however, so nothing may write to the tables that it reads.
///
/// | Paused | Others may |
/// | --- | --- |
/// | A query without effects | Read anything, and change rows of other tables |
/// | Any other statement | Read anything |
///
/// Lock waits, automatic vacuums and automatic checkpoints are postponed until nothing is paused.
extension SQLEngine: InterleavingEngine {
  /// They end a statement, and are needed most while one is running.
  private static let signalFunctions: Set = ["pg_cancel_backend", "pg_terminate_backend"]

  private enum Access {
    case reading
    case writing(Set<ObjectID>)
    case exclusive
  }

  func setAsideStatement(of session: any Session) -> () -> Void {
    guard let session = session as? SQLSession else { return {} }
    let plan = session.run == nil ? pulledRows?.plan(of: session) : session.run?.readingPlan
    let tables = plan.map { plan in
      Set(plan.locks.flatMap { session.catalog.family(of: $0.relation).map(\.id) })
    }
    let (rows, signals) = (pulledRows, pendingSignals)
    (pulledRows, pendingSignals) = (nil, [])
    pausedRuns.append(
      PausedRun(
        session: session, step: session.recorder.last.step, readTables: tables, rows: rows))
    return { [self] in
      pausedRuns.removeAll { $0.session === session }
      (pulledRows, pendingSignals) = (rows ?? pulledRows, signals + pendingSignals)
    }
  }

  func admission(of work: PendingWork, beside paused: [PausedStatement]) -> Admission {
    for index in pausedRuns.indices {
      let session = pausedRuns[index].session
      guard let statement = paused.first(where: { $0.session === session }) else { continue }
      pausedRuns[index].interrupt = statement.interrupt
    }
    let isAdmitted =
      switch work {
      case .open, .settle: true
      case .resume(let session): mayResume(session)
      case .close(let session):
        admits(session) {
          $0.catalog.objects[$0.temporarySchema] == nil ? Self.access(toEnd: $0) : .exclusive
        }
      case .read(let session): admits(session) { _ in .reading }
      case .text(let text, let session): admits(session) { Self.access(of: text, in: $0) }
      case .words(let words, let session):
        admits(session) { Self.access(of: DriverRequest(words), in: $0) }
      case .request(let request, let session):
        admits(session) { Self.access(of: request as? DriverRequest, in: $0) }
      }
    return isAdmitted ? .run : .wait
  }

  /// A statement that may write stands still while a later query is paused in a scan.
  private func mayResume(_ session: any Session) -> Bool {
    guard let own = pausedRuns.first(where: { $0.session === session }), own.readTables == nil
    else { return true }
    return !pausedRuns.contains { $0.step > own.step && $0.readTables?.isEmpty == false }
  }

  private func admits(_ session: any Session, _ access: (SQLSession) -> Access) -> Bool {
    guard let session = session as? SQLSession, session.run == nil, failure == nil,
      !pausedRuns.contains(where: { $0.rows?.isRunning(in: session) == true })
    else { return false }
    switch access(session) {
    case .reading: return true
    case .exclusive: return false
    case .writing(let tables):
      return waiting.isEmpty
        && pausedRuns.allSatisfy {
          $0.allowsWrites && $0.readTables?.isDisjoint(with: tables) == true
        }
    }
  }

  private static func access(of request: DriverRequest?, in session: SQLSession) -> Access {
    switch request {
    case .end, .fail: access(toEnd: session)
    default: .reading
    }
  }

  /// For the end of a transaction, or of a part of it.
  private static func access(toEnd session: SQLSession) -> Access {
    guard let transaction = session.transaction else { return .reading }
    guard transaction.catalogChanges.isEmpty, transaction.serializable == nil,
      transaction.heldViews.isEmpty, !session.hasCommitActions
    else { return .exclusive }
    return transaction.hasWritten ? .writing([]) : .reading
  }

  private static func access(of text: [UInt8], in session: SQLSession) -> Access {
    guard session.settings.hasStandardStrings, session.settings.clientEncoding == nil,
      (try? ClientEncoding.requireUTF8(text.span)) != nil, session.transaction?.serializable == nil
    else { return .exclusive }
    session.stack = StackMeter(sizeBytes: session.engine.environment.stackSizeBytes)
    do throws(EngineError) {
      guard let parsed = try SQLText.parse(text.span, for: session) else { return .reading }
      return try access(of: parsed.statement, types: [], in: session)
    } catch {
      // The statement will fail in the same way, unless typed parameters or COPY data were missing.
      let isComplete = !text.contains(UInt8(ascii: "$")) && CopyExtent.split(text.span) == nil
      return isComplete && text.first != UInt8(ascii: "\\") ? access(toEnd: session) : .exclusive
    }
  }

  private static func access(of statement: Statement, types: [SQLType?], in session: SQLSession)
    throws(EngineError) -> Access
  {
    switch statement {
    case .set, .reset, .show, .prepare, .deallocate, .transaction(.begin), .transaction(.savepoint),
      .transaction(.release):
      return .reading
    case .transaction(.commit), .transaction(.rollback), .transaction(.rollbackTo):
      return access(toEnd: session)
    case .execute(let execute) where execute.arguments.isEmpty:
      guard let entry = session.prepared[execute.name.text] else { return .reading }
      return try access(of: entry.statement, types: entry.types, in: session)
    case .query(let query) where query.intoClause != nil: return .exclusive
    case .update(let update) where CatalogUpdate(update) != nil: return .exclusive
    case .query, .insert, .update, .delete, .merge:
      let binder = Binder(session: session, parameterTypes: types)
      binder.infersParameters = true
      let plan = try binder.bindStatement(statement).plan
      if statement.isQuery, plan.onlyReads(orCalls: signalFunctions) { return .reading }
      return .writing(Set(binder.locks.filter { $0.mode != .accessShare }.map(\.relation)))
    default: return .exclusive
    }
  }
}

extension SQLSession {
  /// Pauses until no paused query reads a table that a trigger, function or foreign key is about to
  /// write.
  func waitForPausedReaders(of relation: ObjectID) throws(EngineError) {
    let engine = engine
    while engine.pausedRuns.contains(where: { $0.readTables?.contains(relation) == true }) {
      let budget = engine.environment.budget
      budget.scheduler?.pause()
      try budget.check(taking: 0)
    }
  }
}
