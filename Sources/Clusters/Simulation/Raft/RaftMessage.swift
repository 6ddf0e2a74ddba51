import EngineAPI

/// A Raft RPC or its response (Figure 2), sent as a one-way message.
package struct RaftMessage: Equatable, Sendable {
  enum Content: Equatable, Sendable {
    /// RequestVote (§5.2).
    /// - isPreVote: the sender only checks whether it could win (thesis §9.6).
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
    case forwardResponse(Int, CommandResult)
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
  /// The state machine of a ``RaftGroup``.
  var state: [UInt8] = []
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
  /// The name of the RPC, and for a response its result.
  package var name: String {
    switch content {
    case .requestVote(_, _, let isPreVote, _): isPreVote ? "PreVote" : "RequestVote"
    case .requestVoteResponse(let isGranted, let isPreVote):
      (isPreVote ? "PreVote" : "RequestVote") + (isGranted ? " granted" : " rejected")
    case .appendEntries: "AppendEntries"
    case .appendAccepted: "AppendEntries OK"
    case .appendRejected: "AppendEntries rejected"
    case .heartbeat: "heartbeat"
    case .heartbeatResponse: "heartbeat OK"
    case .installSnapshot: "InstallSnapshot"
    case .timeoutNow: "TimeoutNow"
    case .forward: "forwarded request"
    case .forwardResponse: "response to request"
    }
  }

  /// The message's main fields as text; may be empty.
  package var fields: String {
    switch content {
    case .requestVote(let index, let lastTerm, _, _):
      "term=\(term), last=\(index) (term \(lastTerm))"
    case .requestVoteResponse: "term=\(term)"
    case .appendEntries(let index, let previousTerm, let entries, let commit):
      "prev=\(index) (term \(previousTerm)), "
        + "entries=[\(Self.indexes(after: index, count: entries.count))], commit=\(commit)"
    case .appendAccepted(let index): "match=\(index)"
    case .appendRejected(let index, let hint, _): "prev=\(index), hint=\(hint)"
    case .heartbeat(let commit, _): "commit=\(commit)"
    case .installSnapshot(let snapshot): "last=\(snapshot.index) (term \(snapshot.term))"
    case .heartbeatResponse, .timeoutNow: ""
    case .forward(let request): "\(request.number)"
    case .forwardResponse(let request, _): "\(request)"
    }
  }

  /// The message as `\step` and `\view messages` show it.
  var summary: String {
    let fields = fields
    return fields.isEmpty ? name : "\(name) \(fields)"
  }

  private static func indexes(after index: Int, count: Int) -> String {
    count == 0 ? "" : count == 1 ? "\(index + 1)" : "\(index + 1)..\(index + count)"
  }
}
