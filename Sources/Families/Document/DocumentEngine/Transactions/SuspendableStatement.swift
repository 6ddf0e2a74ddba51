import EngineAPI

/// A script or a driver's request that runs on a fiber, so that its commands can wait for the
/// transactions of other sessions.
final class SuspendableStatement {
  let session: DocumentSession
  let fiber: Fiber
  /// Nil until the statement has ended.
  private(set) var result: Result<Outcome, EngineError>?
  /// Whether `maxTimeMS` has ended a wait.
  private(set) var hasTimedOut = false

  private var engine: DocumentEngine { session.engine }

  /// - Returns: nil if there is no transaction to wait for.
  init?(in session: DocumentSession) {
    let engine = session.engine
    guard engine.clients.contains(where: { $0.transaction != nil }) else { return nil }
    (self.session, fiber) = (session, engine.environment.fibers.makeFiber(ownedBy: engine))
  }

  /// Runs the statement until it ends or waits.
  func start(_ work: @escaping () throws(EngineError) -> Outcome) throws(EngineError) -> Outcome {
    fiber.start { [self] in result = Result(catching: work) }
    return try result?.get() ?? engine.blockedOutcome
  }

  /// Runs a command, and waits for each transaction that it conflicts with.
  func retryingConflicts(of command: BSONDocument, _ run: () throws(EngineError) -> BSONDocument)
    throws(EngineError) -> BSONDocument
  {
    let (time, request) = (engine.environment.time, session.runningRequest)
    let start = time.nowMilliseconds - time.queuedMilliseconds
    while true {
      let changeCount = engine.changeCounter
      engine.blockingTransaction = nil
      do throws(EngineError) { return try run() } catch {
        guard let holder = engine.blockingTransaction,
          error.category != .interrupted, error.category != .device,
          request != nil || engine.changeCounter == changeCount,
          !session.shell.sessions.contains(where: { $0.client.transaction === holder })
        else { throw error }
        let limit = min(command["maxTimeMS"]?.integer ?? 0, Int(Int32.max))
        try wait(
          TransactionWait(
            statement: self, holder: holder, startMilliseconds: start, request: request,
            deadlineMilliseconds: limit > 0 ? start + Int64(limit) : nil))
      }
    }
  }

  private func wait(_ wait: TransactionWait) throws(EngineError) {
    engine.waits.append(wait)
    engine.elapsedMilliseconds = 0
    let running = (session.running.take(), session.runningRequest.take())
    let restoreShell = session.shell.setAside()
    defer {
      (session.running, session.runningRequest) = running
      restoreShell()
    }
    do throws(EngineError) { try fiber.suspend() } catch {
      engine.waits.removeAll { $0.statement === self }
      hasTimedOut = error.code == ErrorCode.maxTimeMSExpired.name
      throw error
    }
  }
}
