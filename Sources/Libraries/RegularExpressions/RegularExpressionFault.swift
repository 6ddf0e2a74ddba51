import Core

/// Why a pattern or a search ends without a result.
public enum RegularExpressionFault: Error, Equatable, Sendable {
  /// The pattern breaks a rule, in the words of Henry Spencer's library.
  case invalid(String)
  case unsupported(String)
  /// See ``RegularExpression/stepCountMax``.
  case tooManySteps
  /// The statement that searches may not go on.
  case stopped(StatementBudget.Stop)
}
