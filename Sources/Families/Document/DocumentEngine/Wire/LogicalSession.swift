import EngineAPI

/// A session of a driver, which names it by an id and uses it over whichever connection is free.
///
///     connection 1 ─┐
///     connection 2 ─┴─► lsid ─► LogicalSession ─► ClientSession: transaction, cursors
///
/// It ends when the driver says so, or when the last connection that has used it is gone: then its
/// transaction is rolled back at once, and its cursors wait a while for another connection.
///
/// **Source:** MongoDB specifications, "Driver Sessions", "Transactions", "Retryable Writes".
final class LogicalSession {
  /// As long as MongoDB keeps a cursor that nobody asks.
  static let idleMillisecondsMax: Int64 = 600_000

  let id: [UInt8]
  let client: ClientSession
  /// The names of the connections that have used it and are still there.
  var connections: [String] = []
  /// When the last of them went.
  var leftMilliseconds: Int64 = 0
  var lastWrite: RetryableWrite?

  /// A write that its driver may send again if the answer was lost: it gets the same answer then.
  struct RetryableWrite {
    var number: Int64
    var reply: BSONDocument
  }

  init(id: [UInt8], _ client: ClientSession) { (self.id, self.client) = (id, client) }
}

extension DocumentEngine {
  /// The session of an id, begun if need be.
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

  /// A connection is gone, and with it the sessions that nobody else uses.
  func endLogicalSessions(of connection: String) {
    let now = environment.time.nowMilliseconds
    for session in logicalSessions.values {
      if session.connections.contains(connection) {
        session.connections.removeAll { $0 == connection }
        session.leftMilliseconds = now
        if session.connections.isEmpty { session.client.abortTransaction() }
      }
      let isLeft = session.connections.isEmpty
      let isIdle = now - session.leftMilliseconds >= LogicalSession.idleMillisecondsMax
      if isLeft, isIdle || cursors.count(of: session.client) == 0 { endLogicalSession(session.id) }
    }
  }

  /// Whether one of a connection's sessions has a transaction open, which no text brings back.
  func hasLogicalTransaction(of connection: String) -> Bool {
    logicalSessions.values.contains {
      $0.client.transaction != nil && $0.connections.first == connection
    }
  }
}
