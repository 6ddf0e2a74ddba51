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
  struct Context {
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
  struct BorrowedShell {
    var prompt: (family: Int, session: String)
    var isAbandoned: () -> Bool
  }

  var context = Context()
  /// The number of paused statements, in all families.
  private(set) var pausedCount = 0
  /// Set when the process ends: every paused statement is interrupted.
  public var isShuttingDown = false
  private unowned let workbench: Workbench
  private let source: any FiberHost

  /// Installs itself in a workbench and its budget.
  public init(_ workbench: Workbench, source: any FiberHost) {
    (self.workbench, self.source) = (workbench, source)
    workbench.fiberScheduler = self
    workbench.budget.scheduler = self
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

  public func pause() {
    let interrupt = workbench.interrupt
    interrupt.isPauseRequested = false
    guard let hosted = context.running else { return }
    guard let start = context.firstRequestMilliseconds else {
      return context.firstRequestMilliseconds = nowMilliseconds
    }
    let deadline = source.suspendTimer().map { nowMilliseconds + $0 }
    defer { if let deadline { resumeTimer(until: deadline) } }
    guard hosted.interrupt.suspend() else { return }
    let statement = Array(workbench.budget.statement.bytes)
    let resume = hosted.host.pause(hosted)
    pausedCount += 1
    func isStopped() -> Bool {
      hosted.isStopRequested || isCancelled
    }
    repeat {
      yield()
      hosted.pausedMilliseconds = Int(nowMilliseconds - start)
    } while !isStopped() && nowMilliseconds < deadline ?? .max && !mayResume(hosted)
    pausedCount -= 1
    resume()
    workbench.budget.statement.set(statement.span)
    hosted.interrupt.begin()
    if isStopped() { interrupt.set() }
    hosted.isStopRequested = false
    context.client?.isCancelRequested = false
  }

  /// A statement that others keep from resuming closes the queue. The queue then stays closed for
  /// the same length of time again, so that the statement gets at least half of the time.
  private func mayResume(_ hosted: HostedSession) -> Bool {
    let (host, work, now) = (
      hosted.host, PendingWork.resume(hosted.session), nowMilliseconds
    )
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
      (entry.wasRefused, entry.closesQueue, hosted.resumeEntry) = (true, true, entry)
    }
    return false
  }

  private func resumeTimer(until deadline: Int64) {
    guard nowMilliseconds < deadline else { return workbench.interrupt.set(.statementTimeout) }
    workbench.budget.startTimer(milliseconds: deadline - nowMilliseconds)
  }

  var nowMilliseconds: Int64 { source.nowMilliseconds }

  /// Whether the work was canceled by Ctrl-C, a cancel request, process shutdown or a disconnect.
  private var isCancelled: Bool {
    isShuttingDown || workbench.interrupt.isSet || context.client?.isCancelRequested == true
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

  private func yield() {
    var saved = context
    let own = (family: workbench.currentFamilyIndex, session: workbench.currentSessionName)
    if let prompt = saved.borrowedShell?.prompt {
      workbench.returnTo(family: prompt.family, session: prompt.session)
    }
    source.yield()
    if saved.borrowedShell != nil {
      saved.borrowedShell?.prompt = (workbench.currentFamilyIndex, workbench.currentSessionName)
      workbench.returnTo(family: own.family, session: own.session)
    }
    context = saved
    workbench.interrupt.isPauseRequested = false
  }
}
