import Core

/// A client's side of a protocol, for one session: the counterpart of a ``ProtocolHandler``.
///
/// It sends no request twice, as the first may have had its effect. When its connection is over it
/// throws `connection`, and its session makes another driver.
protocol ProtocolClient: RemoteServer {
  /// Connects and logs in.
  init(_ dialer: Dialer) throws(EngineError)
  /// That of the next request.
  var wire: Wire { get }
  /// What the server says it is: `PostgreSQL 15.4`.
  var product: String { get }
  /// What the prompt shows of the connection's state.
  var promptMark: String { get }
  /// A new connection would go on as if this had been rolled back.
  var isInTransaction: Bool { get }
  /// What would be lost with the connection.
  var sessionState: SessionState { get }
  /// A request's answer is still to come.
  var isWaiting: Bool { get }
  /// The server may send something unasked.
  var isListening: Bool { get }
  /// Reads what the server has sent since the last answer.
  /// - Parameter milliseconds: how long it may wait for the end of a wait.
  func takeEvents(withinMilliseconds milliseconds: Int) throws(EngineError) -> [DriverEvent]
  /// Gives up a wait.
  /// - Returns: whether the connection can be used still.
  func cancelWait() -> Bool
  /// The server's data as the lines of a script; nil where the system has no such form.
  func dump() throws(EngineError) -> RowBatch?
  /// Says good-bye, where the protocol has a word for it.
  func close()
}

/// What a server has sent while nothing was asked.
enum DriverEvent {
  case pushed(Push)
  case finished(Result<Outcome, EngineError>)
}

extension ProtocolClient {
  /// So many are taken at once: a server that never pauses must not keep the prompt away.
  static var eventCountMax: Int { 1000 }

  var promptMark: String { isInTransaction ? "(TX)" : "" }

  var isInTransaction: Bool { false }

  var sessionState: SessionState { SessionState(hasTransaction: isInTransaction) }

  var isWaiting: Bool { false }

  var isListening: Bool { false }

  /// A server that only answers says nothing in between, but for ending the connection.
  func takeEvents(withinMilliseconds milliseconds: Int) throws(EngineError) -> [DriverEvent] {
    if try wire.hasInput() { throw .unreadableAnswer("it was not asked for") }
    return []
  }

  func cancelWait() -> Bool { false }

  func dump() throws(EngineError) -> RowBatch? { nil }

  func close() {}
}

extension [UInt8] {
  /// The bytes as text, whatever they are.
  var text: String { String(decoding: self, as: UTF8.self) }
}
