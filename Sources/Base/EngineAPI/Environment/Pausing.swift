/// Lets other clients run while one client's statement is paused in a poll of its budget.
public protocol StatementScheduler: AnyObject {
  /// Returns when the calling statement may continue.
  func pause()
}

/// An engine that can serve some requests while one of its statements is paused.
///
/// A statement that has run for several milliseconds may be paused inside any
/// ``StatementBudget/poll(allocating:)``. Its stack is kept, and the same thread serves other
/// clients. An ordinary engine is not called at all until that statement ends. An engine that
/// adopts this protocol is asked about each piece of work instead. Its wire module keeps running,
/// and may read the properties of sessions that are not paused.
///
/// Any work that the engine admits must leave the same state as if it had run before the paused
/// statements, because the undo journal replays it in that order. Otherwise the engine must set
/// ``StatementQueue/breaksReplay``. `advance()` is not called first.
public protocol InterleavingEngine: Engine {
  /// Decides whether `work` may run now. Called again every few milliseconds while the result is
  /// ``Admission/wait``.
  /// - Parameter paused: the engine's other paused statements, oldest first; never empty.
  func admission(of work: PendingWork, alongside paused: [PausedStatement]) -> Admission
  /// Saves and clears the engine's state for the session's running statement.
  /// - Returns: a function that restores the state, which is called before the statement continues.
  func setAsideStatement(of session: any Session) -> () -> Void
  /// Gives the engine its host's queue. The engines inside a cluster get none.
  func attach(_ queue: StatementQueue)
  /// The timeout that applies to work while it is queued; nil if there is none.
  func timeout(of work: PendingWork) -> (milliseconds: Int64, error: EngineError)?
  /// Whether `work` cannot keep `queued` waiting, however long it runs.
  func isIndependent(_ work: PendingWork, of queued: PendingWork) -> Bool
  /// Whether a paused statement by itself keeps some work waiting; false if that is unknown.
  func blocks(_ paused: PausedStatement, _ queued: PendingWork) -> Bool
  /// Like ``Engine/nextDeadlineMilliseconds``, for ``runTimers()``.
  var nextTimerMilliseconds: Int64? { get }
  /// The part of ``Engine/advance()`` that is safe while a statement is paused.
  func runTimers() throws(EngineError)
}

extension InterleavingEngine {
  public func attach(_ queue: StatementQueue) {}

  public func timeout(of work: PendingWork) -> (milliseconds: Int64, error: EngineError)? { nil }

  public func isIndependent(_ work: PendingWork, of queued: PendingWork) -> Bool { false }

  public func blocks(_ paused: PausedStatement, _ queued: PendingWork) -> Bool { false }

  public var nextTimerMilliseconds: Int64? { nil }

  public func runTimers() {}
}

/// An engine whose statements can block on a transaction, and can run for long after that.
///
/// If ``StatementQueue/resumesWaits`` is set, the engine does not run such a statement as part of
/// the commit that unblocks it. The host runs it separately, so that it has its own cancel
/// requests, timeout and queue position.
public protocol ResumingEngine: InterleavingEngine {
  /// The blocked sessions that can continue, oldest first.
  var unblockedSessions: [any Session] { get }
  /// Continues a session's statement if it can, and reports the result as an event.
  /// - Returns: the statement's error, if it failed.
  func continueStatement(of session: any Session) -> EngineError?
}

/// A statement that is paused in a poll.
public struct PausedStatement {
  public let session: any Session
  /// The statement's sequence number; see ``QueuedWork/number``.
  public let number: Int
  /// The wall-clock time since the statement was first paused.
  public let elapsedMilliseconds: Int
  /// Interrupts the statement: its poll reports the interrupt when it resumes.
  public let interrupt: () -> Void

  public init(
    session: any Session, number: Int = 0, elapsedMilliseconds: Int,
    interrupt: @escaping () -> Void
  ) {
    (self.session, self.number, self.elapsedMilliseconds) = (session, number, elapsedMilliseconds)
    self.interrupt = interrupt
  }
}

/// A pending call to an engine that has a paused statement.
public enum PendingWork {
  /// A call to ``Engine/openSession(named:)``.
  case open
  /// A call to ``Session/close()``.
  case close(any Session)
  /// A call to ``Engine/flushBuffers()``. Until it is admitted, responses that acknowledge changes
  /// are held back.
  case flushBuffers
  case text([UInt8], any Session)
  case words([[UInt8]], any Session)
  case request(any Request, any Session)
  /// A call to ``StatementPreparer``, or the next batch of a result that is computed on demand.
  case read(any Session)
  /// Resumes the session's paused statement while others are paused too. An interrupted statement
  /// resumes without an admission check.
  case resume(any Session)
  /// A call to ``ResumingEngine/continueStatement(of:)``.
  case unblock(any Session)
  /// A call to ``Session/cancelWait()``.
  case cancelWait(any Session)
  /// A command that needs the whole engine, such as `\view`. It waits without an admission check.
  case exclusive

  /// The session of a new statement; nil for all other work.
  public var statementSession: (any Session)? {
    switch self {
    case .text(_, let session), .words(_, let session), .request(_, let session): session
    default: nil
    }
  }
}

/// An engine's decision about ``PendingWork``.
public enum Admission {
  case run
  case wait
  /// For a statement only: the client gets this result, and the statement is neither executed nor
  /// journaled.
  case respond(Result<Outcome, EngineError>)
}
