import EngineAPI

/// Why compiling a pattern or searching a subject failed.
public enum RegularExpressionError: Error, Equatable, Sendable {
  /// The pattern is not valid in its dialect.
  case invalid(String)
  /// The pattern is valid in its dialect, but Loupe cannot match it.
  case unsupported(String)
  case tooManySteps
  case tooMuchMemory
  /// The statement was interrupted or is out of memory.
  case stopped(StatementBudget.Stop)

  /// The reason, for use in an engine's error message.
  public var message: String {
    switch self {
    case .invalid(let reason), .unsupported(let reason): reason
    case .tooManySteps: "match limit exceeded"
    case .tooMuchMemory: "heap limit exceeded"
    case .stopped: "the statement was interrupted or ran out of memory"
    }
  }
}
