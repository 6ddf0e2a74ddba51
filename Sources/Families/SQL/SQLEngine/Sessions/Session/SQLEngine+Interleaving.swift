import EngineAPI
import SQLSyntax

/// A statement that is paused at a budget check.
struct PausedRun {
  let session: SQLSession
  /// The statement's step number, which orders statements by start time.
  let step: Int
  /// The tables that the statement reads; nil unless it is a query without side effects.
  let readTables: Set<ObjectID>?

  var isReading: Bool { readTables != nil }

  /// Whether the statement took its transaction's snapshot. A replay would take it later and see
  /// more commits.
  var hasTakenView: Bool { session.run?.hasTakenSnapshot == true }

  /// Whether this statement can stay paused while one with the given access runs.
  func allows(_ access: StatementAccess) -> Bool {
    switch access {
    case .reading, .ending: true
    case .writing: isReading
    case .exclusive: false
    }
  }
}

/// The rules for what other sessions may do while a statement is paused.
///
/// Every budget check can fail, so rows and indexes are consistent for readers at each one. A
/// paused scan keeps its position as a key or a page number, and its snapshot hides later writes.
///
/// | Paused | Others may |
/// | --- | --- |
/// | A query without effects | Read anything, end transactions, and change rows |
/// | Any other statement | Read anything, roll back, and commit changes of rows |
///
/// Signals and timers always work. Automatic vacuums and checkpoints wait until nothing is paused.
extension SQLEngine: ResumingEngine {
  func attach(_ queue: StatementQueue) { statementQueue = queue }

  func setAsideStatement(of session: any Session) -> () -> Void {
    guard let session = session as? SQLSession else { return {} }
    let tables = session.readingPlan.map { session.tables(in: $0.locks.map(\.relation)) }
    pausedRuns.append(
      PausedRun(session: session, step: session.run?.number ?? 0, readTables: tables))
    return { [self] in pausedRuns.removeAll { $0.session === session } }
  }

  func admission(of work: PendingWork, alongside paused: [PausedStatement]) -> Admission {
    switch work {
    case .open, .flushBuffers: return .run
    case .resume(let session): return mayResume(session) ? .run : .wait
    default:
      let access = access(of: work)
      return pausedRuns.allSatisfy { $0.allows(access) } ? .run : .wait
    }
  }

  func isIndependent(_ work: PendingWork, of queued: PendingWork) -> Bool {
    switch (access(of: work), access(of: queued)) {
    case (.ending, _), (.reading, .writing), (.reading(mayBeLong: false), _): true
    default: false
    }
  }

  func blocks(_ paused: PausedStatement, _ queued: PendingWork) -> Bool {
    pausedRuns.first { $0.session === paused.session }?.allows(access(of: queued)) == false
  }

  /// The timeout for queued work. This wait replaces a lock wait, so `lock_timeout` applies too.
  func timeout(of work: PendingWork) -> (milliseconds: Int64, error: EngineError)? {
    guard case .text(_, let session as SQLSession) = work else { return nil }
    let limits: [(milliseconds: Int64, error: EngineError)] = [
      (session.settings.lockTimeoutMilliseconds, .lockTimeout),
      (session.settings.timeoutMilliseconds, .statementTimeout),
    ]
    return limits.filter { $0.milliseconds > 0 }.min { $0.milliseconds < $1.milliseconds }
  }

  var nextTimerMilliseconds: Int64? { nextDeadlineMilliseconds }

  func runTimers() throws(EngineError) { try advance() }

  func isPaused(_ session: SQLSession) -> Bool { pausedRuns.contains { $0.session === session } }

  /// Whether a session has a statement that is running, blocked, paused or queued.
  func isActive(_ session: SQLSession) -> Bool {
    session.run != nil || isPaused(session) || session.pulledRows?.isRunning == true
      || statementQueue.statement(of: session) != nil
  }

  /// The sessions whose paused statements keep a session's statement in the queue.
  func pausedBlockers(of session: SQLSession) -> [SQLSession] {
    guard let queued = statementQueue.statement(of: session) else { return [] }
    let access = access(of: queued.work)
    return pausedRuns.filter { !$0.allows(access) }.map(\.session)
  }

  /// A replay runs a commit before the paused statements, which would then see its changes.
  func noteCommit(by session: SQLSession) {
    guard !pausedRuns.isEmpty else { return }
    func tables(of session: SQLSession, from mode: LockMode) -> [LockTarget] {
      database.locks.held(by: session.number).filter { $0.holder.mode >= mode }.map(\.target)
    }
    let written = Set(tables(of: session, from: .rowExclusive))
    for run in pausedRuns where run.hasTakenView || !run.isReading {
      if run.hasTakenView || !written.isDisjoint(with: tables(of: run.session, from: .accessShare))
      {
        statementQueue.breaksReplay = true
      }
    }
  }

  /// Whether a paused statement can resume. A utility statement waits for later paused scans.
  private func mayResume(_ session: any Session) -> Bool {
    guard let own = pausedRuns.first(where: { $0.session === session }), !own.isReading,
      own.session.run?.statement.hasCacheablePlan != true
    else { return true }
    return !pausedRuns.contains { $0.step > own.step && $0.readTables?.isEmpty == false }
  }

  private func access(of work: PendingWork) -> StatementAccess {
    func access(_ session: any Session, _ classify: (SQLSession) -> StatementAccess)
      -> StatementAccess
    {
      guard let session = session as? SQLSession, failure == nil, !isPaused(session)
      else { return .exclusive }
      return classify(session)
    }
    switch work {
    case .text(let text, let session): return access(session) { StatementAccess(text, in: $0) }
    case .words(let words, let session):
      return access(session) { StatementAccess(DriverRequest(words), in: $0) }
    case .request(let request, let session):
      return access(session) { StatementAccess(request as? DriverRequest, in: $0) }
    case .unblock(let session): return access(session) { StatementAccess(unblocking: $0) }
    case .close(let session):
      return access(session) {
        $0.catalog.objects[$0.temporarySchema] == nil ? .ending : .writing
      }
    case .read(let session), .cancelWait(let session): return access(session) { _ in .ending }
    case .open, .flushBuffers, .resume, .exclusive: return .exclusive
    }
  }
}

extension SQLSession {
  /// The plan that is running or producing rows, if it has no effects outside its session.
  var readingPlan: StatementPlan? { run == nil ? pulledRows?.readingPlan : run?.readingPlan }

  /// The given tables together with their partitions and child tables.
  func tables(in relations: [ObjectID]) -> Set<ObjectID> {
    Set(relations.flatMap { catalog.hierarchy(of: $0).map(\.id) })
  }

}
