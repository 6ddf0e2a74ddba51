/// The process exit status.
public enum ExitStatus: Int32, Sendable {
  case ok = 0
  case statementFailed = 1
  /// The command line is invalid.
  case usage = 2
  /// A family or a file could not be opened.
  case cannotOpen = 3
  /// A lesson's check failed.
  case checkFailed = 4
  case timeLimit = 5
  case interrupted = 130
}
