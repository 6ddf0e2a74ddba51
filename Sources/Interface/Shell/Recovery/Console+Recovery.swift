import EngineAPI
import EngineHost
import Rendering
import Workbench

extension Console {
  /// Commands that change data or the meaning of later lines. \run is excluded, because its
  /// statements are logged individually.
  private static let loggedCommands: Set = [
    "import", "copy", "undo", "redo", "rewind", "fork", "reset", "clock", "restart", "crash",
    "close", "set", "unset", "back", "forward", "baseline",
  ]

  /// Logs a statement for recovery, unless it contains a password or is sent to a real server.
  /// - Returns: whether the statement was logged.
  func log(_ statement: Span<UInt8>, in hostedSession: HostedSession) -> Bool {
    guard let statementLog, !workbench.isAtServer(hostedSession) else { return false }
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    guard !hostedSession.session.hasPassword(in: text) else { return false }
    statementLog.append([LoggedStatement(session: hostedSession.label, text: text)])
    return true
  }

  /// - Returns: whether the command was logged.
  func log(_ call: MetaCall) -> Bool {
    guard let statementLog, let family = workbench.currentFamily else { return false }
    guard !isPlaybackControl(call) else { return false }
    let name = call.command.name
    let isAtServer = workbench.chosenServer(of: workbench.currentFamilyIndex) != nil
    let isAboutHere = call.namesLocalEngine ?? (!isAtServer || name == "set" || name == "unset")
    guard isAboutHere, !PasswordText.isIn("\\\(name) \(call.rest)") else { return false }
    guard Self.loggedCommands.contains(name), name != "copy" || !call.writesFile else {
      return false
    }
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
  func endLogIfPersistent() {
    guard let log = statementLog, !workbench.isInMemory else { return }
    log.end()
    statementLog = nil
  }

  /// Replays the statements logged by another process, without showing results.
  /// - Returns: false if Ctrl-C interrupted the replay.
  public func replay(_ entries: [LoggedStatement]) -> Bool {
    let discarded = TextBuffer()
    let quiet = Console(
      workbench: workbench, presentation: Presentation(), output: discarded, errors: discarded,
      files: files)
    let original = (family: workbench.currentFamilyIndex, session: workbench.currentSessionName)
    defer { workbench.switchTo(family: original.family, session: original.session) }
    var heldCount = 0
    defer { for _ in 0..<heldCount { workbench.steps.release() } }
    for entry in entries {
      if !entry.session.isEmpty {
        replay(entry, by: quiet)
      } else if !entry.text.isEmpty {
        workbench.steps.hold(as: entry.text)
        heldCount += 1
      } else if heldCount > 0 {
        workbench.steps.release()
        heldCount -= 1
      }
      _ = discarded.take()
      if workbench.interrupt.isSet { return false }
    }
    return true
  }

  private func replay(_ entry: LoggedStatement, by quiet: Console) {
    switchToSession(labelled: entry.session)
    if entry.text.isEmpty {
      quiet.cancelCurrentWait()
    } else if entry.wasInterrupted {
      replayInterrupted(entry)
    } else {
      // Logged statements already have variables substituted, so `quiet` must not define any.
      let isVariable = entry.text.hasPrefix("\\set ") || entry.text.hasPrefix("\\unset ")
      _ = (isVariable ? self : quiet).runText(entry.text, keepsGoing: true)
    }
  }

  /// Interrupts a statement at its first cancellation check, as journal replay does.
  private func replayInterrupted(_ entry: LoggedStatement) {
    workbench.interrupt.set()
    defer { workbench.interrupt.clear() }
    do throws(EngineError) {
      _ = try workbench.execute(
        Array(entry.text.utf8).span, in: try workbench.currentSession())
    } catch {
      // Expected: the original statement was interrupted too.
    }
  }

  private func switchToSession(labelled label: String) {
    let parts = label.split(separator: "/", maxSplits: 1).map(String.init)
    guard let index = workbench.familyNames.firstIndex(of: parts.first ?? "") else { return }
    workbench.switchTo(family: index, session: parts.count > 1 ? parts[1] : Workbench.mainSession)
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

  /// Whether this is `\copy … TO FILE`.
  fileprivate var writesFile: Bool { arguments.contains { $0.lowercased() == "to" } }
}
