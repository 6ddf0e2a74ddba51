import EngineAPI
import SQLSyntax

/// A cycle that was broken by aborting a statement.
struct Deadlock: Equatable, Sendable {
  /// The edges in order, beginning with the victim's.
  var cycle: [WaitDescription]
  var victim: String
}

/// An edge from a waiting session to a session that blocks it.
struct WaitDescription: Equatable, Sendable {
  var waiter: String
  var blocker: String
  /// The requested lock, such as `row stock (1)` or `table stock, AccessExclusiveLock`.
  var target: String
  /// True if the blocker holds no conflicting lock, but is ahead in the lock's wait queue.
  var isQueued: Bool

  var text: String {
    "\(waiter) \(isQueued ? "is queued behind" : "waits for") \(blocker): \(target)"
  }
}
