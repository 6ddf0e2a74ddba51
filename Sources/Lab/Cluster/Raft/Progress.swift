/// How far the leader knows a node's log to agree with its own.
///
///     match   up to here it does
///     next    what is sent next; `next > match`
///
/// While it is probed, one message at a time looks for the place where the logs part. Once that is
/// found, entries follow each other without waiting.
struct Progress: Equatable, Sendable {
  enum State: Equatable, Sendable {
    case probe, replicate
  }

  var state = State.probe
  var match = 0
  var next: Int
  var isLearner = false
  /// It has answered since the leader last looked.
  var isActive = true
  /// A probe is on its way; nothing more is sent before it is answered, or the next heartbeat is.
  var isWaiting = false
  /// The last commit index that it was sent with entries.
  var sentCommit = 0
  /// The last round of heartbeats that it answered.
  var round = 0

  init(next: Int, isLearner: Bool = false) {
    self.next = max(next, 1)
    self.isLearner = isLearner
  }

  /// It has everything up to an index.
  /// - Returns: whether that is news.
  mutating func accept(_ index: Int) -> Bool {
    next = max(next, index + 1)
    guard index > match else { return false }
    match = index
    isWaiting = false
    return true
  }

  /// It has no such entry as was sent before `rejected + 1`.
  /// - Parameter hint: where the logs may agree.
  /// - Returns: false if that is an old answer.
  mutating func reject(_ rejected: Int, hint: Int) -> Bool {
    if state == .replicate {
      guard rejected > match else { return false }
      (next, state, isWaiting) = (match + 1, .probe, false)
      return true
    }
    guard next - 1 == rejected else { return false }
    isWaiting = false
    // It refuses what it had accepted: its disk has lost something. Asking again changes nothing.
    guard rejected > match else { return false }
    next = max(min(rejected, hint + 1), match + 1)
    return true
  }
}
