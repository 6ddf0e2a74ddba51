import EngineAPI
import EngineHost
import Topologies
import Workbench

/// One client of the application. It runs a call on a fiber, and stops before each step.
final class DesignClient: SteppingClient {
  private static let attemptCountMax = 5

  let call: OperationCall
  private let number: Int
  private unowned let clients: DesignClients
  /// Whether it also stops inside statements.
  private let isStepwise: Bool
  private let fiber: Fiber
  /// The session of the running statement.
  private(set) var session: HostedSession?
  /// Set while that statement is blocked.
  private var isPausedInside: (() -> Bool)?
  private var result: Result<Outcome, EngineError>?
  private(set) var isFinished = false
  /// Whether it has met a conflict, and lets the others go first.
  private(set) var isBackingOff = false
  /// Where it has stopped, such as `inside statement 2`.
  private(set) var position = ""

  init(_ call: OperationCall, number: Int, of clients: DesignClients, isStepwise: Bool) {
    (self.call, self.number, self.clients, self.isStepwise) = (call, number, clients, isStepwise)
    fiber = clients.fibers.makeFiber()
  }

  var isReady: Bool { !isFinished && isPausedInside?() != false }

  func step() {
    isBackingOff = false
    if fiber.isSuspended { fiber.resume() } else { fiber.start { [self] in perform() } }
  }

  /// Ends the wait of a blocked statement.
  func receive(_ result: Result<Outcome, EngineError>) {
    guard isPausedInside != nil else { return }
    self.result = result
    fiber.resume()
  }

  /// Stops the client wherever it is, and closes its connections.
  func crash() {
    fiber.unwind()
    isFinished = true
    clients.disconnect(number)
  }

  private func perform() {
    defer { isFinished = true }
    for attempt in 1...Self.attemptCountMax {
      do throws(EngineError) {
        if attempt > 1 { try pause() }
        return try runStatements()
      } catch {
        let retryable = session?.host.family.raceSupport.retryableCodes ?? []
        clients.disconnect(number)
        guard attempt < Self.attemptCountMax, retryable.contains(error.code) else {
          return call.failure = "\(error.message) (in statement \(call.statementNumber))"
        }
        call.restart()
        isBackingOff = true
      }
    }
  }

  private func runStatements() throws(EngineError) {
    var hasSent = false
    while let next = call.nextStatement() {
      if exchange(&hasSent, with: true) { try pause() }
      let hosted = try clients.session(next.family, client: number)
      let bytes = Array(next.text.utf8)
      if case .statement(let count) = hosted.session.extent(of: bytes.span, isAtEnd: true) {
        let rest = Array(bytes.dropFirst(count))
        guard hosted.session.extent(of: rest.span, isAtEnd: true) == .blank else {
          throw .usage("a step must be one statement; add the next with \\operation NAME then …")
        }
      }
      (session, position) = (hosted, "inside statement \(call.statementNumber)")
      let support = isStepwise ? hosted.host.family.raceSupport : RaceSupport()
      try call.receive(try support.runStepwise(next.text, in: hosted.session, as: self))
      position = "after statement \(call.statementNumber)"
    }
    guard clients.sessions(of: number).contains(where: \.hasOpenTransaction) else { return }
    call.failure = "the operation left a transaction open"
    clients.disconnect(number)
  }

  func pause() throws(EngineError) { try fiber.suspend() }

  func submit(_ text: String, isPaused: @escaping () -> Bool, resume: () -> Void)
    throws(EngineError) -> Outcome
  {
    guard let session, fiber.unwindingError == nil else { throw .abandoned }
    let outcome = try clients.execute(text, in: session)
    clients.messageCount += LoadMeter.messageCount(in: session.host.engine)
    guard case .blocked = outcome else { return outcome }
    isPausedInside = isPaused
    defer { isPausedInside = nil }
    while true {
      try fiber.suspend()
      if let result = result.take() { return try result.get() }
      resume()
      try session.host.advance()
    }
  }
}
