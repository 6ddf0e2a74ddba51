import EngineAPI
import SQLSyntax

/// Sends notices with the running statement's result, if `client_min_messages` allows them.
extension SQLSession {
  func notice(_ message: String, code: SQLState? = nil, detail: String? = nil) {
    notices.append(Notice(message, code: code?.rawValue, detail: detail))
  }

  func warn(_ message: String, code: SQLState? = nil) {
    notices.append(Notice(message, severity: .warning, code: code?.rawValue))
  }

  func inform(_ message: String) { notices.append(Notice(message, severity: .info)) }

  /// An error as it leaves the engine: with its context and the notices that preceded it.
  func reported(_ error: EngineError, after notices: [Notice] = []) -> EngineError {
    var failure = routines.withErrorContext(error)
    failure.notices = notices
    return failure
  }
}

extension Notice {
  package static let transactionInProgress = Notice(
    "there is already a transaction in progress", severity: .warning,
    code: SQLState.activeSQLTransaction.rawValue)

  package static let noTransaction = Notice(
    "there is no transaction in progress", severity: .warning,
    code: SQLState.noActiveSQLTransaction.rawValue)
}
