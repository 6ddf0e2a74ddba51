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
    guard let enginePreamble = engine.preamble else { return nil }
    try settle()
    // An engine's restore statements can refer to its sessions. Open transactions are lost, as in a
    // crash.
    let sessions = hostedSessions.map { hosted in
      guard !hosted.isWaiting, let preamble = hosted.session.preamble else {
        return UndoHistory.SessionRecipe(name: hosted.name, preamble: [])
      }
      return UndoHistory.SessionRecipe(
        name: hosted.name, preamble: preamble, savedState: hosted.session.savedState)
    }
    let seed = takeSeed()
    var journal = UndoHistory()
    do throws(DiskError) {
      journal.begin(
        image: try disk.image(), seed: seed, enginePreamble: enginePreamble, sessions: sessions,
        clock: clock, cause: nil)
    } catch { throw .device(error) }
    return Image(journal: journal, seed: seed)
  }

  /// Starts a host in memory, without sessions.
  package convenience init(_ image: Image, as recipe: Recipe) throws(EngineError) {
    var recipe = recipe
    (recipe.seed, recipe.hasCheapImages) = (image.seed, true)
    try self.init(replaying: image.journal, upTo: image.journal.end, of: recipe, disk: MemoryDisk())
    closeSessions()
    if let reason = recipe.journalRefusal { journal.giveUp(reason) }
  }

  /// Closes the sessions inherited by a copy, which would otherwise keep their locks.
  package func closeSessions() { for hosted in hostedSessions.reversed() { close(hosted) } }
}
