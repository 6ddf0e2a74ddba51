/// The process exit status. It is 0 only if everything succeeded, and every requested check was
/// completed.
public enum ExitStatus: Int32, Sendable {
  case ok = 0
  case statementFailed = 1
  /// The command line is invalid.
  case usage = 2
  /// A family or a file could not be opened.
  case cannotOpen = 3
  /// A check failed, as in a lesson, `\judge` or `\race`.
  case checkFailed = 4
  case timeLimit = 5
  case interrupted = 130

  /// A check found nothing wrong, but left out something that it was asked to test.
  public static let checkIncomplete = statementFailed

  /// Whether `--keep-going` continues after this status.
  public var allowsContinuing: Bool { self == .statementFailed || self == .checkFailed }

  /// Adds the status of a later step. A failed statement hides no other kind of failure.
  public mutating func record(_ later: ExitStatus) {
    if self == .ok || later != .ok && later != .statementFailed { self = later }
  }
}
