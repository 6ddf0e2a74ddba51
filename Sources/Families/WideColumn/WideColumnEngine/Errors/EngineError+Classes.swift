import EngineAPI

/// Cassandra's exception classes, as reported to native protocol clients.
extension EngineError {
  /// The statement cannot be parsed.
  static func syntax(
    _ message: String, at span: SourceSpan?, hint: String? = nil
  ) -> EngineError {
    EngineError("SyntaxException", .syntax, message, at: span, hint: hint)
  }

  /// The statement is syntactically valid but cannot be executed.
  static func invalidRequest(
    _ message: String, at span: SourceSpan? = nil, hint: String? = nil
  ) -> EngineError {
    EngineError("InvalidRequestException", .reference, message, at: span, hint: hint)
  }

  /// A keyspace or table option has an invalid value.
  static func configuration(
    _ message: String, at span: SourceSpan? = nil, hint: String? = nil
  ) -> EngineError {
    EngineError("ConfigurationException", .reference, message, at: span, hint: hint)
  }

  /// An arithmetic operation failed.
  static func operationFailed(_ message: String, at span: SourceSpan? = nil) -> EngineError {
    EngineError("OperationExecutionException", .constraint, message, at: span)
  }

  /// A function rejected its arguments.
  static func functionFailed(_ message: String, at span: SourceSpan? = nil) -> EngineError {
    EngineError("FunctionExecutionException", .constraint, message, at: span)
  }
}
