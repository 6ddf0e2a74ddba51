import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// A statement in the shell, whose commands can each wait for other nodes.
///
/// The shell is synchronous. A statement that is one call with literal arguments is abandoned when
/// its command must wait, and runs again with the recorded reply, so it can block like any other
/// family's statement. A longer script cannot be repeated, and runs the network while it waits.
final class ShellStatement {
  /// No script can catch an error of this category.
  static let suspension = EngineError("suspended", .interrupted, "the command waits for a node")

  let pending: PendingStatement
  let connection: DocumentConnection
  /// Whether the statement is a driver's request to a router.
  let isFromDriver: Bool
  private let isRepeatable: Bool
  private let identifiers: IdentifierSource
  private let startMilliseconds: Int64
  private var replies: [Result<BSONDocument, EngineError>] = []
  private var position = 0
  private var isSuspended = false
  private var hasTimedOut = false

  private var host: ShellHost { connection.host }
  private var cluster: Cluster { host.model.cluster }

  init(_ pending: PendingStatement, of connection: DocumentConnection) {
    let (text, host) = (pending.statement.text, connection.host)
    (self.pending, self.connection, isFromDriver) = (pending, connection, text == nil)
    isRepeatable = text.map { host.clients.isRepeatable($0, in: connection.local) } ?? true
    (identifiers, startMilliseconds) = (host.clients.identifiers, host.clock.nowMilliseconds)
  }

  /// Whether the client no longer waits for the result.
  var isAbandoned: Bool { pending.isFinished || hasTimedOut }

  func run() {
    guard !pending.isFinished else { return }
    let outer = (host.statement, host.clock.frozenMilliseconds)
    let laterIdentifiers = isSuspended ? host.clients.identifiers : nil
    if isSuspended { host.clients.identifiers = identifiers }
    (host.statement, host.clock.frozenMilliseconds) = (self, startMilliseconds)
    (position, isSuspended) = (0, false)
    var result: Result<Outcome, EngineError>?
    cluster.execute(pending, in: connection.local, of: host.clients.engine) { result = $0 }
    (host.statement, host.clock.frozenMilliseconds) = outer
    if let laterIdentifiers { host.clients.identifiers = laterIdentifiers }
    guard !isSuspended, let result else { return }
    if case .failure = result { connection.explanation = nil }
    pending.finish(result)
  }

  func intercept(_ command: InterceptedCommand) throws(EngineError) -> BSONDocument {
    guard !isSuspended else { throw Self.suspension }
    if position < replies.count {
      position += 1
      return try replies[position - 1].get()
    }
    var (result, resumes): (Result<BSONDocument, EngineError>?, Bool) = (nil, false)
    let wasDeferred = cluster.budget.interrupt.setDeferred(true)
    host.dispatch(command, of: self) { [self] reply in
      result = reply
      if isRepeatable { replies.append(reply) }
      if resumes { run() }
    }
    cluster.budget.interrupt.setDeferred(wasDeferred)
    if result == nil, isRepeatable {
      (isSuspended, resumes) = (true, true)
      throw Self.suspension
    }
    if result == nil {
      host.statement = nil
      cluster.wait(atMost: pending.timeout) { result != nil || pending.isFinished }
      host.statement = self
    }
    position = replies.count
    guard let result else {
      hasTimedOut = true
      throw EngineError(
        "timeout", .interrupted,
        "the script stopped because '\(command.name)' was still waiting for other nodes",
        hint: "A write may have been applied. Limit the wait with wtimeout or maxTimeMS.")
    }
    return try result.get()
  }
}
