import EngineAPI
import Simulation

/// Determines which replicas have a ring's most recent writes. It reads the storage of the nodes
/// that are not stopped. For a stopped node, it infers the state from acknowledgments, hints and
/// crash losses.
struct RecentWrites {
  struct Write {
    var label: String
    var holders = NodeSet()
    /// Replicas that lack a part of the write that another node has.
    var lacking = NodeSet()
    /// Stopped replicas whose crash destroyed the only copies.
    var lost = NodeSet()
    /// Whether hints cover everything that the replicas lack.
    var isHinted = true
  }

  private struct Identity: Hashable {
    var table: UInt32
    var key: [UInt8]
  }

  private typealias State = (
    versions: [PartitionData?], hints: [(holder: Int, target: Int, entry: NodeStore.Entry)]
  )

  /// A hint that expires sooner than this may not be delivered.
  private static let hintLifetimeMinMilliseconds: Int64 = 120_000

  /// The recent writes, oldest first.
  private(set) var writes: [Write] = []
  private let cluster: RingCluster
  private var states: [Identity: State] = [:]
  /// By node: the records lost in its crash that have not been attributed to a write yet.
  private var lostCounts: [Int]

  init(_ cluster: RingCluster) {
    self.cluster = cluster
    lostCounts = cluster.members.map(\.lostRecordCount)
    for run in cluster.recentWrites.reversed() {
      var (write, absent) = (Write(label: run.label), NodeSet())
      let rounds = run.operations.filter { $0.kind == .write }
      for (update, round) in zip(run.updates, rounds) { add(update, round, to: &write, &absent) }
      write.holders = NodeSet(write.holders.nodes.filter { !absent.contains($0) })
      writes.insert(write, at: 0)
    }
  }

  private mutating func add(
    _ update: PartitionData, _ round: RingOperation, to write: inout Write, _ absent: inout NodeSet
  ) {
    guard let table = cluster.database.table(update.table) else { return }
    let replicas = cluster.placement.replicas(of: update.token, table.strategy)
    let state = state(of: update, on: replicas)
    let hints = state.hints.filter { $0.entry.updates == [update] }
    var lacking: [Int] = []
    for (node, own) in zip(replicas, state.versions) {
      let isPending = hints.contains { $0.target == node }
      let has = own.map { includes($0, update) } ?? wasStored(round, on: node, isPending: isPending)
      if has { write.holders.insert(node) } else { lacking.append(node) }
    }
    absent = absent.union(NodeSet(lacking))
    // A write that no node has, as after a truncation, is not a difference between replicas.
    guard lacking.count < replicas.count || !hints.isEmpty else {
      let stored = replicas.filter(round.responded.contains)
      if stored.allSatisfy({ cluster.members[$0].process == nil }) {
        write.lost = write.lost.union(NodeSet(stored))
      }
      return
    }
    write.lacking = write.lacking.union(NodeSet(lacking))
    let lasting = hints.filter {
      let age = cluster.members[$0.holder].time.nowMilliseconds - $0.entry.createdMilliseconds
      return age + Self.hintLifetimeMinMilliseconds < table.graceMilliseconds
    }
    if !lacking.allSatisfy(lasting.map(\.target).contains) { write.isHinted = false }
  }

  /// A node whose storage fails is treated like a stopped one, because `\nodes` must not fail.
  private mutating func state(of update: PartitionData, on replicas: [Int]) -> State {
    let identity = Identity(table: update.table, key: update.key)
    if let known = states[identity] { return known }
    let state: State = (
      replicas.map { try? cluster.version(of: update, on: $0) },
      (try? cluster.hints(about: update)) ?? []
    )
    states[identity] = state
    return state
  }

  /// Whether applying an update would change nothing.
  private func includes(_ own: PartitionData, _ update: PartitionData) -> Bool {
    cluster.database.merge(own.cells, update.cells) == own.cells
  }

  private mutating func wasStored(_ round: RingOperation, on node: Int, isPending: Bool) -> Bool {
    guard round.responded.contains(node) || round.hinted.contains(node) && !isPending else {
      return false
    }
    lostCounts[node] -= 1
    return lostCounts[node] < 0
  }
}
