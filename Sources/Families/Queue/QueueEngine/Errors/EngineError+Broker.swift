import EngineAPI

/// Errors that several parts of the broker report.
extension EngineError {
  static func unsupportedByStream(_ operation: String, _ queue: Queue) -> EngineError {
    .amqp(
      .notImplemented, "\(operation) not supported by stream queues \(queue.description)",
      hint: "Read a stream with `consume NAME prefetch=10 x-stream-offset=first`, and ack each "
        + "message. Only retention deletes messages.")
  }

  static func locked(_ queue: Queue) -> EngineError {
    .amqp(
      .resourceLocked,
      "cannot obtain exclusive access to locked \(queue.description). It could be originally "
        + "declared on another connection or the exclusive property value does not match that of "
        + "the original declaration.")
  }

  static var connectionLost: EngineError {
    // Avoid the category `device`, which would restart the broker.
    var error = EngineError(
      String(ReplyCode.connectionForced.rawValue), .reference,
      "CONNECTION_FORCED - the broker no longer has this connection")
    error.scope = .connection
    return error
  }

  static var loginRefused: EngineError { LoginCheck.refusal(mechanism: "PLAIN") }

  static func reservedName(_ kind: String, _ name: String) -> EngineError {
    .amqp(.accessRefused, "\(kind) name '\(name)' contains reserved prefix 'amq.*'")
  }
}
