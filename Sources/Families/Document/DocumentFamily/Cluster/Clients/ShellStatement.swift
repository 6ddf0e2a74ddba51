import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// A statement in the shell, whose commands can each wait for other nodes through a ``Waiter``.
///
/// The shell is synchronous. A statement that is one call with literal arguments is abandoned when
/// its command must wait, and runs again with the recorded reply, so it can block like any other
/// family's statement. A longer script cannot be repeated, and runs the network while it waits.
final class ShellStatement {
  let pending: PendingStatement
  let connection: DocumentConnection
  /// Whether the statement is a driver's request to a router.
  let isFromDriver: Bool
  private let waiter: Waiter
  private var hasTimedOut = false

  private var host: ShellHost { connection.host }
  private var cluster: Cluster { host.model.cluster }

  init(_ pending: PendingStatement, of connection: DocumentConnection) {
    let (text, host) = (pending.statement.text, connection.host)
    (self.pending, self.connection, isFromDriver) = (pending, connection, text == nil)
    let isRepeatable = text.map { host.clients.isRepeatable($0, in: connection.local) } ?? true
    waiter = Waiter(host.model.cluster, isBlocking: !isRepeatable)
  }

  /// Whether the client no longer waits for the result.
  var isAbandoned: Bool { pending.isFinished || hasTimedOut }

  /// Every attempt sees the same time and generates the same ObjectIds.
  func run() {
    let (identifiers, start) = (host.clients.identifiers, host.clock.nowMilliseconds)
    var isRepeated = false
    waiter.run { [self] (_) throws(EngineError) -> Outcome? in
      guard !pending.isFinished else { return nil }
      let (outer, later) = (
        (host.statement, host.clock.frozenMilliseconds), host.clients.identifiers
      )
      (host.statement, host.clock.frozenMilliseconds) = (self, start)
      host.clients.identifiers = identifiers
      var result: Result<Outcome, EngineError>?
      cluster.execute(pending, in: connection.local, of: host.clients.engine) { result = $0 }
      (host.statement, host.clock.frozenMilliseconds) = outer
      if isRepeated { host.clients.identifiers = later }
      isRepeated = true
      return try result?.get()
    } done: { [self] result in
      do throws(EngineError) { if let outcome = try result.get() { pending.finish(outcome) } } catch
      {
        connection.explanation = nil
        pending.fail(error)
      }
    }
  }

  func intercept(_ command: InterceptedCommand) throws(EngineError) -> BSONDocument {
    waiter.isAbandoned = { [pending] in pending.isFinished }
    waiter.limit.duration = pending.timeout
    waiter.limit.error = { [unowned self, name = command.name] in
      hasTimedOut = true
      return EngineError(
        "timeout", .interrupted,
        "the script stopped because '\(name)' was still waiting for other nodes",
        hint: "A write may have been applied. Limit the wait with wtimeout or maxTimeMS.")
    }
    let wasDeferred = cluster.budget.interrupt.setDeferred(true)
    defer {
      cluster.budget.interrupt.setDeferred(wasDeferred)
      host.statement = self
    }
    return try waiter.wait { done in
      host.dispatch(command, of: self, done: done)
      host.statement = nil
    }
  }
}
