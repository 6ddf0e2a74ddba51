import EngineAPI

/// Admission of other clients during a long script. The script stays atomic: their commands wait
/// until it has run for `busy-reply-threshold`, and then fail with `BUSY`.
///
/// **Source:** Redis, script.c (`scriptInterrupt`, `scriptKill`) and server.c (`processCommand`).
/// **Differs:** WATCH waits for a script that has written.
extension KeyValueEngine: InterleavingEngine {
  func admission(of work: PendingWork, alongside paused: [PausedStatement]) -> Admission {
    switch work {
    case .open, .resume: return .run
    case .close(let session):
      guard let session = session as? KeyValueSession else { return .wait }
      return session.isDetached && !paused.contains { $0.session === session } ? .run : .wait
    // Repairing the log may write a snapshot, which must not have half of a script's changes.
    case .flushBuffers: return store.health.isHealthy ? .run : .wait
    case .text(let text, let session):
      guard let (session, script) = busyScript(for: session, paused) else { return .wait }
      return withWord(text) { text in
        guard let words = try? session.words(of: text) else { return .wait }
        return admission(of: words, from: session, during: script)
      }
    case .words(let parts, let session):
      guard !parts.isEmpty, let (session, script) = busyScript(for: session, paused) else {
        return .wait
      }
      return admission(of: session.splitter.copy(parts), from: session, during: script)
    case .request, .read, .unblock, .cancelWait, .exclusive: return .wait
    }
  }

  func setAsideStatement(of session: any Session) -> () -> Void {
    let changingSessionID = keyspace.watches.tracking.changingSessionID
    return { [self] in keyspace.watches.tracking.changingSessionID = changingSessionID }
  }

  /// The paused script, if it has run for so long that a client gets a reply instead of waiting.
  private func busyScript(for session: any Session, _ paused: [PausedStatement])
    -> (client: KeyValueSession, script: PausedStatement)?
  {
    let threshold = keyspace.settings.pointee.busyThresholdMilliseconds
    guard threshold > 0, hasRunScripts, let caller = scriptRuntime.run?.caller,
      let script = paused.first(where: { $0.session === caller }),
      script.elapsedMilliseconds >= threshold,
      let client = session as? KeyValueSession, client !== caller,
      client.replyMode == .none
    else { return nil }
    return (client, script)
  }

  private func admission(
    of words: Words, from session: KeyValueSession, during script: PausedStatement
  ) -> Admission {
    guard let run = scriptRuntime.run else { return .wait }
    // An unknown command and a wrong number of arguments get their usual errors.
    guard let command = CommandTable.shared.command(words[0]),
      command.accepts(wordCount: words.count)
    else { return .run }
    switch (command.name, words.count == 2 ? words[1].text.lowercased() : "") {
    case ("auth", _), ("hello", _), ("quit", _), ("discard", _), ("unwatch", _),
      ("shutdown", "nosave"):
      return .run
    case ("reset", _): return session.isDetached ? .run : .wait
    case ("multi", _): return .run
    // A replay runs WATCH before the script, and would see the script's earlier writes.
    case ("watch", _): return (transactionRecord ?? []).isEmpty ? .run : .wait
    case _ where session.queuedCommands != nil: return .run
    case ("script", "kill"), ("function", "kill"):
      if run.hasCalledWrite { return .respond(.failure(.unkillable)) }
      guard run.isFunction == (command.name == "function") else { break }
      scriptRuntime.run?.isKilled = true
      script.interrupt()
      return .respond(.success(.reply(.ok)))
    case ("function", "stats") where run.isFunction:
      let running = session.fields([
        .text("name"), .text(run.name), .text("command"),
        .array(run.words.map { .bulk($0.copied) }),
        .text("duration_ms"), .integer(Int64(script.elapsedMilliseconds)),
      ])
      let reply = FunctionCommands.statistics(of: keyspace.libraries, running: running, session)
      return .respond(.success(.reply(reply)))
    default: break
    }
    return .respond(.failure(.busy(isFunction: run.isFunction)))
  }

  /// Rejects a command of an open transaction during a busy script. That aborts the transaction, so
  /// unlike other BUSY errors it must be replayed.
  func rejectIfBusy(_ command: Command, for session: KeyValueSession) throws(EngineError) {
    guard environment.time.recorded(isInterleaved: isInExecutionUnit) else { return }
    let error = EngineError.busy(isFunction: hasRunScripts && scriptRuntime.run?.isFunction == true)
    if command.name == "exec" {
      session.endTransaction()
      throw .reply("EXECABORT Transaction discarded because of: \(error.message)", .conflict)
    }
    guard !command.flags.contains(.notQueued) else { return }
    session.flagTransaction()
    throw error
  }
}

extension KeyValueSession {
  /// Whether a script has the same effects with and without this session.
  var isDetached: Bool { wait == nil && subscriptionCount + shardChannels.count == 0 }
}

extension EngineError {
  fileprivate static func busy(isFunction: Bool) -> EngineError {
    reply(
      "BUSY Redis is busy running a script. You can only call "
        + "\(isFunction ? "FUNCTION" : "SCRIPT") KILL or SHUTDOWN NOSAVE.", .conflict)
  }

  fileprivate static let unkillable = reply(
    "UNKILLABLE Sorry the script already executed write commands against the dataset. You can "
      + "either wait the script termination or kill the server in a hard way using the SHUTDOWN "
      + "NOSAVE command.", .conflict)
}
