import EngineAPI
import LineEditor
import Server
import Sockets
import Workbench

/// The serving loop. Clients are served on fibers, so that a long statement can be paused.
extension Gateway {
  /// How long clients are served between two slices of the paused statements.
  private static let servingMilliseconds: Int64 = 10

  /// Enables time slicing, so that long statements are paused to serve other clients.
  func startScheduler() {
    fibers.scheduler = FiberScheduler(workbench.engines, source: fibers)
    fibers.serve = { [unowned self] in serveBetweenSlices() }
  }

  /// Interrupts the paused statements, and runs all suspended fibers to completion.
  func stopScheduler() {
    fibers.scheduler?.isShuttingDown = true
    while fibers.hasSuspended { fibers.resumeSuspended() }
  }

  /// How long the loop may sleep if no input arrives; nil for no limit.
  var millisecondsToDeadline: Int? {
    connectionManager.isBusy || fibers.hasSuspended ? 0 : connectionManager.millisecondsToDeadline
  }

  /// Serves pending requests, and gives each paused statement a time slice.
  func serve(waitingAtMost milliseconds: Int = 0) {
    if milliseconds > 0 { waitForEvents(min(milliseconds, millisecondsToDeadline ?? milliseconds)) }
    let isBetweenSlices = fibers.hasSuspended
    fibers.runRound { [self] in isBetweenSlices ? serveBetweenSlices() : servePending() }
  }

  /// Serves until the process is signaled to stop or `isDone` returns true.
  /// - Parameter pollMilliseconds: the longest time between two calls of `isDone`.
  func run(pollMilliseconds: Int? = nil, until isDone: @escaping () -> Bool = { false }) {
    ownsMainLoop = true
    func shouldStop() -> Bool { Signals.shutdown.isSet || Signals.interrupt.isFinal || isDone() }
    while !shouldStop() {
      guard !fibers.hasSuspended else {
        serve()
        continue
      }
      // One fiber serves all short statements, which avoids context switches.
      fibers.start { [self] in
        let count = fibers.suspensionCount
        while fibers.suspensionCount == count, !shouldStop() {
          waitForEvents(
            millisecondsToDeadline.map { min($0, pollMilliseconds ?? $0) } ?? pollMilliseconds)
          servePending()
        }
      }
    }
  }

  private func waitForEvents(_ milliseconds: @autoclosure () -> Int?) {
    server.pollEvents(waitingAtMost: milliseconds) {
      TerminalSignals.waitForWakeup(milliseconds: $0, or: server.descriptor)
    }
  }

  /// Serves requests between time slices, waiting briefly after each because the next often follows
  /// immediately.
  private func serveBetweenSlices() {
    let end = fibers.nowMilliseconds + Self.servingMilliseconds
    var hasEvents = server.pollBriefly(waitingMilliseconds: 0)
    servePending()
    while hasEvents, fibers.nowMilliseconds < end {
      hasEvents = server.pollBriefly(waitingMilliseconds: 1)
      servePending()
    }
    didServeBetweenSlices()
  }
}
