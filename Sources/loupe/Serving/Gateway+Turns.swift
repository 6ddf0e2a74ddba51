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
  func startTurns() {
    fibers.turns = Turns(workbench, source: fibers)
    fibers.serve = { [unowned self] in serveBetweenSlices() }
  }

  /// Interrupts the paused statements, and runs all suspended fibers to completion.
  func endTurns() {
    fibers.turns?.isEnding = true
    while fibers.hasSuspended { fibers.resumeSuspended() }
  }

  /// How long the loop may sleep if no input arrives; nil for no limit.
  var millisecondsToDeadline: Int? {
    reception.isBusy || fibers.hasSuspended ? 0 : reception.millisecondsToDeadline
  }

  /// Serves pending requests, and gives each paused statement a time slice.
  func serve(waitingAtMost milliseconds: Int = 0) {
    if milliseconds > 0 { look(min(milliseconds, millisecondsToDeadline ?? milliseconds)) }
    let isBetweenSlices = fibers.hasSuspended
    fibers.runRound { [self] in isBetweenSlices ? serveBetweenSlices() : serveArrived() }
  }

  /// Serves until the process is signaled to stop or `isDone` returns true.
  func run(until isDone: @escaping () -> Bool = { false }) {
    ownsMainLoop = true
    func isOver() -> Bool { Signals.farewell.isSet || Signals.interrupt.isFinal || isDone() }
    while !isOver() {
      guard !fibers.hasSuspended else {
        serve()
        continue
      }
      // One fiber serves all short statements, which avoids context switches.
      fibers.start { [self] in
        let count = fibers.suspensionCount
        while fibers.suspensionCount == count, !isOver() {
          look(millisecondsToDeadline)
          serveArrived()
        }
      }
    }
  }

  private func look(_ milliseconds: @autoclosure () -> Int?) {
    server.look { TerminalSignals.rest(milliseconds: milliseconds(), or: server.descriptor) }
  }

  /// Serves requests between time slices, waiting briefly after each because the next often follows
  /// immediately.
  private func serveBetweenSlices() {
    let end = fibers.nowMilliseconds + Self.servingMilliseconds
    var hasEvents = server.glance(waitingMilliseconds: 0)
    serveArrived()
    while hasEvents, fibers.nowMilliseconds < end {
      hasEvents = server.glance(waitingMilliseconds: 1)
      serveArrived()
    }
  }
}
