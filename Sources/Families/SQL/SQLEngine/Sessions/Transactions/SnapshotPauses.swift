import EngineAPI

/// Pauses a session's statements after each snapshot, so that other sessions can commit between a
/// statement's reads and its writes, as they can in PostgreSQL. Each statement of a routine pauses
/// too, and a statement outside a transaction block pauses again before it commits. A statement
/// also pauses between its first few locks, so that two statements can deadlock.
///
/// A pause is a sleep without an end. It is not journaled, so it is only for disposable copies.
package struct SnapshotPauses {
  /// Each pause multiplies the orders of a race, so a statement takes its later locks without one.
  package static let lockCountMax = 5
  fileprivate static let pause = Wait.time(milliseconds: .max)

  private let session: SQLSession

  package init?(startingIn session: any Session) {
    guard let session = session as? SQLSession else { return nil }
    self.session = session
    session.pausesAfterSnapshots = true
  }

  package var isPaused: Bool { session.run?.wait == Self.pause }

  /// Lets the statement continue when the engine next runs its timers.
  package func resume() { if isPaused { session.run?.wait = .time(milliseconds: 0) } }

  package func end() { session.pausesAfterSnapshots = false }
}

extension SQLSession {
  func pauseAfterSnapshot() throws(EngineError) {
    guard pausesAfterSnapshots, let run, run.readingPlan == nil, mayWait(run.statement) else {
      return
    }
    try wait(for: SnapshotPauses.pause)
  }

  var pausesBetweenLocks: Bool { (branch?.origin ?? self).pausesAfterSnapshots }

  func pauseBeforeLock(on row: RowLocks.Row?) throws(EngineError) {
    // A branch works for its router's statement.
    let owner = branch?.origin ?? self
    guard owner.pausesAfterSnapshots, let run = owner.run else { return }
    let lock = row.map { StatementRun.LockedRow(shard: branch?.shard, row: $0) }
    guard lock == nil || lock != run.lastLockedRow else { return }
    run.lastLockedRow = lock
    run.lockCount += 1
    guard (2...SnapshotPauses.lockCountMax).contains(run.lockCount) else { return }
    try owner.pauseAfterSnapshot()
    try branch?.requireTransaction()
  }
}
