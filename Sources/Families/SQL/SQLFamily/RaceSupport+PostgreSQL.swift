import EngineAPI
import SQLEngine
import Topologies

extension RaceSupport {
  static let postgres: RaceSupport = {
    var support = RaceSupport()
    support.stepper = { (text, session, client) throws(EngineError) in
      guard let pauses = SnapshotPauses(startingIn: session) else { return try client.submit(text) }
      defer { pauses.end() }
      return try client.submit(text, isPaused: { pauses.isPaused }, resume: pauses.resume)
    }
    support.unpausedOverlap =
      "switches after a statement's first \(SnapshotPauses.lockCountMax) row locks"
    support.waitCycle = { session in
      RaceFacts.waitCycle(ofVictim: session).map {
        LockWait(waiter: $0.waiter, blocker: $0.blocker, lock: $0.lock)
      }
    }
    support.takeCaveats = { engine in
      RaceFacts.takeCoarserLocks(of: engine).map { "PostgreSQL can abort in more orders: \($0)" }
    }
    // A query reads one snapshot. If it calls a routine that writes, the stepper pauses there.
    support.isAtomic = { text, _ in
      ["select", "values", "table", "show"].contains(words(of: text).first)
    }
    support.hiddenRace = { text in
      let words = words(of: text)
      if ["merge", "call", "do"].contains(words.first) { return .insideStatement }
      let locks = zip(words, words.dropFirst()).contains { $0 == "for" && $1 == "update" }
      let writes =
        ["insert", "update", "delete", "with"].contains(words.first)
        && !Set(words).isDisjoint(with: ["insert", "update", "delete"])
      // A query inside a write reads the statement's snapshot.
      let reads = words.drop { $0 != "select" }.contains("from")
      return writes && reads && !locks ? .insideStatement : nil
    }
    support.statementsThatSkipIDs = [
      "SELECT count(nextval(oid::regclass)) FROM pg_class, generate_series(1, 100) "
        + "WHERE relkind = 'S'", "SELECT txid_current()",
    ]
    support.statementsThatMarkIDs = [
      """
      SELECT setval(seqrelid::regclass,
        \(RaceSupport.markedIDs.lowerBound) + 100000 * row_number() OVER (ORDER BY seqrelid))
      FROM pg_sequence WHERE seqmax > \(RaceSupport.markedIDs.upperBound)
      """
    ]
    // A serialization failure and a deadlock.
    support.retryableCodes = ["40001", "40P01"]
    support.statementsAfterCrash = [
      """
      DO $$ DECLARE names text := (SELECT string_agg(oid::regclass::text, ', ') FROM pg_class
        WHERE relkind = 'r' AND relpersistence = 'u');
      BEGIN IF names IS NOT NULL THEN EXECUTE 'TRUNCATE ' || names || ' CASCADE'; END IF; END $$
      """
    ]
    return support
  }()
}
