import EngineAPI

/// What the report of a race says about an engine's locks.
package enum RaceFacts {
  /// The waits of the deadlock for which a session's statement was just aborted, its own first.
  package static func waitCycle(ofVictim session: any Session)
    -> [(waiter: String, blocker: String, lock: String)]
  {
    guard let session = session as? SQLSession, let deadlock = session.engine.lastDeadlock,
      deadlock.victim == session.name
    else { return [] }
    return deadlock.cycle.map { ($0.waiter, $0.blocker, $0.target) }
  }

  /// Why PostgreSQL's predicate locks can be coarser than those taken since the last call.
  package static func takeCoarserLocks(of engine: any Engine) -> [String] {
    guard let tracker = (engine as? SQLEngine)?.database.serializable else { return [] }
    var reasons: [String] = []
    if exchange(&tracker.hasSearchedSmallIndex, with: false) {
      reasons.append(
        "once it knows that a table is small, it scans and locks all of it; ANALYZE shows that here"
      )
    }
    if exchange(&tracker.hasSearchedLargeIndex, with: false) {
      reasons.append("it locks whole index pages, whereas Loupe locks ranges of keys")
    }
    return reasons
  }
}
