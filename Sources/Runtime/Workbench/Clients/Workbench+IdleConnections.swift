import EngineAPI
import EngineHost

extension Workbench {
  /// Runs code that may restore a baseline. Idle connections stay open if their protocol can give
  /// them new sessions, so that a connection pool does not notice the restore.
  package func keepingIdleConnections<Value>(_ body: () throws(EngineError) -> Value)
    throws(EngineError) -> Value
  {
    try waitForStatements()
    let idle = clients.filter {
      !$0.isLost && !$0.hasLeft && $0.copyName == nil && !isReplicated($0.familyIndex)
    }
    let resumptions = idle.map { $0.prepareForRestore() }
    let value = try body()
    for (client, resume) in zip(idle, resumptions) where client.isLost {
      guard let resume else { continue }
      for session in client.sessions { client.close(session) }
      client.isLost = false
      resume()
    }
    return value
  }
}

extension ClientSession {
  /// Runs a request that the client did not send and that never waits, without any fault.
  package func runUnlisted(_ submission: Submission) throws(EngineError) -> Outcome {
    var result = StatementResult.failure(.interrupted())
    perform(submission) { result = $0 }
    cancelWait()
    return try result.get()
  }
}
