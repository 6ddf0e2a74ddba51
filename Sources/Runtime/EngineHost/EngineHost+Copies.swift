import EngineAPI

/// Copies of an engine's committed data, whose cost does not depend on earlier statements.
extension EngineHost {
  /// A point-in-time copy of an engine's state. Any number of hosts can start from it.
  package struct Image {
    fileprivate let journal: UndoHistory
    fileprivate let seed: UInt64
  }

  /// Captures the engine's committed state.
  /// - Returns: nil for a cluster, whose state only a replay can restore.
  package func image() throws(EngineError) -> Image? {
    guard let engineStatements = engine.restoreStatements else { return nil }
    try flushBuffers()
    // An engine's restore statements can refer to its sessions. Open transactions are lost, as in a
    // crash.
    let sessions = hostedSessions.map { hosted in
      guard !hosted.isWaiting, let restoreStatements = hosted.session.restoreStatements else {
        return UndoHistory.RestorableSession(client: hosted.client, restoreStatements: [])
      }
      return UndoHistory.RestorableSession(
        client: hosted.client, restoreStatements: restoreStatements,
        savedState: hosted.session.savedState)
    }
    let seed = takeSeed()
    var journal = UndoHistory()
    do throws(DiskError) {
      journal.begin(
        image: try disk.image(), seed: seed, engineStatements: engineStatements, sessions: sessions,
        clock: clock, cause: nil)
    } catch { throw .device(error) }
    return Image(journal: journal, seed: seed)
  }

  /// Starts a host in memory, without sessions.
  package convenience init(_ image: Image, as configuration: Configuration) throws(EngineError) {
    var configuration = configuration
    (configuration.seed, configuration.hasCheapImages) = (image.seed, true)
    try self.init(
      replaying: image.journal, upTo: image.journal.end, of: configuration, disk: MemoryDisk())
    closeSessions()
    if let reason = configuration.journalDisabledReason { journal.discard(reason) }
  }

  /// Closes the sessions inherited by a copy, which would otherwise keep their locks.
  package func closeSessions() { for hosted in hostedSessions.reversed() { close(hosted) } }
}
