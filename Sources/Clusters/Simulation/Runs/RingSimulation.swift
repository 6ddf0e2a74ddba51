/// Runs a leaderless cluster under faults. Checks that reads see acknowledged writes, and that the
/// replicas converge.
enum RingSimulation {
  /// Deliberate implementation bugs.
  enum Defect: String, CaseIterable, Sendable {
    /// Reports writes as durable without syncing them.
    case skipsSync = "skip-fsync"
    /// Uses R = W = 1, so read and write quorums need not overlap.
    case smallQuorum = "small-quorum"
    /// Never repairs the writes that a replica missed.
    case repairsNothing = "no-repair"
  }

  static let settlingTime = 4 * Ticks.second

  static func options(for subject: SimulationSubject) -> RingOptions {
    var options = RingOptions()
    options.antiEntropyInterval = 300 * Ticks.millisecond
    switch subject.defect.flatMap({ Defect(rawValue: $0) }) {
    case .smallQuorum?: (options.readCount, options.writeCount) = (1, 1)
    case .repairsNothing?:
      (options.usesHintedHandoff, options.usesReadRepair, options.antiEntropyInterval) = (
        false, false, nil
      )
    case .skipsSync?, nil: break
    }
    return options
  }

  /// A run whose nodes have just started.
  static func start(_ schedule: Schedule) -> SimulationRun<RingNode> {
    let options = options(for: schedule.subject)
    let count = schedule.nodeCount
    let nodes = (0..<count).map { RingNode(id: $0, nodeCount: count, options: options) }
    var world = World(nodes, latency: NetworkProfile.calm.latency, seed: schedule.seed)
    world.network.set(NetworkProfile(seed: schedule.seed))
    for node in world.members.indices {
      world.members[node].disk.latency = .uniform(0, 2 * Ticks.millisecond)
      world.members[node].disk.liesAboutSyncs =
        schedule.subject.defect == Defect.skipsSync.rawValue
    }
    var workload = Workload(clientCount: schedule.clientCount)
    (workload.swapShare, workload.keyCount) = (0, 4)
    var trial = SimulationRun(world, workload, following: schedule)
    trial.start()
    return trial
  }

  static func run(_ schedule: Schedule, recording receive: ((Recording) -> Void)? = nil)
    -> SimulationResult
  {
    var trial = start(schedule)
    if receive != nil { trial.record("\(schedule.subject)") { $0.storeDescription } }
    defer { if let recording = trial.recording { receive?(recording) } }
    _ = trial.run(until: schedule.duration)
    _ = trial.settle(for: settlingTime)
    let end = trial.world
    var occurrences: [String] = []
    if end.members.contains(where: { !$0.disk.records.isEmpty && $0.incarnation > 1 }) {
      occurrences.append("a node restarted")
    }
    if trial.history.operations.contains(where: { !$0.hasSucceeded }) {
      occurrences.append("too few replicas responded")
    }
    return SimulationResult(
      broken: trial.history.staleRead ?? difference(in: end), history: trial.history,
      traceHash: end.trace.hash, eventCount: end.eventCount, occurrences: occurrences)
  }

  /// Checks that all replicas of each key are equal; returns the violation, if any.
  static func difference(in world: World<RingNode>) -> String? {
    let nodes = world.members.map(\.node)
    for key in 0..<(nodes.map(\.cells.count).max() ?? 0) {
      let replicas = nodes[0].preferenceList(of: key).prefix(nodes[0].options.replicaCount)
      guard let first = replicas.first else { continue }
      for other in replicas.dropFirst()
      where nodes[first].cell(of: key) != nodes[other].cell(of: key) {
        return "convergence: all faults are healed, but n\(first + 1) and n\(other + 1) still "
          + "differ in k\(key)"
      }
    }
    return nil
  }
}
