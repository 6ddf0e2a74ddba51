import EngineAPI

/// Runs Raft and its leader-follower variants under faults. Checks the five safety properties after
/// every step, the client history, and that all nodes agree at the end.
enum RaftSimulation {
  /// The time that the cluster gets to converge after all faults are healed.
  static let settlingTime = 2 * Ticks.second

  static func options(for subject: SimulationSubject) -> RaftOptions {
    var options = RaftOptions()
    options.entryCountPerSnapshot = 40
    options.defect = subject.defect.flatMap { RaftOptions.Defect(rawValue: $0) }
    switch subject.replication {
    case .asynchronous: (options.acknowledgement, options.reads) = (.leader, .local)
    case .semiSynchronous: (options.acknowledgement, options.reads) = (.followers(1), .local)
    case .synchronous: (options.acknowledgement, options.reads) = (.all, .local)
    case .raft, .quorum: break
    }
    return options
  }

  /// Randomizes the options by seed, because correctness must not depend on them. Narrow election
  /// timeout ranges expose more bugs than the defaults.
  static func randomize(_ options: inout RaftOptions, _ seed: UInt64) {
    var random = RandomStreams.stream("options", seed)
    options.usesPreVote = random.chance(1, in: 2)
    options.checksQuorum = random.chance(1, in: 2)
    options.sendsConflictHints = random.chance(3, in: 4)
    options.announcesCommits = random.chance(1, in: 2)
    if options.reads == .confirmed, options.checksQuorum, random.chance(1, in: 2) {
      options.reads = .lease
    }
    if random.chance(1, in: 4) { options.entryCountPerMessageMax = 1 }
    if random.chance(1, in: 3) {
      options.electionTimeout = 100 * Ticks.millisecond...120 * Ticks.millisecond
      options.heartbeatInterval = 40 * Ticks.millisecond
    }
  }

  private static func world(for schedule: Schedule, _ options: RaftOptions) -> World<RaftNode> {
    let voters = NodeSet(count: schedule.nodeCount)
    let nodes = (0..<schedule.nodeCount).map { RaftNode(id: $0, voters: voters, options: options) }
    var world = World(nodes, latency: NetworkProfile.calm.latency, seed: schedule.seed)
    world.network.set(NetworkProfile(seed: schedule.seed))
    for node in world.members.indices {
      world.members[node].disk.latency = .uniform(0, 2 * Ticks.millisecond)
      world.members[node].disk.liesAboutSyncs = options.defect == .skipsSync
    }
    return world
  }

  /// A run whose nodes have just started.
  static func start(_ schedule: Schedule) -> SimulationRun<RaftNode> {
    var options = options(for: schedule.subject)
    randomize(&options, schedule.seed)
    let isReplicated = schedule.subject.replication == .raft
    let changesNodes = isReplicated && schedule.seed % 3 == 0 && schedule.clientCount > 0
    // Without the load of clients, a backlog would otherwise always fit into one message.
    if schedule.clientCount == 0, schedule.seed % 3 > 0 { options.entryCountPerMessageMax = 1 }
    // Without pre-vote and quorum checks, removed nodes would keep deposing the leader. Snapshots
    // are disabled because a sole voter's entries are checked only after they are synced, and must
    // still be in the log then.
    if changesNodes {
      (options.usesPreVote, options.checksQuorum) = (true, true)
      options.entryCountPerSnapshot = .max
    }
    var workload = Workload(clientCount: schedule.clientCount)
    // Spread the load over several keys, because each key's history is checked separately and long
    // ones are slow.
    workload.keyCount = 8
    if changesNodes { workload.changeShare = 0.1 }
    if !isReplicated { workload.swapShare = 0 }
    var trial = SimulationRun(world(for: schedule, options), workload, following: schedule)
    trial.start(clientsAfter: 200 * Ticks.millisecond)
    return trial
  }

  static func run(_ schedule: Schedule, recording receive: ((Recording) -> Void)? = nil)
    -> SimulationResult
  {
    let isReplicated = schedule.subject.replication == .raft
    var trial = start(schedule)
    if receive != nil { trial.record("\(schedule.subject)") { $0.roleDescription } }
    defer { if let recording = trial.recording { receive?(recording) } }

    var invariants = RaftInvariants(nodeCount: schedule.nodeCount)
    var (lastTerm, changeCount, hasSnapshot, wasJoint) = (0, 0, false, false)
    func inspect(_ world: World<RaftNode>, _ node: Int) -> String? {
      let member = world.members[node]
      if member.node.isLeader, member.node.currentTerm > lastTerm {
        (lastTerm, changeCount) = (member.node.currentTerm, changeCount + 1)
      }
      hasSnapshot = hasSnapshot || member.node.log.snapshotIndex > 0
      wasJoint = wasJoint || member.node.membership.isJoint
      return invariants.check(
        member.node, life: member.incarnation, world.effects.records,
        isSynced: member.disk.busyUntil <= world.now)
    }
    var broken =
      trial.run(until: schedule.duration, inspect) ?? trial.settle(for: settlingTime, inspect)
    // Candidates with short logs can spoil several elections in a row.
    for _ in 0..<4 where broken == nil && disagreement(in: trial.world) != nil {
      broken = trial.run(until: trial.world.now + settlingTime, inspect)
    }
    let end = trial.world
    let judged =
      broken ?? disagreement(in: end) ?? lostWrite(trial.history, invariants.committedCommands)
      ?? (isReplicated ? trial.history.linearizabilityViolation : nil)
    var occurrences: [String] = []
    if changeCount > 1 { occurrences.append("the leader changed") }
    if hasSnapshot { occurrences.append("a snapshot was taken") }
    if wasJoint { occurrences.append("a membership change used joint consensus") }
    if trial.history.operations.contains(where: { $0.response == nil }) {
      occurrences.append("at least one request went unanswered")
    }
    return SimulationResult(
      broken: judged, history: trial.history, traceHash: end.trace.hash,
      eventCount: end.eventCount, occurrences: occurrences)
  }

  /// Checks that the healed cluster has a leader and that all members have the same state; returns
  /// the violation, if any.
  private static func disagreement(in world: World<RaftNode>) -> String? {
    let nodes = world.members.map(\.node)
    guard let leader = world.leader.map({ nodes[$0] }) else {
      return "liveness: all faults are healed, but there is no leader"
    }
    for node in nodes where leader.membership.members.contains(node.id) {
      guard node.lastApplied == leader.lastApplied, node.registers == leader.registers else {
        return "agreement: the state of n\(node.id + 1) differs from that of the leader, "
          + "n\(leader.id + 1)"
      }
    }
    return nil
  }

  /// Checks that every acknowledged write is in the committed log; returns the violation, if any.
  static func lostWrite(_ history: ClientHistory, _ committed: [Command]) -> String? {
    let kept = Set(committed)
    let lost = history.operations.first { operation in
      switch (operation.command, operation.response) {
      case (.write, .done?), (.compareAndSet, .swapped(true)?): !kept.contains(operation.command)
      default: false
      }
    }
    return lost.map { operation in
      "durability: a write acknowledged at \(Ticks.text(operation.endTime ?? 0)) was lost"
    }
  }
}
