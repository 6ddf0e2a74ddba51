import EngineAPI
import Simulation

/// Random faults for a leaderless ring.
extension ClusterSchedule {
  /// Most faults of ``FaultGenerator`` last less than a second. Stretched 8 times they outlast a
  /// request's timeout, and stretched 60 times they let gossip mark nodes down.
  private static let scales = [1, 1, 8, 60]
  /// A long schedule ends with a partition of this length, so that requests become unavailable.
  private static let outageLength = 30 * Ticks.second

  mutating func addRingFaults(skew: Tick) {
    var random = random(stream: 1)
    let scale = Self.scales[random.below(Self.scales.count)]
    var generator = FaultGenerator(nodeCount: nodeCount, duration: duration, seed: seed)
    let general = generator.steps(meanPause: 400 * Ticks.millisecond)
    duration *= scale
    var all = general.map { Schedule.Step($0.time * scale, $0.fault) }
    for start in bursts where random.chance(1, in: 3) { all += interruption(at: start, &random) }
    if let start = bursts.max(), start > Self.outageLength, nodeCount > 2 {
      let node = random.below(nodeCount)
      let pair = [node, (node + 1 + random.below(nodeCount - 1)) % nodeCount].sorted()
      let others = (0..<nodeCount).filter { !pair.contains($0) }
      all += [.init(start - Self.outageLength, .partition([pair, others]))]
    }
    if random.chance(1, in: 4) {
      all += powerFailure(at: (1 + random.below(duration / Ticks.millisecond)) * Ticks.millisecond)
    }
    add(skews(upTo: skew, &random) + all)
  }

  /// Crashes all nodes at once, and restarts them.
  func powerFailure(at time: Tick) -> [Schedule.Step] {
    (0..<nodeCount).map { .init(time, .stop($0)) }
      + (0..<nodeCount).map { .init(time + 50 * Ticks.millisecond, .start($0)) }
  }

  /// Crashes or isolates one node in the middle of a burst, which leaves writes half done.
  func interruption(at start: Tick, _ random: inout SeededRandom) -> [Schedule.Step] {
    let node = random.below(nodeCount)
    let slotCount = Self.burstLength / 2 / Self.resolution
    let time = start + random.below(slotCount) * Self.resolution
    let end = time + (1 + random.below(slotCount)) * Self.resolution
    let others = (0..<nodeCount).filter { $0 != node }
    return others.isEmpty || random.chance(1, in: 3)
      ? [.init(time, .stop(node)), .init(end, .start(node))]
      : [.init(time, .partition([[node], others])), .init(end, .heal)]
  }

  private func skews(upTo skew: Tick, _ random: inout SeededRandom) -> [Schedule.Step] {
    guard skew > 0 else { return [] }
    return (0..<nodeCount).map { .init(0, .skew($0, by: skew * random.below(11) / 10)) }
  }
}

/// Random faults for a cluster with leaders, and commands for any cluster.
extension ClusterSchedule {
  /// A node joins, and some try to leave. Each command comes with a burst of requests.
  mutating func addMembershipChanges(leaveCount: Int) {
    var random = random(stream: 100)
    let leaving = (0..<leaveCount).map { _ in Fault.name(of: random.below(nodeCount + 1)) }
    let commands = [ClusterCommand.join] + leaving.map(ClusterCommand.leave)
    for (time, command) in zip(bursts.prefix(3).sorted(), commands) {
      steps.append(Step(time: time + random.below(8) * Ticks.millisecond, command: command))
    }
    add([])
  }

  /// Crashes coordinators in the middle of two-phase commit.
  mutating func addCommitCrashes() {
    var random = random(stream: 101)
    for time in bursts where random.chance(1, in: 4) {
      let (node, phase) = (random.below(nodeCount), CommitTrap.Phase.allCases[random.below(2)])
      steps.append(Step(time: time, command: .stopDuringCommit(Fault.name(of: node), phase)))
      add([.init(time + Ticks.second, .start(node))])
    }
  }

  /// The faults of ``FaultGenerator`` are stretched to last up to three failovers. The others are
  /// timed to hit a burst of requests.
  mutating func addLeaderFaults(failoverTime: Tick) {
    let scale = max(1, min(failoverTime, 100 * Ticks.second) * 4 / Ticks.second)
    duration *= scale
    var random = random(stream: 1)
    var steps: [Schedule.Step] = []
    if random.chance(2, in: 3) {
      var generator = FaultGenerator(nodeCount: nodeCount, duration: 2 * Ticks.second, seed: seed)
      steps = generator.steps(meanPause: 400 * Ticks.millisecond).map {
        Schedule.Step($0.time * scale, $0.fault)
      }
    }
    for start in bursts.sorted() {
      switch random.below(18) {
      case 0..<3: steps += interruption(at: start, &random)
      case 3..<7: steps += isolation(at: start, failoverTime, &random)
      case 7: steps += handover(at: start, failoverTime, &random)
      default: continue
      }
    }
    if random.chance(1, in: 4), let start = bursts.first {
      steps += powerFailure(at: start + random.below(20) * Ticks.millisecond)
    }
    add(steps)
  }

  /// From one to three times the failover time, in whole milliseconds.
  private func outage(_ failoverTime: Tick, _ random: inout SeededRandom) -> Tick {
    failoverTime * (10 + random.below(21)) / 10 / Ticks.millisecond * Ticks.millisecond
  }

  /// Cuts off one node just before a burst, for long enough that it is replaced. It may also crash
  /// after the burst.
  private func isolation(at start: Tick, _ failoverTime: Tick, _ random: inout SeededRandom)
    -> [Schedule.Step]
  {
    let node = random.chance(1, in: 3) ? 0 : random.below(nodeCount)
    let sides = [[node], (0..<nodeCount).filter { $0 != node }].filter { !$0.isEmpty }
    let end = start + outage(failoverTime, &random)
    var steps: [Schedule.Step] = [.init(start, .partition(sides)), .init(end, .heal)]
    if random.chance(1, in: 2) {
      steps += [.init(start + 50 * Ticks.millisecond, .stop(node)), .init(end, .start(node))]
    }
    return steps
  }

  /// Leaves one node alone during a burst, and afterward runs only the nodes that missed the burst.
  private func handover(at start: Tick, _ failoverTime: Tick, _ random: inout SeededRandom)
    -> [Schedule.Step]
  {
    var nodes = Array(0..<nodeCount)
    random.shuffle(&nodes)
    let (change, last) = (start + 100 * Ticks.millisecond, nodes.removeLast())
    var steps: [Schedule.Step] = []
    // The nodes stop one by one, so that the others can remove each from the in-sync replicas.
    var time = start
    for node in nodes {
      if node == nodes.first, random.chance(1, in: 2) { continue }
      time = max(0, time - outage(failoverTime, &random))
      steps += [.init(time, .stop(node)), .init(change, .start(node))]
    }
    return steps + [
      .init(change, .stop(last)), .init(change + outage(failoverTime, &random), .start(last)),
    ]
  }
}
