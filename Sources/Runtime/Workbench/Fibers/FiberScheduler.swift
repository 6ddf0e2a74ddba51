import EngineAPI
import EngineHost

/// The services that a server process provides so that its single thread can switch between fibers.
public protocol FiberHost: AnyObject {
  /// Lets the other fibers run once, then returns.
  func yield()
  /// Real time, even if the workbench's clock is virtual.
  var nowMilliseconds: Int64 { get }
  /// Stops the statement timer.
  /// - Returns: the milliseconds that it had left; nil if it was not running.
  func suspendTimer() -> Int64?
}

/// Shares one thread among long statements, clients and the prompt.
///
///     statement ─► poll ─► pause() ─► yield ─► others run ─► the statement continues
///     work for a busy engine ─► its queue ─► wait(until:) ─► yield … ─► the work runs
///
/// Invariants:
/// 1. Only one fiber runs at a time, and control passes only in ``pause()`` and in a wait.
/// 2. A statement is paused at the second request that it sees, so a short one never is.
/// 3. A statement is not paused inside a command that is one step of `\undo`, such as `\import`.
public final class FiberScheduler: StatementScheduler {
  /// The state of the running fiber.
  private struct Context {
    /// The session whose statement may be paused.
    var running: HostedSession?
    /// When that statement saw its first request to pause.
    var firstRequestMilliseconds: Int64?
    /// The time since which other statements have kept this one from resuming; nil if they have
    /// not.
    var refusedMilliseconds: Int64?
    /// The time at which the statement will have made up for being kept from resuming.
    var compensatedMilliseconds: Int64 = 0
    /// The client whose request is being served; nil for a shell line or a request that cannot be
    /// canceled.
    var client: Client?
    var borrowedShell: BorrowedShell?
    var mayWait = true
  }

  /// The shell's saved state while a `loupe control` request uses it instead of the prompt.
  private struct BorrowedShell {
    var prompt: (family: Int, session: String)
    var isAbandoned: () -> Bool
  }

  private var context = Context()
  /// The number of paused statements, in all families.
  private(set) var pausedCount = 0
  /// Set when the process ends: every paused statement is interrupted.
  public var isShuttingDown = false
  private unowned let engines: Engines
  private let source: any FiberHost

  /// Installs itself in a workbench's engines and their budget.
  package init(_ engines: Engines, source: any FiberHost) {
    assert(engines.scheduler == nil, "one thread has one scheduler")
    self.engines = engines
    self.source = source
    engines.scheduler = self
    engines.budget.scheduler = self
  }

  /// Preserves the caller's context while `work` runs another fiber.
  public func switching(_ work: () -> Void) {
    let saved = context
    context = Context()
    work()
    context = saved
  }

  /// False while the prompt edits a line or draws. A busy engine is then an error.
  public var mayWait: Bool {
    get { context.mayWait }
    set { context.mayWait = newValue }
  }

  /// Lets a statement be paused until ``endPausable(_:)``.
  /// - Parameter client: the client that can cancel it.
  func beginPausable(_ hosted: HostedSession, for client: Client?) {
    context.running = hosted
    context.client = client
    context.firstRequestMilliseconds = nil
    context.refusedMilliseconds = nil
  }

  func endPausable(_ hosted: HostedSession) {
    context.running = nil
    context.client = nil
    hosted.host.endPausable(hosted)
  }

  public func pause() {
    let interrupt = engines.budget.interrupt
    interrupt.isPauseRequested = false
    guard let hosted = context.running else { return }
    guard let start = context.firstRequestMilliseconds else {
      return context.firstRequestMilliseconds = nowMilliseconds
    }
    let deadline = source.suspendTimer().map { nowMilliseconds + $0 }
    defer { if let deadline { resumeTimer(until: deadline) } }
    guard hosted.interrupt.suspend() else { return }
    let statement = Array(engines.budget.statement.bytes)
    let resume = hosted.host.pause(hosted)
    pausedCount += 1
    func isStopped() -> Bool { hosted.isStopRequested || isCancelled }
    repeat {
      yield()
      hosted.pausedMilliseconds = Int(nowMilliseconds - start)
    } while !isStopped() && nowMilliseconds < deadline ?? .max && !mayResume(hosted)
    pausedCount -= 1
    resume()
    engines.budget.statement.set(statement.span)
    hosted.interrupt.begin()
    if isStopped() { interrupt.set() }
    hosted.isStopRequested = false
    context.client?.isCancelRequested = false
  }

  /// A statement that others keep from resuming closes the queue. The queue then stays closed for
  /// the same length of time again, so that the statement gets at least half of the time.
  private func mayResume(_ hosted: HostedSession) -> Bool {
    let (host, work) = (hosted.host, PendingWork.resume(hosted.session))
    let now = nowMilliseconds
    guard case .wait = host.admission(of: work) else {
      if let since = context.refusedMilliseconds.take() {
        context.compensatedMilliseconds = now + (now - since)
      } else if now >= context.compensatedMilliseconds, let entry = hosted.resumeEntry.take() {
        host.dequeue(entry)
      }
      return true
    }
    if context.refusedMilliseconds == nil { context.refusedMilliseconds = now }
    if hosted.resumeEntry == nil {
      let entry = host.enqueue(work)
      entry.wasRefused = true
      entry.closesQueue = true
      hosted.resumeEntry = entry
    }
    return false
  }

  private func resumeTimer(until deadline: Int64) {
    guard nowMilliseconds < deadline else { return engines.budget.interrupt.set(.statementTimeout) }
    engines.budget.startTimer(milliseconds: deadline - nowMilliseconds)
  }

  var nowMilliseconds: Int64 { source.nowMilliseconds }

  /// Whether the work was canceled by Ctrl-C, a cancel request, process shutdown or a disconnect.
  private var isCancelled: Bool {
    isShuttingDown || engines.budget.interrupt.isSet || context.client?.isCancelRequested == true
      || context.client?.hasAbandonedRequest == true || context.borrowedShell?.isAbandoned() == true
  }

  /// Yields to other fibers until a condition holds.
  /// - Throws: `interrupted`; `busy` if the caller may not wait.
  func wait(until isReady: () throws(EngineError) -> Bool) throws(EngineError) {
    while try !isReady() {
      guard context.mayWait else {
        throw EngineError("busy", .conflict, "a client's statement is running")
      }
      guard !isCancelled else {
        context.client?.isCancelRequested = false
        throw .interrupted()
      }
      yield()
    }
  }

  /// Like ``wait(until:)``, for work that cannot fail.
  func waitUninterrupted(until isReady: () -> Bool) { while !isReady() { yield() } }

  /// Queues some work, and waits for its turn.
  /// - Parameter hosted: the session that the work is for, if it is open.
  /// - Returns: the result that the engine supplies instead of running it, if any.
  @discardableResult
  func admit(
    _ work: () throws(EngineError) -> PendingWork, to host: EngineHost, in hosted: HostedSession?
  ) throws(EngineError) -> Outcome? {
    let entry = host.enqueue(try work())
    let start = nowMilliseconds
    defer { host.dequeue(entry) }
    lazy var timeout = host.timeout(of: entry.work)
    var directResult: Result<Outcome, EngineError>?
    try wait { () throws(EngineError) in
      if let failure = entry.failure { throw failure }
      // `\undo` may have replaced the session.
      entry.work = try work()
      entry.elapsedMilliseconds = Int(nowMilliseconds - start)
      switch host.admission(of: entry) {
      case .respond(let result): directResult = result
      case .run: break
      case .wait:
        if let timeout, entry.elapsedMilliseconds >= timeout.milliseconds { throw timeout.error }
        return false
      }
      return true
    }
    if let directResult { return try directResult.get() }
    hosted?.arrivalNumber = entry.number
    if entry.work.statementSession != nil {
      hosted?.queuedMilliseconds = Int64(entry.elapsedMilliseconds)
    }
    return nil
  }

  /// Like ``admit(_:to:in:)``, for work that cannot fail. It ends early if the session is closed.
  func admitUninterrupted(_ work: PendingWork, in hosted: HostedSession) {
    let host = hosted.host
    guard hosted.isOpen, host.isContended else { return }
    let entry = host.enqueue(work)
    defer { host.dequeue(entry) }
    waitUninterrupted {
      guard hosted.isOpen else { return true }
      if hosted.pausedMilliseconds != nil {
        entry.wasRefused = true
        return false
      }
      if case .wait = host.admission(of: entry) { return false }
      return true
    }
  }

  /// Waits until a statement of the shell is admitted. The prompt and `loupe control` share
  /// sessions, so this also waits for the session's own statement.
  func admit(_ work: PendingWork, in hosted: HostedSession) throws(EngineError) -> Outcome? {
    let host = hosted.host
    try wait { hosted.pausedMilliseconds == nil && host.queue.statement(of: hosted.session) == nil }
    let result = try admit({ work }, to: host, in: hosted)
    guard hosted.isOpen else {
      throw EngineError("session", .conflict, "the session ended before its statement")
    }
    return result
  }

  /// Like ``admit(_:to:in:)``, for a wait that a client can cancel.
  func admit(
    _ work: () throws(EngineError) -> PendingWork, to host: EngineHost, in hosted: HostedSession,
    for client: Client?
  ) throws(EngineError) -> Outcome? {
    context.client = client
    defer { context.client = nil }
    return try admit(work, to: host, in: hosted)
  }

  /// Gives the prompt its own family and session back whenever this fiber yields.
  /// - Parameter isAbandoned: whether the borrower has disconnected.
  func borrowShell(isAbandoned: @escaping () -> Bool) {
    context.borrowedShell = BorrowedShell(prompt: engines.current.route, isAbandoned: isAbandoned)
  }

  /// - Returns: the prompt's family and session, which it may have changed meanwhile.
  func returnShell() -> (family: Int, session: String)? { context.borrowedShell.take()?.prompt }

  private func yield() {
    var saved = context
    let own = engines.current.route
    if let prompt = saved.borrowedShell?.prompt {
      engines.returnTo(family: prompt.family, session: prompt.session)
    }
    source.yield()
    if saved.borrowedShell != nil {
      saved.borrowedShell?.prompt = engines.current.route
      engines.returnTo(family: own.family, session: own.session)
    }
    context = saved
    engines.budget.interrupt.isPauseRequested = false
  }
}
