import EngineAPI

/// Keeps slow queries out of an undo, which interrupts each at its first poll. If that leaves the
/// session or the engine in another state than the query did, the undo starts over in full.
extension EngineHost {
  /// The polls of a query that is too slow to repeat. Unlike time, they are the same everywhere.
  static let slowPollCount = 500
  /// The number of a segment's slow queries whose effect on the caches an undo restores.
  private static let slowQueryCacheCountMax = 8

  /// Called when the journal's last statement was slow, and has delivered its result.
  func noteSlowStatement(in hosted: HostedSession) {
    guard !hosted.hasChangedData, !hosted.isOverlapping, journal.isRecording, !journal.isPaused,
      !isBusy
    else { return }
    let (end, hash) = (journal.end, stateHash(of: hosted))
    journal.segments[end.segment].slowQueries[end.event - 1] = hash
    guard hash != nil, let caches = (engine as? any CachingEngine)?.savedCaches else { return }
    let earlier = journal.segments[end.segment].slowQueryCaches
    journal.segments[end.segment].slowQueryCaches =
      Array(earlier.suffix(Self.slowQueryCacheCountMax - 1)) + [(end.event - 1, caches)]
  }

  /// Nil while the session waits or is in a transaction.
  func stateHash(of hosted: HostedSession) -> UInt64? {
    guard let saved = hosted.restorable else { return nil }
    let effects = (engine as? any ReadEffects)?.effectsHash ?? 0
    let settings = StableHash.hash(saved.restoreStatements.joined(), seed: effects)
    return StableHash.hash(saved.savedState, seed: settings)
  }

  static func restoring(_ snapshot: Snapshot, as configuration: Configuration, disk: any Disk)
    throws(EngineError) -> EngineHost
  {
    do throws(EngineError) {
      return try EngineHost(snapshot, as: configuration, disk: disk, skipsSlowQueries: true)
    } catch {
      guard error == .replayDiffers(in: snapshot.family.name),
        snapshot.journal.segments.contains(where: { !$0.slowQueries.isEmpty })
      else { throw error }
      var full = snapshot
      for index in full.journal.segments.indices { full.journal.segments[index].slowQueries = [:] }
      return try EngineHost(full, as: configuration, disk: disk)
    }
  }
}

extension Outcome {
  /// Whether it is the complete result of a query. A command may have effects that no hash covers.
  var isQueryResult: Bool {
    switch self {
    case .rows(let rows): !rows.isStreaming
    case .documents, .value, .plan: true
    default: false
    }
  }
}
