import EngineAPI

/// A Raft RPC or its response (Figure 2), sent as a one-way message.
package struct RaftMessage: Equatable, Sendable {
  enum Content: Equatable, Sendable {
    /// RequestVote (§5.2).
    /// - isPreVote: the sender only asks whether it could win (thesis §9.6).
    /// - isTransfer: the leader requested this election (thesis §3.10).
    case requestVote(lastLogIndex: Int, lastLogTerm: Int, isPreVote: Bool, isTransfer: Bool)
    case requestVoteResponse(isGranted: Bool, isPreVote: Bool)
    /// AppendEntries (§5.3).
    case appendEntries(prevLogIndex: Int, prevLogTerm: Int, entries: [Entry], commit: Int)
    /// AppendEntries or InstallSnapshot succeeded: the follower's log matches up to `index`.
    case appendAccepted(index: Int)
    /// AppendEntries failed the consistency check.
    /// - index: the request's `prevLogIndex`.
    /// - hintIndex, hintTerm: the last entry at which the logs may match.
    case appendRejected(index: Int, hintIndex: Int, hintTerm: Int)
    case heartbeat(commit: Int, round: Int)
    case heartbeatResponse(round: Int)
    /// InstallSnapshot (§7), in one chunk.
    case installSnapshot(RaftSnapshot)
    /// TimeoutNow: the receiver starts an election immediately (thesis §3.10).
    case timeoutNow
    /// A client request forwarded to the leader, and its response (thesis §6.2).
    case forward(ClientRequest)
    case answer(Int, Answer)
  }

  /// The sender's current term. A pre-vote request or grant carries the proposed term instead.
  var term: Int
  var content: Content
}

/// The state after applying the log up to `index`, whose entry has `term` (§7).
package struct RaftSnapshot: Equatable, Sendable {
  var index: Int
  var term: Int
  var membership: Membership
  var registers: Registers
}

/// Persistent state, which is durable before any message that depends on it is sent (Figure 2).
package enum RaftRecord: Equatable, Sendable {
  /// `currentTerm` and `votedFor`. The name is etcd's.
  case hardState(term: Int, vote: Int?)
  /// Replaces the log from the given index on.
  case entries(from: Int, [Entry])
  case snapshot(RaftSnapshot)
}

extension RaftMessage {
  /// In a few words, as `\step` and views say it.
  var words: String {
    switch content {
    case .requestVote(let index, let lastTerm, let isPreVote, _):
      "\(isPreVote ? "would you elect me" : "elect me") in term \(term)? my log ends at "
        + "\(index)@\(lastTerm)"
    case .requestVoteResponse(let isGranted, let isPreVote):
      (isGranted ? "yes" : "no") + (isPreVote ? ", I would\(isGranted ? "" : " not")" : "")
    case .appendEntries(let index, let previousTerm, let entries, let commit):
      "append behind \(index)@\(previousTerm): \(Self.words(for: entries, from: index + 1))"
        + "commit \(commit)"
    case .appendAccepted(let index): "I have everything up to \(index)"
    case .appendRejected(let index, let hint, _): "I have no such entry \(index); try \(hint)"
    case .heartbeat(let commit, _): "heartbeat, commit \(commit)"
    case .heartbeatResponse: "still with you"
    case .installSnapshot(let snapshot): "snapshot up to \(snapshot.index)@\(snapshot.term)"
    case .timeoutNow: "stand for election now"
    case .forward(let request): "for the leader: request \(request.number)"
    case .answer(let request, _): "answer to request \(request)"
    }
  }

  private static func words(for entries: [Entry], from index: Int) -> String {
    switch entries.count {
    case 0: return ""
    case 1...4:
      let list = entries.enumerated().map { "\(index + $0)@\($1.term)" }
      return list.joined(separator: " ") + ", "
    default: return "\(counted(entries.count, "entry", "entries")), "
    }
  }
}
