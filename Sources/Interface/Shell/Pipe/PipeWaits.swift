import EngineAPI
import EngineHost
import Workbench

/// The requests that have a blocked statement, with their sessions, oldest first.
struct PipeWaits {
  struct Wait {
    var id: [UInt8]
    /// The serialized outcomes of the statements before the blocked one.
    var outcomes: [UInt8] = []
    /// The statements to run when the wait ends.
    var rest: PipeStatements?
  }

  private var waits: [(hostedSession: HostedSession, wait: Wait)] = []

  mutating func add(_ wait: Wait, of hostedSession: HostedSession) {
    waits.append((hostedSession, wait))
  }

  mutating func removeFirst(of hostedSession: HostedSession) -> Wait? {
    guard let index = waits.firstIndex(where: { $0.hostedSession === hostedSession }) else {
      return nil
    }
    return waits.remove(at: index).wait
  }

  /// Discards the waits of closed sessions (after `\reset`), which will never complete.
  mutating func removeClosed(_ workbench: Workbench) {
    guard !waits.isEmpty else { return }
    let open = workbench.openHosts.flatMap(\.hostedSessions)
    waits.removeAll { entry in !open.contains { $0 === entry.hostedSession } }
  }
}

/// The statements of a request's text that have not run yet.
struct PipeStatements {
  let text: [UInt8]
  let parameters: Parameters
  private(set) var start = 0
  /// The byte offset of the most recently run statement.
  private(set) var lastStart = 0

  /// The range of the next statement, nil after the last.
  mutating func next(in hostedSession: HostedSession) -> Range<Int>? {
    guard start < text.count else { return nil }
    let text = text
    let rest = text.span.extracting(start..<text.count)
    let count: Int
    switch hostedSession.session.extent(of: rest, isAtEnd: true) {
    case .statement(let byteCount), .statementUnlessContinued(let byteCount): count = byteCount
    case .blank: return nil
    // No more input will follow, so pass the rest on and let the session report the error.
    case .incomplete: count = text.count - start
    }
    lastStart = start
    start += count
    return lastStart..<start
  }
}
