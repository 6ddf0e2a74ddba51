import EngineAPI
import EngineHost
import Experiments
import Topologies
import Workbench

/// Sends a client's statements down the path of typed ones.
///
/// A stepwise statement runs on a fiber, where the family's stepper splits it into parts. The fiber
/// is suspended at each pause, and while a part is blocked. On a topology that merges writes, it
/// also pauses after it has sent a part.
final class HostedConnection: ExperimentConnection, SteppingClient {
  let session: HostedSession
  /// Called after each statement or part that has reached the engine.
  var didExecute: (() -> Void)?
  private let workbench: Workbench
  private let files: (any FileStore)?
  private let fiber: Fiber?
  private weak var client: ExperimentClient?
  /// Set while a part is blocked: whether it only waits for the client's next turn.
  private var isPartPaused: (() -> Bool)?
  private var partResult: Result<Outcome, EngineError>?
  private var hasWritten = false
  /// Whether a part has run the network since the last pause.
  private var hasRunNetwork = false
  private var finalResult: Result<Outcome, EngineError>?

  init(
    _ session: HostedSession, on workbench: Workbench, files: (any FileStore)?, isStepwise: Bool
  ) {
    self.session = session
    self.workbench = workbench
    self.files = files
    let canStep = isStepwise && session.host.family.raceSupport.canStep(on: session.host.engine)
    fiber = canStep ? FiberGroup(callDepthMax: workbench.callDepthMax).makeFiber() : nil
  }

  /// A cluster's replicas write too.
  var status: ConnectionStatus {
    ConnectionStatus(
      session.isOpen ? session.session.transactionStatus : TransactionStatus(),
      hasWritten: session.host.engine is ClusterEngine ? nil : hasWritten,
      hasReconnected: session.isOpen && session.session.hasReconnected)
  }

  func send(_ statement: [UInt8], for client: ExperimentClient) {
    self.client = client
    hasWritten = false
    hasRunNetwork = false
    // A stepper does not attach files.
    guard let fiber, session.session.importExport?.filesRead(by: statement.span).isEmpty != false
    else {
      return work { finalResult = Result { () throws(EngineError) in try execute(statement) } }
    }
    let (support, text) = (
      session.host.family.raceSupport, String(decoding: statement, as: UTF8.self)
    )
    work {
      fiber.start { [self] in
        finalResult = Result { () throws(EngineError) in
          try support.runStepwise(text, in: session.session, as: self)
        }
      }
    }
  }

  /// Whether the statement has stopped inside, and can continue at any time.
  var isPaused: Bool { fiber?.isSuspended == true && isPartPaused?() != false }

  /// Runs a paused statement up to its next pause, wait or result.
  func resume() { work { fiber?.resume() } }

  /// Ends the wait of the statement or its part.
  func deliver(_ result: Result<Outcome, EngineError>) {
    guard fiber?.isSuspended == true else { return work { finalResult = result } }
    guard isPartPaused != nil else { return }
    partResult = result
    resume()
  }

  func close() {
    fiber?.unwind()
    if session.isOpen { workbench.engines.closeHostedSession(session) }
  }

  /// Passes a result on outside the fiber, because the client may close the connection.
  private func work(_ body: () -> Void) {
    let digest = workbench.budget.writeDigest
    body()
    if workbench.budget.writeDigest != digest { hasWritten = true }
    guard let result = finalResult.take() else { return }
    // A server's writes are known only from the command tag.
    if workbench.servers.isAtServer(session), case .success(.tag(let tag, _)) = result {
      hasWritten = tag.wholeMatch(of: /(INSERT 0|UPDATE|DELETE|MERGE) [1-9]\d*/) != nil
    }
    client?.receive(result)
  }

  private func execute(_ statement: [UInt8]) throws(EngineError) -> Outcome {
    let outcome =
      if let files {
        try StatementFiles(files, workbench).execute(statement.span, in: session)
      } else {
        try workbench.execute(statement.span, in: session)
      }
    didExecute?()
    return outcome
  }

  // MARK: - SteppingClient

  func pause() throws(EngineError) {
    hasRunNetwork = false
    try fiber?.suspend()
  }

  func submit(_ text: String, isPaused: @escaping () -> Bool, resume: () -> Void)
    throws(EngineError) -> Outcome
  {
    guard let fiber, fiber.unwindingError == nil else { throw .abandoned }
    let (bytes, engine) = (Array(text.utf8), session.host.engine)
    // The previous part has delivered the other clients' messages, so they need another turn.
    if hasRunNetwork { try pause() }
    if let sent = OverlappedStatement(sending: bytes, in: session.session, of: engine) {
      if !sent.isLocal { try pause() }
      hasRunNetwork = !sent.isLocal
      return try sent.finish()
    }
    let outcome = try execute(bytes)
    guard case .blocked = outcome else { return outcome }
    isPartPaused = isPaused
    defer { isPartPaused = nil }
    while true {
      try fiber.suspend()
      if let result = partResult.take() { return try result.get() }
      resume()
      try session.host.advance()
    }
  }
}
