import EngineAPI
import Workbench

/// `\recover`.
enum RecoverCommand {
  static func action(_ arguments: CommandArguments) throws(EngineError) -> Action {
    let (lists, drops) = (arguments.has("list"), arguments.has("drop"))
    guard let number = Int(arguments["NUMBER"] ?? "1") else { throw arguments.usageError() }
    return Action(
      effect: lists || drops ? .files : .storage, needs: .allEngines, recording: .omitted
    ) { context throws(EngineError) in
      guard let console = context.console, let recovery = console.hooks.recovery else {
        throw .usage("there is nothing to recover: only a prompt with a history file keeps copies")
      }
      if lists { return list(recovery, at: console) }
      let stored = try session(numbered: number, of: recovery)
      guard drops else { return try recover(stored, with: recovery, at: console) }
      stored.remove()
      return .message("deleted \(stored.path)")
    }
  }

  /// The other sessions are unlocked again.
  private static func session(numbered number: Int, of recovery: SessionRecovery)
    throws(EngineError) -> any StoredSession
  {
    let (sessions, listed) = (recovery.storage.endedSessions(), recovery.listedPaths.take())
    guard number > 0, number <= sessions.count else {
      throw EngineError(
        "reference", .reference,
        "there is no session \(sessions.isEmpty ? "" : "\(number) ")to recover",
        hint: sessions.isEmpty ? nil : "`\\recover list` shows them.")
    }
    if let listed, listed.dropFirst(number - 1).first != sessions[number - 1].path {
      recovery.listedPaths = listed
      throw EngineError(
        "conflict", .conflict, "the sessions have changed since you listed them",
        hint: "`\\recover list` shows their new numbers.")
    }
    return sessions[number - 1]
  }

  private static func recover(
    _ stored: any StoredSession, with recovery: SessionRecovery, at console: Console
  ) throws(EngineError) -> Outcome {
    let workbench = console.workbench
    for server in workbench.servers.connected {
      try workbench.servers.expectLocalEngine(server.familyIndex)
    }
    if let folder = workbench.store.folderPath {
      throw .usage(
        "\\recover would replace the data in \(folder)",
        hint: "Start Loupe without a folder, run \\recover, and then \\save DIR.")
    }
    let question = "Replace your unsaved data with the copy from \(age(of: stored)) ago?"
    guard !workbench.folders.hasUnsavedChanges || console.hooks.confirm?(question) == true else {
      return .message("recovered nothing")
    }
    let copy = SessionCopy(stored)
    let (image, state) =
      if let copy { try copy.read() } else {
        try StatementLog(at: stored.path, in: console.files).run(for: console)
      }
    let isKept = try recovery.open(image, state, from: copy)
    let contents = image.contents.isEmpty ? "no data" : image.contents.joined(separator: ", ")
    let lines = [
      "recovered \(contents), from \(age(of: stored)) ago",
      isKept ? "The data that it replaced is now the first in `\\recover list`." : nil,
      copy == nil ? "\(stored.path) stays until you delete it with `\\recover drop`." : nil,
    ]
    return .message(lines.compactMap { $0 }.joined(separator: "\n"))
  }

  private static func list(_ recovery: SessionRecovery, at console: Console) -> Outcome {
    let sessions = recovery.storage.endedSessions()
    recovery.listedPaths = sessions.map(\.path)
    let rows = sessions.enumerated().map { index, stored -> [String?] in
      let copy = SessionCopy(stored)
      var summary = copy?.summary
      if case .log(let hasExited) = stored.content {
        let log = try? StatementLog(at: stored.path, in: console.files)
        summary = log?.summary(at: console.workbench)
        summary?.hasExited = hasExited
      }
      let state = summary.map { $0.hasExited ? "unsaved" : "ended unexpectedly" } ?? "unreadable"
      return [
        "\(index + 1)", age(of: stored),
        copy?.store.isOutdated == true ? "lacks its last changes" : state,
        summary?.contents ?? "", summary?.lastChange ?? "",
      ]
    }
    return .table(["number", "age", "state", "data", "last change"], rows: rows)
  }

  private static func age(of stored: any StoredSession) -> String {
    let (seconds, units) = (stored.ageSeconds, [(86400, "day"), (3600, "hour"), (60, "minute")])
    let (length, name) = units.first { seconds >= $0.0 } ?? (1, "second")
    return counted(max(0, seconds) / length, name)
  }
}
