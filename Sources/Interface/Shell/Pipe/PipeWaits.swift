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
    let open = workbench.engines.openHosts.flatMap(\.hostedSessions)
    waits.removeAll { entry in !open.contains { $0 === entry.hostedSession } }
  }
}

/// The statements of a request's text that have not run yet.
struct PipeStatements {
  private static let backslash = UInt8(ascii: "\\")
  private static let commandError = EngineError.usage(
    "a backslash command cannot be sent to a database",
    hint: "Send it in its own request, with \"family\": \"workbench\".")

  let text: [UInt8]
  let parameters: Parameters
  private(set) var start = 0
  /// The byte offset of the most recently run statement.
  private(set) var lastStart = 0

  /// The range of the next statement, nil after the last.
  /// - Throws: for text that would otherwise be skipped.
  mutating func next(in hostedSession: HostedSession) throws(EngineError) -> Range<Int>? {
    guard start < text.count else { return nil }
    let text = text
    let rest = text.span.extracting(start..<text.count)
    let count: Int
    switch hostedSession.session.extent(of: rest, isAtEnd: true) {
    case .statement(let byteCount), .statementUnlessContinued(let byteCount): count = byteCount
    case .blank:
      try expectOnlyComments(hostedSession.session)
      return nil
    // No more input will follow, so pass the rest on and let the session report the error.
    case .incomplete: count = text.count - start
    }
    if hostedSession.session.isInterrupted(rest, after: count) { throw Self.commandError }
    lastStart = start
    start += count
    return lastStart..<start
  }

  /// A family also reports text as blank if a backslash command or an unclosed comment hides it.
  private func expectOnlyComments(_ session: any Session) throws(EngineError) {
    guard !text[start...].allSatisfy(Whitespace.contains) else { return }
    // A letter is blank only inside a comment.
    let letter = UInt8(ascii: "x")
    let replaced = text[start...].map { $0 == Self.backslash ? letter : $0 }
    guard session.extent(of: replaced.span, isAtEnd: true) == .blank else {
      throw Self.commandError
    }
    let extended = replaced + [0x0A, letter]
    guard session.extent(of: extended.span, isAtEnd: true) != .blank else {
      throw .usage("a comment is not closed")
    }
  }
}
