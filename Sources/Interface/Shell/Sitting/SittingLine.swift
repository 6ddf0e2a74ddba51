import EngineAPI
import Simulation
import Topologies

/// Something that has happened in a sitting, as a recording needs it.
struct SittingLine {
  enum Kind: String {
    /// The text is the seed and the time.
    case start
    case statement, command, played, directive, comment
    /// These have no text: a mistake without any effect, a line with a password, and one that
    /// Ctrl-C has stopped.
    case typo, secret, stopped
  }

  /// What a replay needs besides its script.
  enum Dependency: Hashable {
    case file(String), folder(String), server(String)

    var text: String {
      switch self {
      case .file(let path): "the file \(path)"
      case .folder(let path): "the data in the folder \(path)"
      case .server(let address): "the real server \(address)"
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

  /// Its form in the recovery file.
  var entry: LoggedStatement {
    var (line, file, folder) = (self, "", "")
    switch dependency {
    case .file(let path): file = path
    case .folder(let path): folder = path
    case .server: line = SittingLine(.comment, "A line for a real server was not recovered.")
    case nil: break
    }
    let flags = [line.hasFailed, line.leavesSession, line.continuesStep].map { $0 ? "1" : "0" }
    let fields = [
      line.kind.rawValue, line.text, line.session, line.milliseconds.map { "\($0)" } ?? "",
      "\(line.duration)", file, folder,
    ]
    let json = JSON.array((fields + flags + [line.failureCode ?? ""]).map { .string($0) })
    return LoggedStatement(LoggedStatement.lineMark, json.serialized())
  }

  init?(_ entry: LoggedStatement) {
    guard let text = entry.text(after: LoggedStatement.lineMark),
      case .array(let array)? = try? JSON(parsing: Array(text.utf8)),
      case let fields = array.compactMap(\.stringValue), fields.count >= 10,
      let kind = Kind(rawValue: fields[0])
    else { return nil }
    self.init(kind, fields[1], in: fields[2], at: Int64(fields[3]))
    duration = min(max(0, Tick(fields[4]) ?? 0), ClusterCommand.advanceMax)
    if !fields[5].isEmpty { dependency = .file(fields[5]) }
    if !fields[6].isEmpty { dependency = .folder(fields[6]) }
    (hasFailed, leavesSession, continuesStep) = (
      fields[7] == "1", fields[8] == "1", fields[9] == "1"
    )
    failureCode = fields.dropFirst(10).first.flatMap { $0.isEmpty ? nil : $0 }
  }
}
