import EngineAPI
import Simulation

/// A property that `\shake` checks in each schedule.
enum Guarantee: String, Sendable {
  case durability, staleness, monotonicity, validity, linearizability, convergence
  case uniqueness, agreement, recovery

  /// The guarantees that apply to a token ring.
  static let ofRing: [Guarantee] = [
    .durability, .staleness, .monotonicity, .validity, .linearizability, .convergence,
  ]

  var title: String {
    switch self {
    case .durability: "no acknowledged write is lost"
    case .staleness: "no read is stale"
    case .monotonicity: "reads never go back in time"
    case .validity: "refused writes never appear"
    case .linearizability: "compare-and-set is linearizable"
    case .convergence: "replicas converge after repair"
    case .uniqueness: "no duplicate or unknown values appear"
    case .agreement: "all nodes agree after healing"
    case .recovery: "writes and reads work after healing"
    }
  }
}

/// The guarantees that a configuration has. They follow from the requests that a healthy cluster
/// makes for one write and one read, and not from the results of the schedules.
struct Expectations {
  /// The replication, consistency levels and durability, in one line.
  let summary: String
  private let checked: [Guarantee]
  private let isDurable: Bool
  private let repairsOnRead: Bool
  private let readsOverlapWrites: Bool
  private let readsOverlapReads: Bool

  init(of target: RingTarget) throws(EngineError) {
    let engine = try target.openCluster(seed: 0)
    defer { withExtendedLifetime(engine) {} }
    let (cluster, workload) = (engine.cluster, target.workload)
    func request(_ kind: RingOperation.Kind, of text: String) throws(EngineError) -> RingOperation {
      try target.run([text], in: cluster)
      guard let operation = cluster.lastRun?.operations.last(where: { $0.kind == kind }) else {
        throw .cluster("'\(text)' did not reach a replica")
      }
      return operation
    }
    let write = try request(.write, of: workload.write(0, 0))
    let read = try request(.read, of: workload.read(0))
    checked = Guarantee.ofRing.filter { $0 != .linearizability || workload.conditional != nil }
    isDurable = cluster.members.allSatisfy { $0.replica?.syncsEveryWrite == true }
    repairsOnRead = cluster.settings.repairsOnRead
    readsOverlapWrites = Self.alwaysOverlap(read, write, in: cluster)
    readsOverlapReads = Self.alwaysOverlap(read, read, in: cluster)
    let replicas = counted(write.plan.replicas.count, "replica")
    summary =
      "\(counted(cluster.members.count, "node")), \(replicas), "
      + "writes at \(write.plan.level.name), reads at \(read.plan.level.name), "
      + (write.plan.level.isSloppy ? "sloppy quorums, " : "")
      + (isDurable ? "fsync on every write" : "periodic fsync")
  }

  /// Whether two requests always share a responding node, whichever nodes coordinate them.
  private static func alwaysOverlap(
    _ one: RingOperation, _ other: RingOperation, in cluster: RingCluster
  ) -> Bool {
    let nodes = cluster.members.indices
    func canSucceed(_ request: RingOperation, with responding: [Int]) -> Bool {
      nodes.contains { coordinator in
        cluster.plan(
          request.plan.table, token: request.token, at: request.plan.level, from: coordinator,
          isWrite: request.kind == .write
        ).requirement.isMet(by: NodeSet(responding))
      }
    }
    return !(0..<1 << nodes.count).contains { mask in
      canSucceed(one, with: nodes.filter { mask >> $0 & 1 == 1 })
        && canSucceed(other, with: nodes.filter { mask >> $0 & 1 == 0 })
    }
  }

  /// One entry for each guarantee that applies to the family, with no violations yet.
  func checks(hasSkew: Bool) -> [ShakeCheck] {
    let unsynced = isDurable ? nil : "a crash loses writes that are not yet synced to disk"
    let skewed = hasSkew ? "with clock skew, a later write can get a lower timestamp" : nil
    let disjoint = readsOverlapWrites ? nil : "a read can miss every node that acknowledged a write"
    let disjointReads = readsOverlapReads ? nil : "two reads can use different nodes"
    let unrepaired =
      repairsOnRead ? nil : "without read repair, a read can return a value that few replicas have"
    return checked.map { guarantee in
      let reason: String? =
        switch guarantee {
        case .durability: skewed ?? unsynced
        case .staleness: disjoint ?? skewed ?? unsynced
        case .monotonicity: disjointReads ?? unrepaired ?? skewed ?? unsynced
        case .linearizability: unsynced
        default: nil
        }
      return ShakeCheck(property: guarantee, isGuaranteed: reason == nil, reason: reason)
    }
  }
}
