import CFibers
import EngineAPI
import Workbench

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// The stacks on which clients are served. They all run on the main thread, one at a time.
///
///     round ─► a new fiber serves pending requests ─► each suspended fiber runs once
///
/// A fiber is suspended while its statement is paused, or while it waits for a busy engine.
final class Fibers: FiberHost {
  private final class Fiber {
    var handle: OpaquePointer?
    let work: () -> Void
    var isFinished = false

    init?(stackSizeBytes: Int, _ work: @escaping () -> Void) {
      self.work = work
      handle = loupe_fiber_new(
        stackSizeBytes,
        { argument in
          guard let argument else { return }
          let fiber = Unmanaged<Fiber>.fromOpaque(argument).takeUnretainedValue()
          fiber.work()
          fiber.isFinished = true
        }, Unmanaged.passUnretained(self).toOpaque())
      if handle == nil { return nil }
    }

    deinit { if let handle { loupe_fiber_free(handle) } }
  }

  /// Serves the requests that have arrived.
  var serve: () -> Void = {}
  var scheduler: FiberScheduler?
  private let stackSizeBytes: Int
  private let timer: IntervalTimer
  private var suspended: [Fiber] = []
  /// Nil on the main stack.
  private var current: Fiber?
  private var isServingOnMainStack = false
  private let clock = SystemClock()
  /// The total number of fiber suspensions so far.
  private(set) var suspensionCount = 0

  init(callDepthMax: Int, timer: IntervalTimer) {
    stackSizeBytes = (callDepthMax + 24) * Environment.callSizeBytes
    self.timer = timer
  }

  var hasSuspended: Bool { !suspended.isEmpty }

  /// Runs `work` on a new stack until it ends or is suspended.
  /// - Returns: whether it was suspended.
  @discardableResult
  func start(_ work: @escaping () -> Void) -> Bool {
    if let fiber = Fiber(stackSizeBytes: stackSizeBytes, work) { return resume(fiber) }
    // Without memory for a stack, new requests wait until the suspended ones have ended.
    if !hasSuspended, !isServingOnMainStack {
      isServingOnMainStack = true
      scheduler?.switching(work)
      isServingOnMainStack = false
    }
    return false
  }

  /// Serves pending requests, then resumes each suspended fiber once.
  func runRound(serving work: @escaping () -> Void) {
    // The prompt's Ctrl-C is not meant for a client's statement.
    let wasInterrupted = Signals.interrupt.cause == .request
    Signals.interrupt.clear()
    defer { if wasInterrupted { Signals.interrupt.set() } }
    let count = suspended.count
    // If a fiber is suspended, start another to serve the remaining requests.
    while start(work) {}
    resumeSuspended(count: count)
  }

  func resumeSuspended(count: Int = .max) {
    for _ in 0..<min(count, suspended.count) where hasSuspended {
      _ = resume(suspended.removeFirst())
    }
  }

  /// - Returns: whether the fiber was suspended again.
  private func resume(_ fiber: Fiber) -> Bool {
    let caller = current
    current = fiber
    scheduler?.switching { loupe_fiber_resume(fiber.handle) }
    current = caller
    guard !fiber.isFinished else { return false }
    suspended.append(fiber)
    suspensionCount += 1
    return true
  }

  func yield() {
    if let current { return loupe_fiber_yield(current.handle) }
    Signals.withCtrlCBlocked { runRound(serving: serve) }
  }

  var nowMilliseconds: Int64 { Int64(clock.monotonicNanoseconds / 1_000_000) }

  func suspendTimer() -> Int64? { timer.suspend() }
}
