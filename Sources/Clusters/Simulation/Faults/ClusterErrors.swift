import EngineAPI

/// Errors of the cluster simulation itself. For the databases' errors, see ``ReplicationErrors``.
extension EngineError {
  package static func cluster(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }
}
