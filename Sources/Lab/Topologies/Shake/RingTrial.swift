import EngineAPI
import Simulation

/// One run of a schedule on a new cluster: faults and requests, then healing, hint delivery and
/// repair, and then a read of every key.
struct RingTrial {
  /// The longest wait for gossip and hints, for a repair, or for a final read.
  private static let waitMax = 120 * Ticks.second

  private(set) var result = TrialResult()

  init(_ schedule: ClusterSchedule, on target: RingTarget, isRecorded: Bool = false)
    throws(EngineError)
  {
    let engine = try target.openCluster(seed: schedule.seed)
    defer { withExtendedLifetime(engine) {} }
    let (cluster, conditional) = (engine.cluster, target.workload.conditional)
    if let conditional {
      try target.run([conditional.create(ClusterSchedule.conditionalKey, 0)], in: cluster)
    }
    for member in cluster.members { try member.sync() }
    let clients = RingClients(cluster, target.workload)
    let requests = schedule.requests(hasConditionals: conditional != nil)
    let recorder = isRecorded ? Self.recorder("\(target.subject)", cluster) : nil
    try Self.play(schedule.steps, requests, cluster, clients, recorder)
    try Self.heal(cluster, recorder)
    result.recording = recorder?.finish(with: clients.history.operations)
    result.totals.unansweredCount = clients.openCount
    result.totals.divergentCount = try Self.divergentCount(in: cluster)
    try Self.repair(cluster)
    let remainingCount = try Self.divergentCount(in: cluster)
    try Self.readFinalState(cluster, clients)
    if let failure = clients.failure { throw failure }
    (result.totals.unavailableCount, result.totals.timeoutCount) = (
      clients.unavailableCount, clients.timeoutCount
    )
    result.operationCount = clients.history.entries.count
    result.eventCount = cluster.network.eventCount
    result.violations = clients.history.violations
    if remainingCount > 0 {
      result.violations[.convergence] =
        "replicas still differed in \(counted(remainingCount, "partition")) after repair"
    }
  }

  private static func recorder(_ title: String, _ cluster: RingCluster) -> TrialRecorder {
    let members = cluster.members
    return TrialRecorder(title, cluster.network, nodeCount: members.count) { node in
      let hintCount = members.reduce(0) { $0 + members[node].hintCount(for: $1.id) }
      var text: FigureText = "sees \(cluster.gossip.liveNodes[node].count) of \(members.count) up"
      if hintCount > 0 { text.append(", " + counted(hintCount, "hint"), .warning) }
      return text
    }
  }

  private static func play(
    _ steps: [Schedule.Step], _ requests: [ClusterSchedule.Request], _ cluster: RingCluster,
    _ clients: RingClients, _ recorder: TrialRecorder?
  ) throws(EngineError) {
    let (start, network) = (cluster.network.now, cluster.network)
    var steps = steps[...]
    func applyFaults(until time: Tick) throws(EngineError) {
      while let step = steps.first, step.time <= time {
        network.run(until: start + step.time)
        try cluster.apply(steps.removeFirst().fault)
        recorder?.observe()
      }
    }
    for request in requests.sorted(by: { $0.time < $1.time }) {
      try applyFaults(until: request.time)
      network.run(until: start + request.time)
      try clients.send(request.kind, key: request.key, preferring: request.coordinator)
      recorder?.observe()
    }
    try applyFaults(until: .max)
  }

  /// Ends all faults. Then it waits for requests to time out, and for gossip and hints.
  private static func heal(_ cluster: RingCluster, _ recorder: TrialRecorder?) throws(EngineError) {
    let (network, members) = (cluster.network, cluster.members)
    network.run(until: network.now + 100 * Ticks.millisecond)
    try cluster.apply(.heal)
    for member in members { try cluster.apply(.start(member.id)) }
    recorder?.observe()
    network.run(until: network.now + RingCluster.readTimeout + RingCluster.writeTimeout)
    network.run(until: network.now + waitMax) {
      members.allSatisfy { member in
        cluster.gossip.liveNodes[member.id].count == members.count
          && members.allSatisfy { member.hintCount(for: $0.id) == 0 }
      }
    }
  }

  /// Repairs each node's primary ranges, which together cover the ring.
  private static func repair(_ cluster: RingCluster) throws(EngineError) {
    for table in cluster.database.tables {
      for member in cluster.members {
        let run = try cluster.begin("repair", at: member.id, isBlocking: true)
        _ = try run.waiter.wait { cluster.repair(table, isPrimaryOnly: true, run, done: $0) }
      }
    }
  }

  /// The number of partitions whose replicas do not all store the same cells.
  private static func divergentCount(in cluster: RingCluster) throws(EngineError) -> Int {
    var count = 0
    for table in cluster.database.tables {
      var copies: [[UInt8]: [Int: PartitionData]] = [:]
      for member in cluster.members {
        try member.replica?.forEachPartition(of: table.id) {
          copies[$0.key, default: [:]][member.id] = $0
        }
      }
      count += copies.values.count { byNode in
        guard let token = byNode.values.first?.token else { return false }
        return Set(cluster.placement.replicas(of: token, table.strategy).map { byNode[$0]?.cells })
          .count > 1
      }
    }
    return count
  }

  private static func readFinalState(_ cluster: RingCluster, _ clients: RingClients)
    throws(EngineError)
  {
    let (network, unansweredCount) = (cluster.network, clients.openCount)
    clients.isFinal = true
    for key in Set(clients.history.entries.map(\.key)).sorted() {
      let isSerial = key == ClusterSchedule.conditionalKey
      try clients.send(isSerial ? .serialRead : .read, key: key, preferring: 0)
      network.run(until: network.now + waitMax) { clients.openCount == unansweredCount }
    }
  }
}
