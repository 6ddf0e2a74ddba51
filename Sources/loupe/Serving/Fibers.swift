import EngineAPI
import Workbench

/// The stacks on which clients are served. They all run on the main thread, one at a time.
///
///     round ─► a new fiber serves pending requests ─► each suspended fiber runs once
///
/// A fiber is suspended while its statement is paused, or while it waits for a busy engine.
final class Fibers: FiberHost {
  /// Serves the requests that have arrived.
  var serve: () -> Void = {}
  var scheduler: FiberScheduler?
  private let group: FiberGroup
  private let timer: IntervalTimer
  private var suspended: [Fiber] = []
  /// Nil on the main stack.
  private var current: Fiber?
  private var isServingOnMainStack = false
  private let clock = SystemClock()
  /// The total number of fiber suspensions so far.
  private(set) var suspensionCount = 0

  init(callDepthMax: Int, timer: IntervalTimer) {
    group = FiberGroup(callDepthMax: callDepthMax)
    self.timer = timer
  }

  var hasSuspended: Bool { !suspended.isEmpty }

  /// Runs `work` on a new stack until it ends or is suspended.
  /// - Returns: whether it was suspended.
  @discardableResult
  func start(_ work: @escaping () -> Void) -> Bool {
    let fiber = group.makeFiber()
    var hasStack = false
    run(fiber) { hasStack = fiber.startOnOwnStack(work) }
    if hasStack { return fiber.isSuspended }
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
      let fiber = suspended.removeFirst()
      run(fiber) { fiber.resume() }
    }
  }

  private func run(_ fiber: Fiber, _ enter: () -> Void) {
    let caller = current
    current = fiber
    scheduler?.switching(enter)
    current = caller
    guard fiber.isSuspended else { return }
    suspended.append(fiber)
    suspensionCount += 1
  }

  func yield() {
    if let current { return current.pause() }
    Signals.withCtrlCBlocked { runRound(serving: serve) }
  }

  var nowMilliseconds: Int64 { Int64(clock.monotonicNanoseconds / 1_000_000) }

  func suspendTimer() -> Int64? { timer.suspend() }
}
