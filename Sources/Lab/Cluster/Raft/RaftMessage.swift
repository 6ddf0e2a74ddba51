import Core

/// What the nodes of a Raft cluster tell each other.
struct RaftMessage: Equatable, Sendable {
  enum Content: Equatable, Sendable {
    /// - isTrial: the sender only asks whether it would be elected.
    /// - isForced: the leader itself wants it.
    case vote(lastIndex: Int, lastTerm: Int, isTrial: Bool, isForced: Bool)
    case voteAnswer(isGranted: Bool, isTrial: Bool)
    case append(previousIndex: Int, previousTerm: Int, entries: [Entry], commit: Int)
    case accepted(index: Int)
    /// - index: before the entries that were refused.
    /// - hint: where the logs may agree, and the term there.
    case rejected(index: Int, hintIndex: Int, hintTerm: Int)
    case heartbeat(commit: Int, round: Int)
    case heartbeatAnswer(round: Int)
    case snapshot(RaftSnapshot)
    /// Stand for election at once.
    case campaign
    /// A client's request, handed on to the leader, and its answer.
    case forward(Request)
    case answer(Int, Answer)
  }

  /// Of the sender; of a trial, that in which it would stand.
  var term: Int
  var content: Content
}

/// All that a log's beginning came to.
struct RaftSnapshot: Equatable, Sendable {
  var index: Int
  var term: Int
  var membership: Membership
  var registers: Registers
}

/// What a Raft node writes to its disk before it says anything that depends on it.
enum RaftRecord: Equatable, Sendable {
  case ballot(term: Int, vote: Int?)
  /// Everything from `index` on is replaced.
  case entries(from: Int, [Entry])
  case snapshot(RaftSnapshot)
}

extension RaftMessage {
  /// In a few words, as `\step` and views say it.
  var words: String {
    switch content {
    case .vote(let index, let lastTerm, let isTrial, _):
      "\(isTrial ? "would you elect me" : "elect me") in term \(term)? my log ends at "
        + "\(index)@\(lastTerm)"
    case .voteAnswer(let isGranted, let isTrial):
      (isGranted ? "yes" : "no") + (isTrial ? ", I would\(isGranted ? "" : " not")" : "")
    case .append(let index, let previousTerm, let entries, let commit):
      "append behind \(index)@\(previousTerm): \(Self.words(for: entries, from: index + 1))"
        + "commit \(commit)"
    case .accepted(let index): "I have everything up to \(index)"
    case .rejected(let index, let hint, _): "I have no such entry \(index); try \(hint)"
    case .heartbeat(let commit, _): "heartbeat, commit \(commit)"
    case .heartbeatAnswer: "still with you"
    case .snapshot(let snapshot): "snapshot up to \(snapshot.index)@\(snapshot.term)"
    case .campaign: "stand for election now"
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
