import EngineAPI
import Experiments
import Simulation
import Topologies
import Workbench

/// Something that has happened in a sitting.
struct SittingLine {
  enum Kind {
    /// The text is the seed and the time.
    case start
    case statement, command, played, directive, comment
    /// These have no text: a mistake without any effect, a line with a password, and one that
    /// Ctrl-C has stopped.
    case typo, secret, stopped
    /// The end of an earlier line, which a script does not repeat.
    case result
  }

  /// What a replay needs besides its script.
  enum Dependency: Hashable {
    case file(String), folder(String), server(String), recovered

    var text: String {
      switch self {
      case .file(let path): "the file \(path)"
      case .folder(let path): "the data in the folder \(path)"
      case .server(let address): "the real server \(address)"
      case .recovered: "the data that \\recover brought back"
      }
    }
  }

  /// A move by a number of steps. A script has other steps, because it lacks the mistakes.
  struct Move {
    let passedSteps: [UInt64]
    /// The command for another number.
    let text: (Int) -> String
  }

  /// What a client has seen. Only the sides of a comparison keep it, since it has whole results.
  indirect enum Observation {
    case began(RecordedOperation)
    /// The operation with this logical time has ended, perhaps after other lines.
    case ended(time: Int, RecordedOperation.Completion)
  }

  var kind: Kind
  var text: String
  /// The session's label; empty if the line does the same in every session.
  var session: String
  /// The ``WorkbenchClock/passedMilliseconds`` at its start; nil if the time does not matter.
  var milliseconds: Int64?
  var hasFailed = false
  /// Whether a blank line or a ruler separates a comment from the one before it.
  var startsParagraph = false
  /// The code that the mark of its failure needs.
  var failureCode: String?
  /// Whether another session is current after it.
  var leavesSession = false
  var dependency: Dependency?
  /// The time that has played, and whether it has extended the step before it.
  var duration: Tick = 0
  var continuesStep = false
  /// The steps of the undo history that it has taken.
  var steps: Range<UInt64> = 0..<0
  /// Set for a command that counts steps.
  var move: Move?
  /// Set for a command that has run on a side of a comparison.
  var command: CommandFacts?
  var observation: Observation?

  init(_ kind: Kind, _ text: String, in session: String = "", at milliseconds: Int64? = nil) {
    self.kind = kind
    self.text = text
    self.session = session
    self.milliseconds = milliseconds
  }

  /// - Parameter command: the `\gset` or `\gx` after the statement.
  init(statement: String, in label: String, sentBy command: String?, _ session: any Session) {
    let text = statement.trimmed
    guard !session.hasPassword(in: text) else {
      self.init(.secret, "")
      return
    }
    if let command {
      let hasComment = text.split(separator: "\n").last?.contains("--") == true
      self.init(.statement, text + (hasComment ? "\n" : " ") + command, in: label)
      return
    }
    // A statement of `-c`, or one before `\g`, needs no semicolon. In a script it does.
    let ending = ["", ";", "\n;", "\n"].first { ending in
      session.extent(of: Array((text + ending + "\n").utf8).span, isAtEnd: false) != .incomplete
    }
    self.init(.statement, text + (ending ?? ""), in: label)
  }

  mutating func noteFailure(_ failure: LineFailure?) {
    hasFailed = true
    failureCode = failure?.requiredCode
  }

  /// Adds the time that has played next, if both are one step.
  mutating func merge(_ next: SittingLine) -> Bool {
    guard kind == .played, next.kind == .played, next.continuesStep,
      duration + next.duration <= ClusterCommand.advanceMax
    else { return false }
    duration += next.duration
    return true
  }
}

/// What a command has done, for the readers of the log. None of them needs its name.
struct CommandFacts {
  let effect: Effect
  let closes: ComparedCommand.Closing?
  let cutsPower: Bool
  let changesLoad: Bool
  /// Set if it has started a load: whether that may change the data that typed statements use.
  var loadSharesData: Bool?
  /// The final verdicts of the loads before that one, whose checks it may have ended.
  var earlierVerdicts: [GuaranteeVerdict] = []

  init(_ action: Action) {
    effect = action.effect
    closes = action.compared.closes
    cutsPower = action.compared.cutsPower
    changesLoad = action.compared.load != nil
  }

  /// Whether it does more than let time pass, or start or stop a load.
  var disturbs: Bool { effect != .time(.clock) && !changesLoad }
}
