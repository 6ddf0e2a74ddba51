import EngineAPI

/// A client's session on one ``GraphReplica``. It prepares commits instead of logging them.
package final class ReplicaSession {
  /// The outcome of one attempt to run a statement.
  package enum Step {
    /// The result can be sent once the commit, if there is one, has been replicated. A failed
    /// statement has a commit if some of its batches succeeded.
    case finished(Result<Outcome, EngineError>, GraphCommit?)
    /// The statement must be retried after the named session's transaction ends.
    case needsWriteLock(heldBy: String)
    /// The statement must be retried with the status of all servers.
    case needsServers
  }

  package let replica: GraphReplica
  private let graphSession: GraphSession

  /// - Parameter previous: a session on another replica, whose settings carry over.
  package init(name: String, on replica: GraphReplica, replacing previous: ReplicaSession? = nil) {
    self.replica = replica
    graphSession = GraphSession(name: name, replica.database)
    guard let old = previous?.graphSession else { return }
    graphSession.parameters = old.parameters
    graphSession.usesSystemDatabase = old.usesSystemDatabase
    (graphSession.isInReadMode, graphSession.bookmark) = (old.isInReadMode, old.bookmark)
  }

  package var session: any Session { graphSession }
  /// Counts the changes of projected graphs, which stay on this server.
  package var projectionChangeCount: Int { replica.database.projections.changeCount }
  package var isInReadMode: Bool { graphSession.isInReadMode }

  /// Includes an aborted transaction whose error the client has not seen yet.
  package var isInTransaction: Bool {
    graphSession.transaction != nil
      || replica.abortedSessions.contains(ObjectIdentifier(graphSession))
  }

  /// The transaction ID of the session's bookmark.
  package var transactionID: Int {
    get { graphSession.bookmark.transactionID }
    set { graphSession.bookmark.transactionID = newValue }
  }

  /// Whether a statement is a shell command that needs no server, such as `:param`.
  package static func isClientCommand(_ text: [UInt8]) -> Bool {
    switch ShellCommand(text) {
    case .parameters, .clearParameters, .setParameter, .use, .accessMode, .bookmark, .help: true
    case .begin, .commit, .rollBack, .schema, .play, .export, .restoreProjection, nil: false
    }
  }

  /// Whether a statement begins or ends a transaction.
  package static func isTransactionCommand(_ text: [UInt8]) -> Bool {
    switch ShellCommand(text) ?? GraphSession.transactionCommand(text) {
    case .begin?, .commit?, .rollBack?: true
    default: false
    }
  }

  /// Whether a statement is `:rollback` or `ROLLBACK`.
  package static func isRollback(_ text: [UInt8]) -> Bool {
    if case .rollBack? = ShellCommand(text) ?? GraphSession.transactionCommand(text) {
      true
    } else {
      false
    }
  }

  /// - Returns: whether the transaction was aborted since the last call.
  package func takeAbort() -> Bool {
    let id = ObjectIdentifier(graphSession)
    defer { replica.abortedSessions.removeAll { $0 == id } }
    return replica.abortedSessions.contains(id)
  }

  /// Runs one statement.
  /// - Parameter writeRefusal: the error for a write; nil on the leader.
  package func run(
    writeRefusal: EngineError?, servers: [ServerStatus]?,
    _ statement: (any Session) throws(EngineError) -> Outcome
  ) -> Step {
    (replica.state.writeRefusal, replica.state.servers) = (writeRefusal, servers)
    let result = Result { () throws(EngineError) in try statement(graphSession) }
    let commit = replica.state.takeCommit(after: replica.transactionID)
    guard case .success(.blocked(let writer)) = result else { return .finished(result, commit) }
    return writer.map { .needsWriteLock(heldBy: $0) } ?? .needsServers
  }

  /// Rolls back the open transaction, if there is one.
  package func close() {
    graphSession.close()
    _ = takeAbort()
  }
}
