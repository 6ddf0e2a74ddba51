/// The leader's view of one follower's log (Figure 2).
///
///     matchIndex   the highest entry known to be replicated on the follower
///     nextIndex    the next entry to send
///
/// In the probe state, the leader sends one message at a time to find where the logs diverge
/// (§5.3). In the replicate state, it pipelines entries without waiting. The states are etcd's.
package struct Progress: Equatable, Sendable {
  enum State: Equatable, Sendable {
    case probe, replicate
  }

  var state = State.probe
  package var matchIndex = 0
  var nextIndex: Int
  var isLearner = false
  /// Whether the follower has responded since the last quorum check.
  var isRecentlyActive = true
  /// A probe is in flight. Nothing more is sent until it or a heartbeat gets a response.
  var isPaused = false
  /// The commit index in the last AppendEntries sent.
  var sentCommit = 0
  /// The last heartbeat round that the follower confirmed.
  package var round = 0

  init(nextIndex: Int, isLearner: Bool = false) {
    self.nextIndex = max(nextIndex, 1)
    self.isLearner = isLearner
  }

  /// Records that the follower's log matches up to an index.
  /// - Returns: whether `matchIndex` advanced.
  mutating func accept(_ index: Int) -> Bool {
    nextIndex = max(nextIndex, index + 1)
    guard index > matchIndex else { return false }
    matchIndex = index
    isPaused = false
    return true
  }

  /// Lowers `nextIndex` after the follower rejected `rejected` as `prevLogIndex` (§5.3).
  /// - Parameter hint: the last index at which the logs may match.
  /// - Returns: false if the response is stale.
  mutating func reject(_ rejected: Int, hint: Int) -> Bool {
    if state == .replicate {
      guard rejected > matchIndex else { return false }
      (nextIndex, state, isPaused) = (matchIndex + 1, .probe, false)
      return true
    }
    guard nextIndex - 1 == rejected else { return false }
    isPaused = false
    // The follower rejects an entry that it had accepted, so its disk lost it. A retry cannot help.
    guard rejected > matchIndex else { return false }
    nextIndex = max(min(rejected, hint + 1), matchIndex + 1)
    return true
  }
}
