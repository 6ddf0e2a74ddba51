import EngineAPI
import Simulation

/// Compares the nodes' copies of one log with the leader's.
struct LogComparison {
  private static let columnCountMax = 12

  let id: String
  private let tails: [Int: LogTail]
  /// The leader with the newest term; nil if there is none, or if it is stopped.
  let leader: Int?
  /// The newest positions at which any node has an entry that is not lost.
  private var positions: [Int] = []
  /// By node: the entries that the leader does not have.
  private(set) var lost: [Int: [LogTail.Entry]] = [:]

  init(_ id: String, _ tails: [Int: LogTail], _ network: ClusterNetwork) {
    (self.id, self.tails) = (id, tails)
    let claims = tails.filter(\.value.isLeader).map { node, tail in
      (term: tail.term, isUp: network.state(of: node) == .stopped ? 0 : 1, node: node)
    }
    leader = claims.max { $0 < $1 }.flatMap { $0.isUp == 1 ? $0.node : nil }
    for (node, tail) in tails where node != leader {
      let entries = tail.entries.reversed().prefix { leaderHas($0, of: tail) == false }
      if !entries.isEmpty { lost[node] = Array(entries) }
    }
    let kept = tails.flatMap { node, tail in
      tail.entries.dropLast(lost[node]?.count ?? 0).suffix(Self.columnCountMax).map(\.position)
    }
    positions = Set(kept).sorted().suffix(Self.columnCountMax)
  }

  var name: String { leader.flatMap { tails[$0]?.name } ?? "" }

  /// A leader that a node knows to be replaced says nothing about that node's entries.
  private func leaderHas(_ entry: LogTail.Entry, of tail: LogTail) -> Bool? {
    guard let leading = leader.flatMap({ tails[$0] }), leading.term >= tail.term else { return nil }
    return leading.contains(entry)
  }

  private func has(_ position: Int, on node: Int) -> Bool {
    guard let tail = tails[node] else { return false }
    let kept = tail.entries.dropLast(lost[node]?.count ?? 0)
    guard let first = kept.first else { return lost[node] == nil && position <= tail.end.position }
    return position < first.position || kept.reversed().contains { $0.position == position }
  }

  /// The columns of a node's lost entries. They follow the last entry that it shares.
  private func lostColumns(of node: Int) -> Range<Int> {
    guard let count = lost[node]?.count else { return 0..<0 }
    let start = positions.lastIndex { has($0, on: node) }.map { $0 + 1 } ?? 0
    return start..<start + min(count, max(4, positions.count - start))
  }

  func entries(of node: Int) -> [FigureCluster.Entry] {
    let count = lost.keys.reduce(positions.count) { max($0, lostColumns(of: $1).upperBound) }
    let own = lostColumns(of: node)
    return (0..<count).map { column in
      guard !own.contains(column) else { return .lost }
      guard column < positions.count, has(positions[column], on: node) else { return .missing }
      let isCommitted =
        tails[node]?.committed.map { positions[column] <= $0 }
        ?? tails.keys.contains { $0 != node && has(positions[column], on: $0) }
      return isCommitted ? .committed : .pending
    }
  }

  /// Whether a node has yet to learn of the current leader.
  func isReplaced(_ node: Int) -> Bool {
    guard let leader, let own = tails[node], let leading = tails[leader] else { return false }
    return leader != node && own.term < leading.term
  }

  /// Whether the leader is known to have all writes of a node.
  /// - Parameter earlier: the node's log before a crash, which may have shortened it.
  func leaderHasWrites(of node: Int, earlier: LogTail?) -> Bool {
    tails[node] != nil
      && [tails[node], earlier].compactMap(\.self).allSatisfy { tail in
        tail.entries.last { $0.writeCount > 0 }.flatMap { leaderHas($0, of: tail) } ?? false
      }
  }
}
