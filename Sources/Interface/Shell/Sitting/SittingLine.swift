import EngineAPI
import Simulation
import Topologies

/// Something that has happened in a sitting, as a recording needs it.
struct SittingLine {
  enum Kind {
    /// The text is the seed and the time.
    case start
    case statement, command, played, directive, comment
    /// These have no text: a mistake without any effect, a line with a password, and one that
    /// Ctrl-C has stopped.
    case typo, secret, stopped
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

  var kind: Kind
  var text: String
  /// The session's label; empty if the line does the same in every session.
  var session: String
  /// The ``WorkbenchClock/passedMilliseconds`` at its start; nil if the time does not matter.
  var milliseconds: Int64?
  var hasFailed = false
  /// The code that the mark of its failure needs.
  var failureCode: String?
  /// Whether another session is current after it.
  var leavesSession = false
  var dependency: Dependency?
  /// The time that has played, and whether it has extended the step before it.
  var duration: Tick = 0
  var continuesStep = false

  init(_ kind: Kind, _ text: String, in session: String = "", at milliseconds: Int64? = nil) {
    (self.kind, self.text, self.session, self.milliseconds) = (kind, text, session, milliseconds)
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
