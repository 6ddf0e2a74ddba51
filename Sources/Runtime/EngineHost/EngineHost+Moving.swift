import EngineAPI

extension EngineHost {
  /// A session that can't be taken along: it waits, or it has an open transaction.
  public var unsettledSession: HostedSession? {
    hostedSessions.first { $0.isWaiting || $0.session.preamble == nil }
  }

  /// A host that goes on from here over another disk, with all data, settings and sessions. This
  /// one stays as it is.
  ///
  /// Needs no ``unsettledSession``, and no journal: the new one begins here.
  public func moved(to disk: any Disk, as recipe: Recipe) throws(EngineError) -> EngineHost {
    guard let sessions = sessionRecipes(), let enginePreamble = engine.preamble else {
      throw EngineError("unsettled", .conflict, "the \(family.name) family has an open transaction")
    }
    try engine.settle()
    var journal = UndoHistory()
    do throws(DiskError) {
      journal.begin(
        image: try self.disk.image(), seed: recipe.seed, enginePreamble: enginePreamble,
        sessions: sessions, clock: clock, cause: nil)
    } catch { throw .device(error) }
    let moved = try EngineHost(replaying: journal, upTo: journal.end, of: recipe, disk: disk)
    if let reason = recipe.journalRefusal { moved.journal.giveUp(reason) }
    return moved
  }
}
