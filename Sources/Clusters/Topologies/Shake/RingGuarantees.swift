import EngineAPI
import Simulation

/// Why a ring may lack a guarantee. The reasons follow from the settings. A healthy cluster's
/// requests supply only the defaults, so that a coordinator that waits for too few replicas cannot
/// excuse itself.
struct RingGuarantees {
  static let disjointReason = "a read can miss every node that acknowledged a write"

  private let cluster: RingCluster
  private let chosenLevel: ConsistencyLevel?
  private let write: RingOperation
  private let read: RingOperation

  /// It writes to the trial's cluster, which must then run no schedule.
  init(_ trial: Trial, _ plan: RingPlan) throws(EngineError) {
    let cluster = try RingRecovery(trial).cluster
    func request(_ kind: RingOperation.Kind, of text: String) throws(EngineError) -> RingOperation {
      try trial.execute(plan.profile.sessionSetup + [text])
      guard let operation = cluster.lastRun?.operations.last(where: { $0.kind == kind }) else {
        throw .cluster("'\(text)' did not reach a replica")
      }
      return operation
    }
    try trial.execute(plan.schema)
    self.cluster = cluster
    chosenLevel = plan.profile.level
    write = try request(.write, of: plan.write(0, 0))
    read = try request(.read, of: plan.read(0))
  }

  var summary: String {
    "\(counted(cluster.members.count, "node")), \(counted(write.plan.replicas.count, "replica")), "
      + "writes at \(level(of: write).name), reads at \(level(of: read).name), "
      + (write.plan.level.isSloppy ? "sloppy quorums, " : "")
      + (unsyncedReason == nil ? "fsync on every write" : "periodic fsync")
  }

  var unsyncedReason: String? {
    let isDurable =
      cluster.settings.syncsEveryWrite
      ?? cluster.members.allSatisfy { $0.replica?.syncsEveryWrite == true }
    return isDurable ? nil : "a crash loses writes that are not yet synced to disk"
  }

  /// Why a register can lose an acknowledged write.
  func lossReason(under schedule: ClusterSchedule) -> String? {
    schedule.hasSkew ? "with clock skew, a later write can get a lower timestamp" : unsyncedReason
  }

  var staleReason: String? { alwaysOverlap(read, write) ? nil : Self.disjointReason }

  /// Why a read can return an older value than an earlier read.
  var orderReason: String? {
    guard alwaysOverlap(read, read) else { return "two reads can use different nodes" }
    return cluster.settings.repairsOnRead
      ? nil : "without read repair, a read can return a value that few replicas have"
  }

  private func level(of request: RingOperation) -> ConsistencyLevel {
    let (ring, used) = (cluster.settings, request.plan.level)
    let count = (request.kind == .write ? ring.writeCount : ring.readCount).map {
      min($0, request.plan.replicas.count)
    }
    return chosenLevel ?? count.map { ring.isSloppy ?? used.isSloppy ? .sloppy($0) : .count($0) }
      ?? used
  }

  /// Whether two requests always share a responding node, whichever nodes coordinate them.
  private func alwaysOverlap(_ one: RingOperation, _ other: RingOperation) -> Bool {
    let nodes = cluster.members.indices
    func canSucceed(_ request: RingOperation, with responding: [Int]) -> Bool {
      nodes.contains { coordinator in
        cluster.plan(
          request.plan.table, token: request.token, at: level(of: request), from: coordinator,
          isWrite: request.kind == .write
        ).requirement.isMet(by: NodeSet(responding))
      }
    }
    return !(0..<1 << nodes.count).contains { mask in
      canSucceed(one, with: nodes.filter { mask >> $0 & 1 == 1 })
        && canSucceed(other, with: nodes.filter { mask >> $0 & 1 == 0 })
    }
  }
}
