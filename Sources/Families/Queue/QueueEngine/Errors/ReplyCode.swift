import EngineAPI

/// AMQP reply codes. Each determines whether an error closes the channel or the connection.
///
/// **Source:** AMQP 0-9-1, 1.2 "AMQP-defined constants": soft errors close the channel, hard ones
/// the connection.
enum ReplyCode: Int, Sendable {
  case noRoute = 312
  case connectionForced = 320
  case accessRefused = 403
  case notFound = 404
  case resourceLocked = 405
  case preconditionFailed = 406
  case commandInvalid = 503
  case channelError = 504
  case notAllowed = 530
  case notImplemented = 540
  case internalError = 541

  var name: String {
    switch self {
    case .noRoute: "NO_ROUTE"
    case .connectionForced: "CONNECTION_FORCED"
    case .accessRefused: "ACCESS_REFUSED"
    case .notFound: "NOT_FOUND"
    case .resourceLocked: "RESOURCE_LOCKED"
    case .preconditionFailed: "PRECONDITION_FAILED"
    case .commandInvalid: "COMMAND_INVALID"
    case .channelError: "CHANNEL_ERROR"
    case .notAllowed: "NOT_ALLOWED"
    case .notImplemented: "NOT_IMPLEMENTED"
    case .internalError: "INTERNAL_ERROR"
    }
  }

  var scope: EngineError.Scope {
    switch self {
    case .noRoute, .accessRefused, .notFound, .resourceLocked, .preconditionFailed: .channel
    case .connectionForced, .commandInvalid, .channelError, .notAllowed, .notImplemented,
      .internalError:
      .connection
    }
  }

  fileprivate var category: EngineError.Category {
    switch self {
    case .noRoute, .notFound: .reference
    case .accessRefused, .notAllowed: .constraint
    case .resourceLocked, .preconditionFailed: .conflict
    case .commandInvalid, .channelError: .usage
    case .notImplemented: .unsupported
    case .connectionForced, .internalError: .device
    }
  }
}

extension EngineError {
  /// A broker error, formatted as RabbitMQ does.
  static func amqp(_ code: ReplyCode, _ explanation: String, hint: String? = nil) -> EngineError {
    var error = EngineError(
      String(code.rawValue), code.category, "\(code.name) - \(explanation)", hint: hint)
    error.scope = code.scope
    return error
  }

  /// A prompt usage error that an AMQP client could not cause. It closes nothing.
  static func usage(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }

  static func precondition(_ explanation: String, hint: String? = nil) -> EngineError {
    .amqp(.preconditionFailed, explanation, hint: hint)
  }
}
