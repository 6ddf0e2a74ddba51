/// The work that waits for a busy engine. The host maintains it, and the engine reads it to list
/// and cancel statements, as in `pg_stat_activity` and `killOp`.
public final class StatementQueue {
  /// The queued work, in arrival order.
  public var entries: [QueuedWork] = []
  /// The engine's paused statements, oldest first.
  public var pausedStatements: () -> [PausedStatement] = { [] }
  /// Whether the host resumes unblocked statements; see ``ResumingEngine``.
  public let resumesWaits: Bool
  /// Set by the engine when work that ran during a paused statement might give a different result
  /// on replay. The host then restarts the undo history.
  public var breaksReplay = false

  public init(resumesWaits: Bool = false) { self.resumesWaits = resumesWaits }

  /// The entries for statements that have not started and have not been canceled.
  public var statements: [QueuedWork] {
    entries.filter { $0.work.statementSession != nil && $0.failure == nil }
  }

  /// A session's entry among ``statements``.
  public func statement(of session: any Session) -> QueuedWork? {
    entries.first { $0.work.statementSession === session && $0.failure == nil }
  }

  /// A session's entry among ``pausedStatements``.
  public func pausedStatement(of session: any Session) -> PausedStatement? {
    pausedStatements().first { $0.session === session }
  }
}

/// An entry of a ``StatementQueue``.
public final class QueuedWork {
  public var work: PendingWork
  /// Numbers an engine's queued and paused statements in the order of their arrival. A statement
  /// keeps its number when it starts.
  public let number: Int
  /// The wall-clock time that the work has been queued.
  public var elapsedMilliseconds = 0
  /// Set this to cancel the work: its client gets the error, and the work is not executed.
  public var failure: EngineError?
  /// Whether the work has been denied admission since a paused statement last ended.
  package var wasRefused = false
  /// Whether later work must queue after this entry, even if nothing has overtaken it yet.
  package var closesQueue = false

  public init(_ work: PendingWork, number: Int) { (self.work, self.number) = (work, number) }
}
