internal import CFibers

/// Runs work on a stack of its own, so that it can stop in the middle and continue later.
///
///     caller   start ─┐           ┌─► "blocked" … resume ─┐              ┌─► the result
///     fiber           └─► suspend ┘                       └─► continues ─┘
///
/// A fiber borrows its stack from a pool while it has work, and can be started again afterward.
///
/// Invariants:
/// 1. All fibers share one thread, and control passes only in the calls below. The order of the
///    switches therefore follows from the statements, and a replay repeats it.
/// 2. Only the running fiber suspends itself, and only a stopped fiber is resumed.
/// 3. Work always ends by returning, so that it releases what its stack holds. Once it is being
///    unwound, it cannot suspend again.
public final class Fiber {
  private let group: FiberGroup
  let owner: ObjectIdentifier?
  private var handle: OpaquePointer?
  private var work: (() -> Void)?
  private var failure: EngineError?
  /// Whether the work has stopped in ``suspend()`` or ``pause()``.
  public private(set) var isSuspended = false
  /// The error with which the work must end; nil unless it is being unwound. A handler in a user's
  /// program must not catch it.
  public private(set) var unwindingError: EngineError?

  init(_ group: FiberGroup, owner: ObjectIdentifier?) { (self.group, self.owner) = (group, owner) }

  /// Runs work until it ends or suspends. Without memory for a stack, it runs on the caller's
  /// stack, and fails only if it has to wait.
  ///
  /// The work may outlive this call, so it must not use memory that the caller has borrowed.
  public func start(_ work: @escaping () -> Void) { if !startOnOwnStack(work) { work() } }

  /// - Returns: false, without running the work, if there is no memory for a stack.
  public func startOnOwnStack(_ work: @escaping () -> Void) -> Bool {
    precondition(handle == nil, "a fiber runs one piece of work at a time")
    handle = loupe_fiber_new(
      group.stackSizeBytes,
      { argument in
        guard let argument else { return }
        Unmanaged<Fiber>.fromOpaque(argument).takeUnretainedValue().work.take()?()
      }, Unmanaged.passUnretained(self).toOpaque())
    guard handle != nil else { return false }
    self.work = work
    enter()
    return true
  }

  private func enter() {
    guard loupe_fiber_resume(handle) else { return }
    handle = nil
    if unwindingError != nil { unwindingError = nil }
  }

  /// Returns control to the code that started or last resumed the fiber.
  /// - Throws: the error that the fiber is resumed or unwound with.
  public func suspend() throws(EngineError) {
    if let unwindingError { throw unwindingError }
    guard let handle else { throw Self.outOfMemory }
    precondition(loupe_fiber_is_current(handle), "only the running fiber suspends itself")
    let number = group.add(self)
    isSuspended = true
    if !loupe_fiber_sleep(handle), unwindingError == nil { unwindingError = Self.outOfMemory }
    group.remove(number)
    let failure = failure.take()
    if let error = unwindingError ?? failure { throw error }
  }

  /// Like ``suspend()``, for the end of a time slice. It cannot fail, and a fiber that this one has
  /// started may call it, which stops both.
  public func pause() {
    precondition(handle != nil && !isSuspended, "only a running fiber is paused")
    isSuspended = true
    loupe_fiber_yield(handle)
  }

  /// Continues the work until it ends or suspends again.
  /// - Parameter error: thrown by ``suspend()``. The work may handle it and go on.
  public func resume(throwing error: EngineError? = nil) {
    precondition(isSuspended, "only a stopped fiber is resumed")
    (isSuspended, failure) = (false, error)
    enter()
  }

  /// Ends the work with an error: now if it is suspended, and otherwise at its next wait.
  public func unwind(throwing error: EngineError = .abandoned) {
    guard handle != nil else { return }
    if unwindingError == nil { unwindingError = error }
    if isSuspended { resume() }
  }

  private static var outOfMemory: EngineError {
    EngineError("memory", .limit, "out of memory: no stack is available for a waiting statement")
  }
}

extension EngineError {
  /// Ends a wait whose result has no receiver, because its client or its engine is gone.
  public static var abandoned: EngineError {
    EngineError("abandoned", .interrupted, "the statement was abandoned while it waited")
  }
}
