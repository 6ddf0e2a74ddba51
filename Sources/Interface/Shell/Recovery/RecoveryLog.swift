import EngineAPI
import EngineHost
import Workbench

/// Decides which statements and commands of an in-memory session are logged, so that `\recover`
/// can replay them.
public final class RecoveryLog {
  private static let copySizeBytesMax = 16 << 20

  private let workbench: Workbench
  /// Set in interactive sessions while data is only in memory.
  public var statementLog: (any StatementLog)?

  init(_ workbench: Workbench) { self.workbench = workbench }

  var isOn: Bool { statementLog != nil }

  /// Commands that change data or the meaning of later lines. \run is excluded, because its
  /// statements are logged individually, and so is \copy, which logs its rows.
  private static let loggedCommands: Set = [
    "import", "undo", "redo", "rewind", "fork", "reset", "clock", "restart", "crash",
    "close", "set", "unset", "back", "forward", "baseline", "operation", "cd",
  ]

  /// Logs a statement for recovery, unless it contains a password or is sent to a real server.
  /// - Returns: whether the statement was logged.
  func append(_ statement: Span<UInt8>, in hostedSession: HostedSession) -> Bool {
    guard let statementLog, !workbench.isAtServer(hostedSession) else { return false }
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    guard !hostedSession.session.hasPassword(in: text) else { return false }
    statementLog.append([LoggedStatement(session: hostedSession.label, text: text)])
    return true
  }

  /// Logs a statement together with the content of the file that it reads.
  /// - Parameter original: the text that names the file. It is logged instead if the content is
  ///   too large, is not text or has a password.
  /// - Returns: whether anything was logged.
  func append(copy bytes: [UInt8], or original: String, in hostedSession: HostedSession) -> Bool {
    guard let statementLog, !workbench.isAtServer(hostedSession) else { return false }
    guard bytes.count <= Self.copySizeBytesMax, let text = String(validating: bytes, as: UTF8.self),
      !hostedSession.session.hasPassword(in: text)
    else { return append(Array(original.utf8).span, in: hostedSession) }
    statementLog.append([
      LoggedStatement(session: hostedSession.label, text: LoggedStatement.copyMark + text)
    ])
    return true
  }

  /// - Returns: whether the command was logged.
  func append(_ call: MetaCall) -> Bool {
    guard let statementLog, let family = workbench.currentFamily else { return false }
    let name = call.command.name
    let isAtServer = workbench.chosenServer(of: workbench.currentFamilyIndex) != nil
    let isAboutHere = call.namesLocalEngine ?? (!isAtServer || name == "set" || name == "unset")
    guard isAboutHere, !PasswordText.isIn("\\\(name) \(call.rest)") else { return false }
    // Clusters are not recovered, and neither is their time.
    let movesClock = (name == "advance" || name == "load") && workbench.advancesClock
    guard Self.loggedCommands.contains(name) || movesClock
    else { return false }
    let session = workbench.currentSessionName
    statementLog.append([
      LoggedStatement(
        session: session == Workbench.mainSession ? family.name : "\(family.name)/\(session)",
        // Log \crash as \restart: replay is faster, so a replayed crash would lose more writes.
        text: "\\\(name == "crash" ? "restart" : name) \(call.rest)")
    ])
    return true
  }

  /// Logs the end of a wait. Otherwise a statement that had timed out could succeed on replay.
  func logEndOfWait(of hostedSession: HostedSession) {
    guard !workbench.isAtServer(hostedSession) else { return }
    statementLog?.append([LoggedStatement(session: hostedSession.label, text: "")])
  }

  /// Ends the log once the data is stored in a folder.
  func endIfPersistent() {
    guard let log = statementLog, !workbench.isInMemory else { return }
    log.end()
    statementLog = nil
  }
}

extension MetaCall {
  /// Whether the family named in a command such as `\reset kv` uses its local engine rather than a
  /// server; nil if the command names no family.
  fileprivate var namesLocalEngine: Bool? {
    guard [.time, .engine].contains(command.group) else { return nil }
    let family = arguments.last.flatMap(workbench.families.index(named:))
    return family.map { workbench.chosenServer(of: $0) == nil }
  }
}
