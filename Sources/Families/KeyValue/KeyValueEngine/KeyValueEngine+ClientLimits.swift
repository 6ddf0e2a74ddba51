import EngineAPI

/// The settings `maxclients` and `timeout`.
extension KeyValueEngine {
  /// Checks a session that was opened while `maxclients` others were open.
  func admitExcessClient(_ session: KeyValueSession) throws(EngineError) {
    let limit = keyspace.settings.pointee.clientCountMax
    if sessions.count(where: { !$0.isExcess }) >= limit {
      if environment.strictness.isOn { keyspace.statistics.pointee.sessionsRejected += 1 }
      try environment.strictness.refuse(
        EngineError.reply(
          "ERR max number of clients reached", .limit,
          hint: "maxclients is \(limit). Share connections through a pool, or raise the limit "
            + "with CONFIG SET maxclients."
        ).because(.tooManyClients))
    }
    session.isExcess = false
  }

  func restartIdleTimers() {
    idleCheckMilliseconds = nil
    for session in sessions { restartIdleTimer(of: session) }
  }

  func restartIdleTimer(of session: KeyValueSession) {
    let seconds = keyspace.settings.pointee.idleTimeoutSeconds
    guard seconds > 0, session.isNetworkClient else { return session.idleDeadline = nil }
    // Redis compares whole seconds, and the idle time must exceed the timeout.
    let deadline = (environment.time.nowMilliseconds / 1000 + Int64(seconds) + 1) * 1000
    session.idleDeadline = deadline
    idleCheckMilliseconds = min(idleCheckMilliseconds ?? deadline, deadline)
  }

  /// As in Redis, blocked clients, subscribers and monitors never time out.
  func closeIdleClients(now: Int64) {
    for session in sessions where session.idleDeadline.map({ $0 <= now }) == true {
      session.idleDeadline = nil
      guard session.isDetached, !session.isMonitoring else { continue }
      restart(session)
    }
    idleCheckMilliseconds = sessions.compactMap(\.idleDeadline).min()
  }
}
