import EngineAPI
import Simulation

/// One node's copy of a range, while the node runs.
final class RangeReplica: RaftStateMachine {
  unowned let store: RangeCluster
  let range: ReplicatedRange
  let node: Int
  private(set) var state = RangeState()
  /// The index of the last applied command or snapshot; 0 while the replica has no state.
  private(set) var appliedIndex = 0
  /// The replica has every commit up to this timestamp.
  var safeTime: Tick = .min
  private(set) var leadership: RangeLeader?
  private(set) var knowsLeader = false
  /// The locks that a split has passed on. They are valid only for the range's first leader.
  private var inheritedLocks: [LockHolder] = []
  private var cachedTail: LogTail?

  init(of range: ReplicatedRange, on node: Int, _ store: RangeCluster) {
    (self.range, self.node, self.store) = (range, node, store)
  }

  func apply(_ payload: [UInt8], at index: Int) {
    guard let command = decode(payload, RangeCommand.read) else { return }
    // A deposed leader can apply its successor's entries before it is notified of the change.
    resignIfDeposed()
    assert(leadership == nil || isOnMajority(index), "1: a majority stores an applied entry")
    let upper = state.apply(command)
    appliedIndex = index
    store.didUpdate(state)
    if case .split(_, let id, let voters, _) = command, let upper {
      startChild(id, with: upper, on: voters)
    }
    leadership?.didApply(command)
  }

  private func isOnMajority(_ index: Int) -> Bool {
    let membership = range.group.nodes[node].membership
    // The same step may have applied a later change of one member.
    let count = membership.voters.nodes.count { membership[$0]?.matchIndex ?? 0 >= index }
    return count >= Quorum.size(of: membership.voters.count)
      || membership.voters != leadership?.voters
  }

  /// This also runs when a restart replays the split, and then changes nothing.
  private func startChild(_ id: Int, with upper: RangeState, on voters: NodeSet) {
    let child = store.cluster.attempt(on: node) { () throws(EngineError) in
      try store.registerSplit(of: range, child: id, upper.span, on: voters, by: node)
    }
    guard let child = child ?? nil else { return }
    child.range.group.initialize(node, voters: voters) { upper.encoded }
    guard child.range.group[node]?.currentTerm == 0 else { return }
    child.safeTime = safeTime
    child.inheritedLocks = leadership?.holders.compactMap { $0.clipped(to: upper.span) } ?? []
    if range.group[node]?.isLeader == true { child.range.group.campaign(node) }
  }

  func snapshot() -> [UInt8] { state.encoded }

  func restore(_ snapshot: [UInt8], at index: Int) {
    guard let restored = decode(snapshot, RangeState.read) else { return }
    (state, appliedIndex) = (restored, index)
    store.didUpdate(state)
  }

  private func decode<Value>(
    _ bytes: [UInt8], _ read: (inout RecordReader) throws(RecordError) -> Value
  ) -> Value? {
    do throws(EngineError) {
      return try RecordReader.decode(bytes, of: "the log of range \(range.name)", read)
    } catch {
      fail(error)
      return nil
    }
  }

  func fail(_ error: EngineError) { store.cluster.crash(node, because: error) }

  func leadershipChanged() {
    resignIfDeposed()
    knowsLeader = range.group[node]?.leader != nil
    store.balancer.wake()
    guard leadership == nil, range.group.isReadyLeader(node) else { return }
    let (term, locks) = (range.group.nodes[node].currentTerm, exchange(&inheritedLocks, with: []))
    leadership = RangeLeader(self, term: term, holders: term == 1 ? locks : [])
    leadership?.start()
  }

  private func resignIfDeposed() {
    guard let term = leadership?.term, let raft = range.group[node] else { return }
    if !raft.isLeader || raft.currentTerm != term { resign() }
  }

  func resign() { leadership.take()?.stop() }

  /// Runs after each step of the Raft member.
  func didStep() {
    cachedTail = nil
    leadership?.didStep()
  }

  /// Every typed statement reads the tails of all replicas, of which few have changed.
  var tail: LogTail {
    if let cachedTail { return cachedTail }
    let label: FigureText = leadership == nil ? " \(range.name)" : "★\(range.name)"
    var tail = range.group.nodes.tail(of: node, name: range.name, label: label)
    // A captured log would be copied by the next append.
    tail.contains = { [weak nodes = range.group.nodes, node] entry in
      guard let log = nodes?[node].log, entry.position >= log.snapshotIndex else { return nil }
      return log.term(at: entry.position) == entry.term
    }
    cachedTail = tail
    return tail
  }

  // MARK: - Requests

  func receive(_ request: RangeRequest) {
    guard case .snapshot(let timestamp, true) = request.operation, timestamp <= safeTime else {
      leadership?.receive(request)
      return
    }
    request.reply(refusal(of: request, at: timestamp) ?? .done(read(request, at: timestamp)))
  }

  func refusal(of request: RangeRequest, at timestamp: Tick = .max) -> RangeReply? {
    guard state.span.contains(request.part.bounds) else { return .wrongRange }
    guard timestamp >= state.horizon else { return .failed(.snapshotTooOld) }
    let isOutdated =
      state.isDropped && timestamp >= state.lastCommit
      || range.relation != RangeCluster.systemRelation
        && state.schemaVersion(at: timestamp) > request.owner.schemaVersion
    return isOutdated ? .failed(.schemaChanged) : nil
  }

  func read(_ request: RangeRequest, at timestamp: Tick) -> RangeResult {
    RangeResult(rows: request.part.keys.spans.flatMap { state.rows.read($0, at: timestamp) })
  }
}
