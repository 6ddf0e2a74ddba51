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
  /// - Parameter reseeds: false when starting a cluster, which is a new lineage and seeds its
  ///   nodes itself.
  public func moved(to disk: any Disk, as configuration: Configuration, reseeds: Bool = true)
    throws(EngineError)
    -> EngineHost
  {
    guard unmovableSession == nil else { throw .unsettled(family) }
    var snapshot = try snapshotOfFiles(reseeds: reseeds)
    if !reseeds {
      snapshot.lineage = configuration.steps.nextEngineNumber()
      snapshot.journal.segments[0].holdsChanges = false
    }
    return try EngineHost(snapshot, as: configuration, disk: disk)
  }

  /// Restarts the engine, and opens its sessions again with their settings.
  public func restartKeepingSessions() throws(EngineError) {
    let sessions = restorableSessions() ?? []
    try restart()
    reopen(sessions)
  }

  /// Opens the sessions of another host here, with their settings. Nothing must have run here yet.
  public func copySessions(from other: EngineHost) { reopen(other.restorableSessions() ?? []) }

  private func reopen(_ sessions: [UndoHistory.RestorableSession]) {
    sessions.forEach(restoreIfAccepted)
    journal.setInitialSessions(sessions)
  }

  /// Closes the sessions inherited by a copy, which would otherwise keep their locks.
  package func closeSessions() { for hosted in hostedSessions.reversed() { close(hosted) } }
}
