import EngineAPI

/// The client side of a wire protocol, for one session. Its counterpart is ``ProtocolHandler``.
///
/// A client retries a request only if that cannot apply a write twice. When the connection is
/// lost it throws `connection`, and the session creates a new client.
package protocol ProtocolClient: RemoteServer {
  /// Connects and logs in.
  init(_ dialer: Dialer) throws(EngineError)
  /// The connection that the next request will use.
  var wire: Wire { get }
  /// The product and version that the server reports: `PostgreSQL 15.4`.
  var product: String { get }
  /// The prompt's marker for the connection state.
  var promptMark: String { get }
  /// Whether a transaction is open. A reconnect would roll it back.
  var isInTransaction: Bool { get }
  /// Whether the server accepts nothing but the end of that transaction.
  var hasFailedTransaction: Bool { get }
  /// The state that would be lost with the connection.
  var sessionState: SessionState { get }
  /// Whether a response is outstanding.
  var isWaiting: Bool { get }
  /// Whether the server may push unsolicited messages.
  var isListening: Bool { get }
  /// The ID of the server process that has run the last statement, if the protocol has one.
  var serverProcess: Int? { get }
  /// The nodes that accept writes.
  var primaries: [ServerAddress.ServerEndpoint] { get }
  /// For how long a request that can wait for a lock has been unanswered; 0 if there is none.
  var lockWaitMilliseconds: Int64 { get }
  /// What views need to know about this connection.
  var inspected: ServerInspection.Session { get }
  /// Receives the other sessions of this shell, whose locks a statement may wait for.
  func note(siblings: [SiblingSession])
  /// The result columns of a statement, which is not run.
  func columns(of statement: [UInt8]) throws(EngineError) -> [Column]
  /// Reads the messages that the server has sent since the last response.
  /// - Parameter milliseconds: how long to wait for a blocked statement to finish.
  func takeEvents(withinMilliseconds milliseconds: Int) throws(EngineError) -> [DriverEvent]
  /// Cancels the blocked statement.
  /// - Returns: whether the connection is still usable.
  func cancelWait() -> Bool
  /// Dumps the server's data as the lines of a script; nil if the system has no such format.
  func dump() throws(EngineError) -> RowBatch?
  /// Sends the protocol's termination message, if it has one.
  func close()
}

/// Another session of the same shell on the same server.
package struct SiblingSession {
  package let name: String
  package let process: Int?
  /// Whether it has a transaction or a running statement. Otherwise, a pooler may have given its
  /// process to another client.
  package let isActive: Bool
}

/// An unsolicited message from the server.
package enum DriverEvent {
  case pushed(Push)
  case finished(Result<Outcome, EngineError>)
}

extension ProtocolClient {
  /// The maximum number of events read at once, so that a server that never stops sending cannot
  /// block the prompt.
  package static var eventCountMax: Int { 1000 }

  package var promptMark: String { isInTransaction ? "(TX)" : "" }

  package var isInTransaction: Bool { false }

  package var hasFailedTransaction: Bool { false }

  package var sessionState: SessionState { SessionState(hasTransaction: isInTransaction) }

  package var isWaiting: Bool { false }

  package var isListening: Bool { false }

  package var serverProcess: Int? { nil }

  package var primaries: [ServerAddress.ServerEndpoint] { [wire.endpoint] }

  package var lockWaitMilliseconds: Int64 { 0 }

  package var inspected: ServerInspection.Session { .init() }

  package func note(siblings: [SiblingSession]) {}

  package func columns(of statement: [UInt8]) throws(EngineError) -> [Column] {
    throw .builtInOnly("describing a statement")
  }

  /// A request-response server sends nothing between requests, except to close the connection.
  package func takeEvents(withinMilliseconds milliseconds: Int) throws(EngineError) -> [DriverEvent]
  {
    if try wire.hasInput() { throw .malformedResponse("it does not match any request") }
    return []
  }

  package func cancelWait() -> Bool { false }

  package func dump() throws(EngineError) -> RowBatch? { nil }

  package func close() {}
}

extension [UInt8] {
  /// The bytes decoded as UTF-8, with invalid sequences replaced.
  package var text: String { String(decoding: self, as: UTF8.self) }
}
