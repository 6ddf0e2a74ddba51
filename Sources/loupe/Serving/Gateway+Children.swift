import EngineAPI
import Workbench

/// Serves while child processes run.
extension Gateway {
  /// Returns early when a child exits.
  /// - Returns: false if the process was signaled to stop.
  func serve(forMilliseconds milliseconds: Int) -> Bool {
    let end = fibers.nowMilliseconds + Int64(milliseconds)
    run(pollMilliseconds: milliseconds) { [fibers] in
      fibers.nowMilliseconds >= end || Signals.childChanged.isSet
    }
    Signals.childChanged.clear()
    return !Signals.shutdown.isSet && !Signals.interrupt.isFinal
  }

  /// An exited program's last requests may be unread, and its transactions end with its
  /// connections.
  func serveUntilDisconnected(except isExempt: @escaping (Client) -> Bool = { _ in false }) {
    let deadline = fibers.nowMilliseconds + 1000
    run(pollMilliseconds: 10) { [self] in
      workbench.hub.clients.allSatisfy { $0.hasLeft || isExempt($0) }
        || fibers.nowMilliseconds > deadline
    }
  }

  /// Runs the commands of `--setup`, in order.
  func runSetup(_ commands: [String]) throws(EngineError) {
    for text in commands {
      let command = try CapturedCommand(shell: text, title: "`\(text)`")
      try command.start(variables: variables)
      while !command.reap() {
        guard serve(forMilliseconds: 1000) else { throw .interrupted() }
      }
      serveUntilDisconnected()
      guard command.status == 0 else {
        let lines = ["--setup failed"] + command.report(lineCount: .max)
        throw EngineError("setup", .device, lines.joined(separator: "\n"))
      }
    }
  }
}
