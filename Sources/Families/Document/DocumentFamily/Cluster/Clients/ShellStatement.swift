import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// A statement in the shell, whose commands can each wait for other nodes through a ``Waiter``.
final class ShellStatement {
  let pending: PendingStatement
  let connection: DocumentConnection
  /// Whether the statement is a driver's request to a router.
  let isFromDriver: Bool
  private let waiter: Waiter

  private var host: ShellHost { connection.host }
  private var cluster: Cluster { host.model.cluster }

  init(_ pending: PendingStatement, of connection: DocumentConnection) {
    (self.pending, self.connection) = (pending, connection)
    isFromDriver = pending.statement.text == nil
    waiter = Waiter(connection.host.model.cluster)
  }

  /// Whether the client no longer waits for the result.
  var isAbandoned: Bool { pending.isFinished }

  func run() {
    waiter.run(for: pending) { [self] () throws(EngineError) -> Outcome in
      host.statement = self
      defer { host.statement = nil }
      var result = Result<Outcome, EngineError>.failure(.abandoned)
      cluster.execute(pending, in: connection.local, of: host.clients.engine) { result = $0 }
      return try result.get()
    } done: { [self] result in
      if case .failure = result { connection.explanation = nil }
      pending.finish(result)
      if host.statement == nil { host.resumeWaiters() }
    }
  }

  func intercept(_ command: InterceptedCommand) throws(EngineError) -> BSONDocument {
    host.statement = nil
    defer {
      host.statement = self
      pending.progressCount += 1
    }
    return try waiter.wait { host.dispatch(command, of: self, done: $0) }
  }
}
