import EngineAPI

/// Records a statement's side effects, so that they are not repeated when it runs again after a
/// wait.
///
/// A statement that must wait throws an error, and later runs again from the start. It keeps its
/// snapshot, settings, random number generator and command ID, so it reads the same data and
/// reaches the same side effects in the same order. For each one, the journal supplies the recorded
/// result:
///
///     first run   row 7 → version 12   row 8 → version 13   row 9: locked by session 2, wait
///     journal     version 12           version 13
///     second run  row 7 = 12           row 8 = 13           row 9 → version 15
///
/// The effects remain during the wait: modified rows stay locked, and sequence values stay
/// consumed. PostgreSQL behaves the same way, but its backend sleeps mid-statement. Here no stack
/// is kept, so a wait needs no thread, can be canceled at any time, and can be replayed.
///
/// Every side effect must go through ``SQLSession/once(_:)``: writing a row version, advancing a
/// sequence, starting a subtransaction, taking a snapshot.
///
/// Invariant: the current run has consumed the entries before ``next``, in order.
final class StatementJournal {
  /// The result of a side effect.
  enum Entry: Equatable, Sendable {
    /// The effect succeeded and has no result.
    case done
    /// The effect did not happen: a row was deleted or skipped, or a lock was unavailable.
    case refused
    /// The index of a row version.
    case version(Int)
    /// A sequence value or a subtransaction ID.
    case number(Int64)
    /// The row to which the next effect applies.
    case row(RowLocks.Row)
    case snapshot(MVCCSnapshot)
    /// A wait that `lock_timeout` ended, with the table if it was for a table lock.
    case lockTimeout(relation: ObjectID?)
  }

  /// The maximum array capacity retained for the next statement.
  private static let keptCapacityMax = 1024

  private var entries: [Entry] = []
  private var next = 0

  /// Whether the current run is still replaying the effects of an earlier run.
  var isReplaying: Bool { next < entries.count }

  var hasEntries: Bool { !entries.isEmpty }

  /// Makes later runs fail where this one has stopped to wait, so that a handler gets the error.
  func noteLockTimeout(on relation: ObjectID?) { entries.append(.lockTimeout(relation: relation)) }

  /// Replays a lock timeout that an earlier run hit at this point, even if the lock is now free.
  /// - Parameter relation: replays the timeout only if it was for this table.
  func replayLockTimeout(on relation: ObjectID? = nil) throws(EngineError) {
    guard isReplaying, case .lockTimeout(let awaited) = entries[next],
      relation == nil || relation == awaited
    else { return }
    next += 1
    throw .lockTimeout
  }

  /// Restarts the replay at the first entry.
  func rewind() { next = 0 }

  /// Discards all entries, after a rollback of the effects or at the start of the next statement.
  func clear() {
    guard hasEntries else { return }
    entries.removeAll(keepingCapacity: entries.capacity <= Self.keptCapacityMax)
    next = 0
  }

  /// Does work that a later run will not repeat, so its effects get no entries.
  func bypassed<T>(_ work: () throws(EngineError) -> T) throws(EngineError) -> T {
    let (kept, position) = (entries, next)
    (entries, next) = ([], 0)
    defer { (entries, next) = (kept, position) }
    return try work()
  }

  /// Performs a side effect on the first run, and returns the recorded result on later runs.
  @inline(__always)
  func once(_ effect: () throws(EngineError) -> Entry) throws(EngineError) -> Entry {
    if next < entries.count {
      try replayLockTimeout()
      defer { next += 1 }
      return entries[next]
    }
    let entry = try effect()
    entries.append(entry)
    next += 1
    return entry
  }
}
