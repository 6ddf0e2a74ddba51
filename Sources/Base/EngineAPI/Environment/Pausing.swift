/// Lets other clients run while one client's statement is paused in a poll of its budget.
public protocol StatementScheduler: AnyObject {
  /// Returns when the calling statement may continue.
  func pause()
}

/// An engine that can serve some requests while one of its statements is paused.
///
/// A statement that has run for several milliseconds may be paused inside any
/// ``StatementBudget/poll(taking:)``. Its stack is kept, and the same thread serves other clients.
/// An ordinary engine is not called at all until that statement ends. An engine that adopts this
/// protocol is asked about each piece of work instead. Its wire module keeps running, and may read
/// the properties of sessions that are not paused.
///
/// Whatever the engine admits must leave the same state as if it had run before the paused
/// statements, because the undo journal replays it in that order. `advance()` is not called first.
public protocol InterleavingEngine: Engine {
  /// Asked again every few milliseconds for as long as the result is ``Admission/wait``.
  /// - Parameter paused: the engine's other paused statements, oldest first; never empty.
  func admission(of work: PendingWork, beside paused: [PausedStatement]) -> Admission
  /// Moves aside whatever the engine keeps about the session's running statement.
  /// - Returns: a function that puts it back, which is called before the statement continues.
  func setAsideStatement(of session: any Session) -> () -> Void
}

/// A statement that is paused in a poll.
public struct PausedStatement {
  public let session: any Session
  /// The real time since it was first paused.
  public let elapsedMilliseconds: Int
  /// Makes its poll report an interrupt when it continues.
  public let interrupt: () -> Void

  public init(session: any Session, elapsedMilliseconds: Int, interrupt: @escaping () -> Void) {
    (self.session, self.elapsedMilliseconds) = (session, elapsedMilliseconds)
    self.interrupt = interrupt
  }
}

/// A call that an engine is to receive while one of its statements is paused.
public enum PendingWork {
  /// ``Engine/openSession(named:)``.
  case open
  /// ``Session/close()``.
  case close(any Session)
  /// ``Engine/settle()``. Until it is admitted, responses that acknowledge changes are held back.
  case settle
  case text([UInt8], any Session)
  case words([[UInt8]], any Session)
  case request(any Request, any Session)
  /// A call to ``Preparing``, or the next batch of a result that is computed on demand.
  case read(any Session)
  /// The session's paused statement, while others are paused too. An interrupted statement
  /// continues without asking.
  case resume(any Session)
}

/// An engine's decision about ``PendingWork``.
public enum Admission {
  case run
  case wait
  /// For a statement only: the client gets this result, and the statement is neither executed nor
  /// journaled.
  case answer(Result<Outcome, EngineError>)
}
