import EngineAPI
import Simulation

/// A model's part of `\view cluster`: the contents of its nodes' boxes.
package struct ClusterSketch {
  /// The words for the entries of a model's logs.
  package struct Terms {
    /// One entry, and several.
    var nouns: (one: String, many: String)
    var committed: String
    var pending: String
    /// Whether a client can have been told that a pending entry succeeded.
    var acknowledgesPending: Bool

    package init(
      _ one: String, _ many: String? = nil, committed: String = "replicated",
      pending: String = "on one node only", acknowledgesPending: Bool = true
    ) {
      (nouns, self.committed, self.pending) = ((one, many ?? one + "s"), committed, pending)
      self.acknowledgesPending = acknowledgesPending
    }

    package static var raft: Terms {
      Terms(
        "log entry", "log entries", committed: "committed", pending: "not committed",
        acknowledgesPending: false)
    }
  }

  /// The configuration in a few words, for the title.
  package var configuration: String
  package var conclusion: String?
  package var terms: Terms
  /// By node. A stopped node without a box is drawn as it was when it stopped.
  package var boxes: [Int: NodeBox] = [:]
  /// The order of the boxes, if it is not that of the nodes' numbers.
  package var order: [Int]?
  package var legend: [FigureText] = []
  package var notes: [FigureNote] = []
  /// Writes that a crash has destroyed, which no comparison of logs would find.
  package var loss: String?

  init(_ configuration: String, conclusion: String?, terms: Terms) {
    (self.configuration, self.conclusion, self.terms) = (configuration, conclusion, terms)
  }

  /// Starts with an empty box for each node of a status that is not stopped.
  package init(_ status: ClusterStatus, of cluster: Cluster, terms: Terms) {
    self.init(status.configuration, conclusion: status.conclusion, terms: terms)
    boxes = status.nodes.filter { cluster.network.state(of: $0.key) != .stopped }
      .mapValues { NodeBox(role: $0.role, isLeader: $0.isLeader) }
  }
}

/// The contents of one node's box, from top to bottom.
package struct NodeBox {
  package var role: String
  package var isLeader = false
  /// One short line, such as `term 2`.
  package var status: FigureText = ""
  package var logs: [LogTail] = []
  package var rows: [FigureCluster.Row] = []
  /// The timer that matters most now, or the votes of a candidate.
  package var timer: FigureCluster.Row?
}

/// The end of one node's copy of a replicated log.
package struct LogTail {
  package struct Entry {
    /// An index, offset or LSN. It increases along the log.
    package var position: Int
    /// The term or timeline in which the entry was written.
    package var term: Int
    /// 0 for an entry that only the protocol needs.
    package var writeCount: Int

    package init(at position: Int, term: Int, writeCount: Int = 1) {
      (self.position, self.term, self.writeCount) = (position, term, writeCount)
    }
  }

  package static let entryCountMax = 32

  /// The log's name in sentences; empty if the cluster has only one.
  package var name: String
  /// Copies with the same ID are compared. A log that is created again must get a new one.
  package var id: String
  package var label: FigureText
  /// The newest entries, oldest first. The node is taken to have all earlier ones.
  package var entries: [Entry]
  /// The last position, and how the real system prints it.
  package var end: (position: Int, text: String)
  /// Orders the nodes' beliefs about who leads: the highest is the newest.
  package var term = 0
  package var isLeader = false
  /// The last committed position. If nil, an entry counts as committed once two nodes have it.
  package var committed: Int?
  /// Whether this log has an entry of another node; nil if that is unknown.
  package var contains: (Entry) -> Bool? = { _ in nil }

  package init(_ name: String = "", label: FigureText, entries: [Entry], end: (Int, String)) {
    (self.name, self.label, self.entries, self.end) = (name, label, entries, end)
    id = name
  }
}

extension FigureCluster.Row {
  package static func countdown(_ name: String, left: Tick, of duration: Tick) -> Self {
    let left = max(0, left)
    let text =
      duration < Ticks.second
      ? "\(left / Ticks.millisecond)ms"
      : Math.format(
        Double(left) / Double(Ticks.second), decimals: left < 9950 * Ticks.millisecond ? 1 : 0)
        + "s"
    return .timer(name, fraction: Double(left) / Double(max(1, duration)), text: text)
  }

  package static func votes(_ name: String, _ count: Int, of needed: Int) -> Self {
    let dots =
      String(repeating: "●", count: count) + String(repeating: "○", count: max(0, needed - count))
    return .text("\(name, .dim) \(dots, .warning) \(count)/\(needed)")
  }
}

extension ProtocolGroup where Node == RaftNode {
  package func tail(of node: Int, name: String = "", label: FigureText = "log") -> LogTail {
    let (raft, log) = (self[node], self[node].log)
    let indexes = (log.snapshotIndex..<log.lastIndex).suffix(LogTail.entryCountMax).map { $0 + 1 }
    let entries = indexes.map { index in
      let isEmpty = if case .nothing? = log[index]?.command { true } else { false }
      return LogTail.Entry(at: index, term: log.term(at: index) ?? 0, writeCount: isEmpty ? 0 : 1)
    }
    var tail = LogTail(
      name, label: label, entries: entries, end: (log.lastIndex, "\(log.lastIndex)"))
    (tail.term, tail.isLeader, tail.committed) = (raft.currentTerm, raft.isLeader, raft.commitIndex)
    tail.contains = { $0.position < log.snapshotIndex ? nil : log.term(at: $0.position) == $0.term }
    return tail
  }

  /// A candidate's votes, or a follower's election timer; nil for a leader.
  package func electionRow(of node: Int) -> FigureCluster.Row? {
    let raft = self[node]
    guard raft.role == .follower || raft.isLeader else {
      return .votes(
        raft.role == .candidate ? "votes" : "pre-votes", raft.supporters.count,
        of: Quorum.size(of: raft.membership.voters.count))
    }
    return electionTimer(of: node).map { .countdown("timeout", left: $0.remaining, of: $0.timeout) }
  }
}
