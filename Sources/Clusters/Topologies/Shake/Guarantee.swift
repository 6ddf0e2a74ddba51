import EngineAPI
import Experiments
import Simulation

/// The evidence for a violation.
struct Witness: Equatable, Sendable, ExpressibleByStringInterpolation {
  var text: String
  /// When the clients got the responses that contradict each other. May be empty.
  var responseTimes: [Tick] = []

  init(_ text: String, at times: Tick?...) {
    (self.text, responseTimes) = (text, times.compactMap(\.self))
  }
  init(stringLiteral text: String) { self.text = text }
}

extension RingClients {
  /// They follow from the settings. A healthy cluster's requests supply only the defaults, so
  /// that a coordinator that waits for too few replicas cannot excuse itself.
  func guarantees(under schedule: ClusterSchedule) throws(EngineError)
    -> (summary: String, reasons: [(Guarantee, String?)])
  {
    func request(_ kind: RingOperation.Kind, of text: String) throws(EngineError) -> RingOperation {
      try trial.execute(workload.sessionSetup + [text])
      guard let operation = cluster.lastRun?.operations.last(where: { $0.kind == kind }) else {
        throw .cluster("'\(text)' did not reach a replica")
      }
      return operation
    }
    let write = try request(.write, of: workload.write(0, 0))
    let read = try request(.read, of: workload.read(0))
    let isDurable =
      cluster.settings.syncsEveryWrite
      ?? cluster.members.allSatisfy { $0.replica?.syncsEveryWrite == true }
    let replicas = counted(write.plan.replicas.count, "replica")
    let summary =
      "\(counted(cluster.members.count, "node")), \(replicas), "
      + "writes at \(level(of: write).name), reads at \(level(of: read).name), "
      + (write.plan.level.isSloppy ? "sloppy quorums, " : "")
      + (isDurable ? "fsync on every write" : "periodic fsync")
    let unsynced = isDurable ? nil : "a crash loses writes that are not yet synced to disk"
    let loss =
      schedule.hasSkew ? "with clock skew, a later write can get a lower timestamp" : unsynced
    let disjoint =
      alwaysOverlap(read, write) ? nil : "a read can miss every node that acknowledged a write"
    let disjointReads = alwaysOverlap(read, read) ? nil : "two reads can use different nodes"
    let unrepaired =
      cluster.settings.repairsOnRead
      ? nil : "without read repair, a read can return a value that few replicas have"
    let moves = schedule.steps.contains { $0.command != nil }
    let reasons: [(Guarantee, String?)] = [
      (.durability, loss), (.staleness, disjoint ?? loss),
      (.monotonicity, disjointReads ?? unrepaired ?? loss), (.validity, nil),
      (.linearizability, moves ? "a join or leave does not stream Paxos state" : unsynced),
      (.convergence, nil),
    ]
    return (summary, reasons.filter { $0.0 != .linearizability || workload.conditional != nil })
  }

  private func level(of request: RingOperation) -> ConsistencyLevel {
    let (ring, used) = (cluster.settings, request.plan.level)
    let count = (request.kind == .write ? ring.writeCount : ring.readCount).map {
      min($0, request.plan.replicas.count)
    }
    return workload.level ?? count.map { ring.isSloppy ?? used.isSloppy ? .sloppy($0) : .count($0) }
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
