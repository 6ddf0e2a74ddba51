import EngineAPI

/// The errors of the cluster lab itself. Those of databases stand with ``ReplicationErrors``.
extension EngineError {
  package static func cluster(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }
}
