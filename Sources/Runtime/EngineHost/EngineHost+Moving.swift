import EngineAPI

extension EngineHost {
  /// The first session that cannot be moved to another host, because it is blocked or in a
  /// transaction.
  public var unmovableSession: HostedSession? {
    hostedSessions.first { $0.isWaiting || $0.session.restoreStatements == nil }
  }

  /// Returns a new host that continues on another disk with all of this host's data, settings and
  /// sessions. This host is unchanged.
  ///
  /// Requires that there be no ``unmovableSession``. No journal is needed; the new host starts its
  /// own.
  /// - Parameter reseeds: false when starting a cluster, whose nodes get their own seeds.
  public func moved(to disk: any Disk, as configuration: Configuration, reseeds: Bool = true)
    throws(EngineError)
    -> EngineHost
  {
    guard let sessions = restorableSessions(), let engineStatements = engine.restoreStatements
    else {
      throw EngineError("unsettled", .conflict, "the \(family.name) family has an open transaction")
    }
    try flushBuffers()
    var journal = UndoHistory()
    do throws(DiskError) {
      journal.begin(
        image: try self.disk.image(), seed: reseeds ? takeSeed() : configuration.seed,
        engineStatements: engineStatements,
        sessions: sessions, clock: clock, cause: nil)
    } catch { throw .device(error) }
    let moved = try EngineHost(replaying: journal, upTo: journal.end, of: configuration, disk: disk)
    moved.seedCount = seedCount
    if let reason = configuration.journalDisabledReason { moved.journal.discard(reason) }
    return moved
  }

  /// Returns a host that starts from a copy of this one's files, with the same sessions. Unlike
  /// ``moved(to:as:)``, it works for an engine with state that restore statements cannot describe,
  /// and drops that state. This host is unchanged.
  public func restarted(on disk: any Disk, as configuration: Configuration) throws(EngineError)
    -> EngineHost
  {
    try flushBuffers()
    do throws(DiskError) { try disk.restore(try self.disk.image()) } catch { throw .device(error) }
    let restarted = try EngineHost(configuration, disk: disk)
    restarted.copySessions(from: self)
    return restarted
  }

  /// Restarts the engine, and opens its sessions again with their settings.
  public func restartKeepingSessions() throws(EngineError) {
    let sessions = restorableSessions() ?? []
    try restart()
    reopen(sessions)
  }

  /// Opens the sessions of another host here, with their settings. Nothing must have run here yet.
  public func copySessions(from other: EngineHost) { reopen(other.restorableSessions() ?? []) }

  /// Skips a session that the engine refuses, such as one on a node that has left its cluster.
  private func reopen(_ sessions: [UndoHistory.RestorableSession]) {
    let reopened = sessions.filter { saved in
      if (try? restore(saved)) != nil { return true }
      existingSession(named: saved.name).map(remove)
      return false
    }
    journal.setInitialSessions(reopened)
  }
}
