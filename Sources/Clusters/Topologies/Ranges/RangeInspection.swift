import EngineAPI
import Simulation

/// One range, as views and system tables show it.
package struct RangeSummary: Equatable, Sendable {
  /// The range's name is `r` and this number.
  package let id: Int
  package let relation: String
  /// Whether it holds the catalog instead of a table or index.
  package let isSystem: Bool
  /// The first key, and the first key of the next range; nil at the ends of the relation.
  package let startKey: String?
  package let endKey: String?
  package let leader: Int?
  package let replicas: [Int]
  package let rowCount: Int
  /// The versions committed to its keys within the last minute.
  package let recentWriteCount: Int
}

/// The timeline of one commit, in the network's time. It only observes.
struct CommitTrace: Equatable, Sendable {
  enum Phase: String, Sendable {
    case lock, prepare, decide, wait, apply
  }

  struct Step: Equatable, Sendable {
    let phase: Phase
    let range: Int
    let node: Int
    let start: Tick
    /// Nil while the step runs, and if its leader failed first.
    var end: Tick?
  }

  let transaction: Int
  let session: String
  let gateway: Int
  let start: Tick
  /// When the gateway got the result.
  var end: Tick?
  /// The commit timestamp, once the decision is replicated.
  var timestamp: Tick?
  /// The error that the gateway reported.
  var failure: String?
  var steps: [Step] = []

  /// How long after the decision was replicated the commit wait ended; nil unless both have.
  var commitWaitDelay: Tick? {
    guard let waited = steps.last(where: { $0.phase == .wait })?.end,
      let replicated = steps.first(where: { $0.phase == .decide })?.end
    else { return nil }
    return waited - replicated
  }

  /// Whether no participant has received the decision.
  var isUnapplied: Bool { !steps.contains { $0.phase == .apply } }
}

/// The state of the whole cluster, which no node could know. It is for views and for planning.
extension RangeCluster {
  private static let traceCountMax = 32

  /// The ranges of the catalog's relations, ordered by relation and key.
  package var summaries: [RangeSummary] {
    directory.all.compactMap { range in
      guard let name = name(of: range.relation) else { return nil }
      func text(_ key: [UInt8]?) -> String? {
        key.flatMap { $0.isEmpty ? nil : database?.text(of: $0, in: range.relation) }
      }
      let rows = range.newestState?.rows
      return RangeSummary(
        id: range.id, relation: name, isSystem: range.relation == Self.systemRelation,
        startKey: text(range.span.start), endKey: text(range.span.end),
        leader: range.leader?.node, replicas: range.voters.nodes, rowCount: rows?.liveCount ?? 0,
        recentWriteCount: rows?.versionCount(after: clock.now - 60 * Ticks.second) ?? 0)
    }
  }

  package var epsilon: Tick { settings.epsilon }
  /// True time. After a restart, it is past every stored commit.
  package var timestamp: Tick { clock.now }

  func name(of relation: Int) -> String? {
    relation == Self.systemRelation ? "system" : database?.name(of: relation)
  }

  package func rowCount(of relation: Int) -> Int {
    directory.ranges(of: relation).reduce(0) { $0 + ($1.newestState?.rows.liveCount ?? 0) }
  }

  /// The row that currently follows `offset` others in a span. Like ``rowCount(of:)``, it is an
  /// estimate that needs no messages or locks.
  package func row(at offset: Int, in span: KeySpan, of relation: Int, isDescending: Bool)
    -> RangeRow?
  {
    let ranges = directory.ranges(of: relation, in: span)
    var skipped = offset
    for range in isDescending ? Array(ranges.reversed()) : Array(ranges) {
      guard let part = span.intersection(range.span), let rows = range.newestState?.rows,
        let row = rows.row(after: &skipped, in: part, isDescending: isDescending)
      else { continue }
      return row
    }
    return nil
  }

  /// The rows of all decided commits, without messages or locks.
  package func inspect(_ span: KeySpan = .all, of relation: Int) -> [RangeRow] {
    directory.ranges(of: relation, in: span).flatMap { range -> [RangeRow] in
      guard let part = span.intersection(range.span), let state = range.newestState else {
        return []
      }
      // A participant applies a commit later than its coordinator. Prepared writes are disjoint.
      var rows = state.rows
      for (id, record) in state.prepared {
        let decision = directory[record.coordinator]?.newestState?.decisions[id]
        if let timestamp = decision?.timestamp { rows.apply(record.mutation.writes, at: timestamp) }
      }
      return rows.read(part, at: .max)
    }
  }

  func beginTrace(of transaction: RangeTransaction) {
    if commits.count == Self.traceCountMax { commits.removeFirst() }
    commits.append(
      CommitTrace(
        transaction: transaction.owner.id, session: transaction.session,
        gateway: transaction.node, start: network.now))
  }

  func trace(_ transaction: Int, _ change: (inout CommitTrace) -> Void) {
    guard let index = commits.lastIndex(where: { $0.transaction == transaction }) else { return }
    change(&commits[index])
  }
}

extension RangeLeader {
  /// Records the first start and the first end of a step.
  func trace(_ phase: CommitTrace.Phase, of transaction: Int, isDone: Bool = false) {
    let step = CommitTrace.Step(phase: phase, range: range.id, node: node, start: network.now)
    store.trace(transaction) { trace in
      let known = trace.steps.lastIndex {
        $0.range == step.range && $0.node == step.node && $0.phase == phase
      }
      if known == nil { trace.steps.append(step) }
      let index = known ?? trace.steps.count - 1
      if isDone, trace.steps[index].end == nil { trace.steps[index].end = step.start }
    }
  }
}
