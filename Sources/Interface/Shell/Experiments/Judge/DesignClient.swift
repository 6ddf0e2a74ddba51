import EngineAPI
import EngineHost
import Experiments
import Topologies
import Workbench

/// One client of the application. It runs a call one step at a time, and repeats it after a
/// conflict.
final class DesignClient {
  private static let attemptCountMax = 5

  let call: OperationCall
  private let number: Int
  private unowned let clients: DesignClients
  /// Whether it also stops inside statements.
  private let isStepwise: Bool
  /// The statement in flight.
  private(set) var running: HostedClient?
  private var next: (family: Int, text: String)?
  private var attemptCount = 1
  private(set) var isFinished = false
  /// Whether it has met a conflict, and lets the others go first.
  private(set) var isBackingOff = false
  /// Where it has stopped, such as `inside statement 2`.
  private(set) var position = ""

  init(_ call: OperationCall, number: Int, of clients: DesignClients, isStepwise: Bool) {
    (self.call, self.number, self.clients, self.isStepwise) = (call, number, clients, isStepwise)
  }

  var isReady: Bool { !isFinished && running?.connection.isPaused != false }

  func step() {
    isBackingOff = false
    if let running { return running.connection.resume() }
    guard let (family, text) = next.take() ?? call.nextStatement(of: clients.workbench.families)
    else { return finish() }
    do throws(EngineError) {
      let session = try clients.session(family, client: number)
      try Self.requireOneStatement(text, in: session.session)
      let own = HostedClient(
        session, on: clients.workbench, isStepwise: isStepwise, reading: .deferred)
      own.connection.didExecute = { [unowned clients] in
        clients.messageCount += LoadMeter.messageCount(in: session.host.engine)
      }
      (running, position) = (own, "inside statement \(call.statementNumber)")
      own.client.submit(Array(text.utf8)) { [unowned self] in receive($0, from: family) }
    } catch { fail(error, in: family) }
  }

  /// Stops the client wherever it is, and closes its connections.
  func crash() {
    running.take()?.client.close()
    isFinished = true
    clients.disconnect(number)
  }

  private static func requireOneStatement(_ text: String, in session: any Session)
    throws(EngineError)
  {
    let bytes = Array(text.utf8)
    guard case .statement(let count) = session.extent(of: bytes.span, isAtEnd: true) else { return }
    let rest = Array(bytes.dropFirst(count))
    guard session.extent(of: rest.span, isAtEnd: true) == .blank else {
      throw .usage("a step must be one statement; add the next with \\operation NAME then …")
    }
  }

  private func receive(_ result: RecordedResult, from family: Int) {
    running = nil
    if result.isDeadlock { clients.hasDeadlocked = true }
    do throws(EngineError) {
      if let failure = result.failure { throw failure }
      if let outcome = result.makeOutcome?() {
        try call.receive(outcome, from: clients.workbench.families[family])
      }
    } catch { return fail(error, in: family) }
    position = "after statement \(call.statementNumber)"
    next = call.nextStatement(of: clients.workbench.families)
    if next == nil { finish() }
  }

  private func finish() {
    isFinished = true
    guard clients.sessions(of: number).contains(where: \.isInTransaction) else { return }
    call.failure = "the operation left a transaction open"
    clients.disconnect(number)
  }

  private func fail(_ error: EngineError, in family: Int) {
    clients.disconnect(number)
    let retryable = clients.workbench.families[family].raceSupport.retryableCodes
    guard attemptCount < Self.attemptCountMax, retryable.contains(error.code) else {
      isFinished = true
      return call.failure = "\(error.message) (in statement \(call.statementNumber))"
    }
    call.restart()
    (attemptCount, isBackingOff) = (attemptCount + 1, true)
  }
}
