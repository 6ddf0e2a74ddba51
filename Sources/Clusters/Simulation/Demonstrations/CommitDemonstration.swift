import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 2, in: 2...5, "number of participants")
private let downtime = Demonstration.Parameter.duration(
  "downtime", milliseconds: 2000, in: 1000...30_000, "how long the coordinator is down")

extension Demonstration {
  static let commitDemonstration = Demonstration(
    name: "2pc", summary: "two-phase commit: atomicity, and blocking when the coordinator crashes",
    parameters: [nodes, downtime]
  ) { CommitExperiment($0).report() }
}

/// Each participant has one row. Two more nodes coordinate transactions over all the rows.
private struct CommitExperiment {
  private static let latency = 5 * Ticks.millisecond

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private var participantCount: Int { settings[nodes] }
  /// The two coordinators.
  private var first: Int { participantCount }
  private var second: Int { participantCount + 1 }

  private func world(
    _ termination: CommitNode.TerminationProtocol,
    _ latency: Latency = .constant(CommitExperiment.latency),
    seed: UInt64? = nil
  ) -> World<CommitNode> {
    var world = World(
      (0..<participantCount + 2).map {
        CommitNode(id: $0, participantCount: participantCount, termination: termination)
      },
      latency: latency, seed: seed ?? settings.seed)
    world.start()
    return world
  }

  // Runs without faults.

  /// Measures the cost of one transaction.
  /// - Parameter refusing: the 1-based number of a participant that votes no; 0 for none.
  /// - Returns: the number of messages and of forced log writes.
  private func cost(refusing: Int) -> (messageCount: Int, recordCount: Int) {
    var world = world(.blocking)
    _ = world.submit(first, for: .write(key: 0, value: refusing))
    world.run(until: Ticks.second)
    return (world.messageCount, world.members.reduce(0) { $0 + $1.disk.records.count })
  }

  // Runs in which the coordinator crashes.

  private struct CoordinatorOutage {
    /// How long each participant's row was locked.
    var lockedFor: [Tick]
    /// The response to another transaction's client during the outage.
    var otherResponse: CommandResult?
  }

  /// The coordinator crashes when its decision has reached every participant but n2.
  private func coordinatorOutage(_ termination: CommitNode.TerminationProtocol) -> CoordinatorOutage
  {
    var world = world(termination)
    var absence = CoordinatorOutage(lockedFor: Array(repeating: 0, count: participantCount))
    let transaction = world.submit(first, for: .write(key: 0, value: 0))
    var (other, starts) = (-1, [Tick?](repeating: nil, count: participantCount))
    var isDecided = false
    while let happening = world.next(until: settings[downtime] + 3 * Ticks.second) {
      switch happening {
      case .step(first) where !isDecided:
        isDecided = world.members[first].node.outcomes[transaction] != nil
        guard isDecided else { break }
        world.apply(.cut(from: first, to: 1))
        world.wake(at: world.now + 2 * Self.latency, with: 0)
        world.wake(at: world.now + 2 * Self.latency + settings[downtime], with: 1)
      case .wake(0):
        world.stop(first)
        other = world.submit(second, for: .write(key: 0, value: 0))
      case .wake:
        world.apply(.heal)
        world.start(first)
      default: break
      }
      for node in 0..<participantCount {
        let isLocked = world.members[node].node.lockHolder?.transaction == transaction
        if isLocked, starts[node] == nil { starts[node] = world.now }
        if !isLocked, let start = starts[node], absence.lockedFor[node] == 0 {
          absence.lockedFor[node] = world.now - start
        }
      }
      for reply in world.takeReplies() where reply.request == other {
        absence.otherResponse = reply.result
      }
    }
    return absence
  }

  // Runs with random node restarts and link failures.

  /// - Returns: the number of runs that violated atomicity, and the number in which a row stayed
  ///   locked.
  private func violationCounts(_ termination: CommitNode.TerminationProtocol, runCount: Int) -> (
    halves: Int, stuck: Int
  ) {
    var random = settings.random(for: "restarts")
    var (nonAtomic, stuck) = (0, 0)
    for _ in 0..<runCount {
      var world = world(
        termination, .uniform(Ticks.millisecond, 30 * Ticks.millisecond), seed: random.next())
      for node in world.members.indices {
        world.members[node].disk.latency = .uniform(0, 3 * Ticks.millisecond)
      }
      for coordinator in [first, second] {
        let refusing = random.below(4) == 0 ? 1 + random.below(participantCount) : 0
        _ = world.submit(coordinator, for: .write(key: 0, value: refusing))
      }
      // One node crashes and restarts, and one link fails and heals.
      let node = random.below(world.nodeCount)
      let link = (random.below(world.nodeCount), random.below(world.nodeCount))
      let start = (1 + random.below(120)) * Ticks.millisecond
      for (number, delay) in [0, random.below(900), random.below(200), 1000].enumerated() {
        world.wake(at: start + delay * Ticks.millisecond, with: number)
      }
      while let happening = world.next(until: 5 * Ticks.second) {
        switch happening {
        case .wake(0): world.stop(node)
        case .wake(1): world.start(node)
        case .wake(2): if link.0 != link.1 { world.apply(.cut(from: link.0, to: link.1)) }
        case .wake: world.apply(.heal)
        case .step, .reply, .nothing: break
        }
      }
      if !CommitAgreement(world).holds { nonAtomic += 1 }
      if world.members.contains(where: { $0.node.lockHolder != nil }) { stuck += 1 }
    }
    return (nonAtomic, stuck)
  }

  // A saga, which holds no locks.

  /// Books a flight, a hotel and a car. The car is sold out, so the saga compensates.
  /// - Returns: the number of messages, how long the canceled bookings were visible, and how many
  ///   bookings remain.
  private func saga() -> (messageCount: Int, visibleFor: Tick, leftCount: Int) {
    var world = World(
      (0...3).map { SagaNode(id: $0, serviceCount: 3, isSoldOut: $0 == 3) },
      latency: .constant(Self.latency), seed: settings.seed)
    world.start()
    _ = world.submit(0, for: .write(key: 0, value: 1))
    var (start, last): (Tick?, Tick) = (nil, 0)
    while world.next(until: Ticks.second) != nil {
      guard world.members.contains(where: \.node.isBooked) else {
        if start != nil, last == 0 { last = world.now }
        continue
      }
      start = start ?? world.now
    }
    return (
      world.messageCount, last - (start ?? last), world.members.count(where: \.node.isBooked)
    )
  }

  // The report.

  private func costVerdicts() -> [Verdict] {
    let (commit, abort) = (cost(refusing: 0), cost(refusing: 2))
    let n = participantCount
    return [
      Verdict("messages per commit, 4n", commit.messageCount, expected: 4 * n),
      Verdict("forced log writes, 2n + 1", commit.recordCount, expected: 2 * n + 1),
      Verdict("messages if one votes no, 4n - 2", abort.messageCount, expected: 4 * n - 2),
    ]
  }

  private func safetyVerdicts() -> [Verdict] {
    let count = settings.count(2000, quick: 300)
    let right = violationCounts(.cooperative, runCount: count)
    let heuristic = violationCounts(.heuristicAbort, runCount: count)
    let modelSize = settings.isQuick ? 3 : 5
    let model = CommitModel(participantCount: modelSize).explore()
    return [
      Verdict("atomic in \(count) faulty runs", holds: right.halves == 0),
      Verdict("every lock is released", holds: right.stuck == 0),
      Verdict("atomic with heuristic aborts", holds: heuristic.halves == 0, expected: false),
      Verdict(
        "states of \(modelSize) participants", model.stateCount,
        expected: modelSize == 3 ? 288 : 8832
      ).from(.model),
      Verdict("atomic in every state", holds: model.isAtomic).from(.model),
    ]
  }

  func report() -> DemonstrationReport {
    let (waiting, asking) = (coordinatorOutage(.blocking), coordinatorOutage(.cooperative))
    let saga = saga()
    let names = ["waits for the coordinator", "asks the other participants"]
    let rows = zip(names, [waiting, asking]).map { name, run in
      [FigureText(name)] + run.lockedFor.prefix(2).map { FigureText(Ticks.text($0)) }
    }
    let second = Double(Ticks.second)
    let others = [
      Verdict(
        "n2 blocks for the downtime", Double(waiting.lockedFor[1]) / second,
        expected: Double(settings[downtime]) / second, within: 0.25, unit: " s"),
      Verdict(
        "another transaction can commit", holds: waiting.otherResponse == .done, expected: false),
      Verdict("saga: messages, 3 steps, 2 undone", saga.messageCount, expected: 10),
      Verdict("saga: bookings left behind", saga.leftCount, expected: 0),
      Verdict("saga: isolation", holds: saga.visibleFor == 0, expected: false),
    ]
    return DemonstrationReport(
      "A transaction updates one row on each of \(participantCount) participants. Its coordinator "
        + "crashes after it decides to commit, before n2 learns the decision.",
      figures: [.results(["an in-doubt participant", "n1 locked for", "n2 locked for"], rows)],
      verdicts: costVerdicts() + safetyVerdicts() + others,
      conclusion: "a participant that voted yes must wait: its row was locked for "
        + "\(Ticks.text(waiting.lockedFor[1])), or \(Ticks.text(asking.lockedFor[1])) if it could "
        + "ask the others; a saga takes no locks, but its bookings were visible for "
        + "\(Ticks.text(saga.visibleFor)) before they were compensated")
  }
}
