import EngineHost
import Shell

/// A transcript: statements and their output, as in a ` ```console ` fence.
struct ConsoleBlock: Equatable, Sendable {
  var exchanges: [Exchange] = []
  /// Whether the screen plays the last statement as an animation.
  var isPlayed = false

  var inputs: [Input] { exchanges.map(\.input) }
}

/// One statement or command, and the output that the page shows for it.
struct Exchange: Equatable, Sendable {
  var input: Input
  var expected: [String] = []
  /// The lines of the file that hold the output, from 0. `--update` rewrites them.
  var expectedRange: Range<Int>
}

/// A statement or command, and the prompt at which it is typed.
///
///     ! sql/A> SELECT …          must fail, in session A of sql
///     !(42P01) sql> TABLE t;     must fail with that code
///     ? sql/A> COMMIT;           may succeed or fail
///     ~ kv> SMEMBERS tags        prints its lines in any order
///     > \undo                    is a backslash command
struct Input: Equatable, Sendable {
  /// The session that runs a statement.
  struct Address: Equatable, Sendable {
    var family: String
    /// Nil for the main session. `@n2` and `B@n2` are sessions on a cluster node.
    var session: String?

    var label: String { family + HostedSession.suffix(of: session ?? HostedSession.mainName) }

    /// - Parameter label: `kv`, `kv/B`, `kv@n2` or `kv/B@n2`.
    init(label: String) {
      family = String(label.prefix { $0 != "/" && $0 != "@" })
      let rest = label.dropFirst(family.count)
      session = rest.isEmpty ? nil : String(rest.hasPrefix("/") ? rest.dropFirst() : rest)
    }
  }

  /// Nil for a command at the current prompt.
  var address: Address?
  var text: String
  var failureMark: FailureMark?
  /// Whether the lesson says what the input prints, which names its error as well as a code does.
  var hasExpectedOutput = false
  var mayFail = false
  var hasAnyOrder = false
  /// The line in the file, from 1.
  var line = 0
  /// Whether the input belongs to a student's hand-in, and so must not use files or set variables.
  var isRestricted = false

  var mustFail: Bool { failureMark != nil }

  var isCommand: Bool { text.hasPrefix("\\") }

  /// Whether the input is a command that only displays state.
  var isInspection: Bool { [.inspection, .view].contains(LessonUse(of: text)) }

  /// Whether the input is a command that leaves the learner's databases as they were.
  var hasNoEffect: Bool { isInspection || LessonUse(of: text) == .observation }

  /// Whether the input is a command that goes back to an earlier state.
  var goesBack: Bool { LessonUse(of: text) == .goingBack }

  func isAsMarked(_ output: LessonSandbox.StatementOutput) -> Bool {
    guard !mayFail else { return true }
    guard output.hasFailed else { return !mustFail }
    guard let failureMark else { return hasExpectedOutput && output.failure?.isInResult == true }
    return failureMark.code == nil && hasExpectedOutput
      || output.failure.map(failureMark.accepts) == true
  }

  /// The text with its prompts, and without marks.
  var lines: [String] {
    text.split(separator: "\n", omittingEmptySubsequences: false).enumerated().map {
      $0 == 0 ? "\(address?.label ?? "")> \($1)" : "....> \($1)"
    }
  }
}
