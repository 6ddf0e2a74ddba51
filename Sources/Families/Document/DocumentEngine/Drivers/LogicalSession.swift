import EngineAPI

/// A driver's logical session. It is identified by its `lsid` and can use any pooled connection.
///
///     connection 1 ─┐
///     connection 2 ─┴─► lsid ─► LogicalSession ─► ClientSession: transaction, cursors
///
/// It ends when the driver ends it, or after 30 idle minutes. A closed connection does not end it,
/// because the driver continues its transaction and cursors, and retries, on a new one.
///
/// **Source:** MongoDB specifications, "Driver Sessions", "Transactions", "Retryable Writes".
final class LogicalSession {
  let id: [UInt8]
  let client: ClientSession
  /// The names of the open connections that have used this session.
  var connections: [String] = [] { didSet { client.isDisconnected = connections.isEmpty } }
  var lastWrite: RetryableWrite?

  /// A write that the driver may resend if the reply was lost. The retry gets the stored reply.
  struct RetryableWrite {
    var number: Int64
    var reply: BSONDocument
  }

  init(id: [UInt8], _ client: ClientSession) { (self.id, self.client) = (id, client) }
}

extension DocumentEngine {
  /// Returns the logical session with this ID, creating it if needed.
  func logicalSession(_ id: [UInt8], over connection: String) -> LogicalSession {
    if let known = logicalSessions[id] {
      if !known.connections.contains(connection) { known.connections.append(connection) }
      return known
    }
    let name = "\(connection) \(Hexadecimal.text(of: Array(id.prefix(4))))"
    let session = LogicalSession(id: id, openClient(named: name))
    session.connections = [connection]
    logicalSessions[id] = session
    return session
  }

  func endLogicalSession(_ id: [UInt8]) {
    guard let session = logicalSessions.removeValue(forKey: id) else { return }
    close(session.client)
  }

  /// Detaches a closed connection, and forgets the sessions that have no state to keep.
  func detachLogicalSessions(from connection: String) {
    for session in logicalSessions.values where session.connections.contains(connection) {
      session.connections.removeAll { $0 == connection }
      let client = session.client
      // The state of a cluster's client is on the servers.
      let hasState =
        isClusterClient || session.lastWrite != nil || client.transaction != nil
        || client.committedNumber != nil || client.snapshot != nil || cursors.count(of: client) > 0
      if client.isDisconnected, !hasState { endLogicalSession(session.id) }
    }
    endIdleLogicalSessions()
  }

  func endIdleLogicalSessions() {
    for session in logicalSessions.values
    where session.client.isDisconnected && isIdle(since: session.client.lastUseMilliseconds) {
      endLogicalSession(session.id)
    }
  }

  /// Whether one of a connection's logical sessions has an open transaction, which cannot be
  /// restored.
  func hasLogicalTransaction(of connection: String) -> Bool {
    logicalSessions.values.contains {
      $0.client.transaction != nil && $0.connections.first == connection
    }
  }
}
