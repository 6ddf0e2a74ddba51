import EngineAPI
import Simulation

/// `\shake` on a family's own kind of cluster, with a ``SetWorkload``.
struct NativeTarget: ShakeTarget {
  let subject: ShakeSubject
  let nodeCount: Int
  let hasSkew = false
  let workload: SetWorkload
  private let family: Family
  private let support: ClusterSupport
  private let settings: ClusterSettings
  private let topology: Topology
  private let budget: StatementBudget

  /// - Parameter words: `cluster` or `replicas`, and settings.
  init(_ family: Family, _ support: ClusterSupport, _ words: [String], _ budget: StatementBudget)
    throws(EngineError)
  {
    (self.family, self.support, self.budget) = (family, support, budget)
    settings = try ClusterSettings(
      [words[0]] + support.workloadDefaults + words.dropFirst(), of: family.name,
      examples: support.settings + support.workloadSettings)
    guard let makeWorkload = support.makeWorkload, support.servesReplicas || !settings.isReplicas
    else {
      throw EngineError(
        "unsupported", .unsupported, "\\shake cannot test \(family.name) \(words[0])",
        hint: "Try `\\shake \(family.name) cluster`.")
    }
    subject = ShakeSubject(replication: words[0], family: family.name, settings: words)
    (nodeCount, topology) = (try support.nodeCount(settings), try Topology(parsing: words))
    workload = try makeWorkload(settings)
  }

  func expectations(hasSkew: Bool) -> (summary: String, checks: [ShakeCheck]) {
    var reasons: [(Guarantee, String?)] = [(.durability, workload.lossReason)]
    if !workload.isReadDestructive {
      reasons.append((.staleness, workload.staleReason ?? workload.lossReason))
    }
    reasons.append(
      (.uniqueness, workload.allowsDuplicates ? "a retry can store a write twice" : nil))
    if workload.isReadableOnEveryNode { reasons.append((.agreement, nil)) }
    reasons.append((.recovery, nil))
    return (
      workload.summary,
      reasons.map { ShakeCheck(property: $0, isGuaranteed: $1 == nil, reason: $1) }
    )
  }

  /// A new cluster in memory, with the workload's schema.
  func openCluster(seed: UInt64) throws(EngineError) -> NativeClusterEngine {
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: seed)
    let engine = try NativeClusterEngine(family, support, settings, on: topology, environment)
    let session = try NativeClusterSession("setup", of: engine)
    defer { session.close() }
    for statement in workload.schema {
      _ = try ClientStatement(Array(statement.utf8)).run(in: session)
    }
    // The schema reaches every disk before the first fault.
    engine.cluster.run(until: engine.cluster.network.now + 2 * Ticks.second)
    return engine
  }

  func run(_ schedule: ClusterSchedule, isRecorded: Bool) throws(EngineError) -> TrialResult {
    let engine = try openCluster(seed: schedule.seed)
    return try NativeTrial(engine, workload).run(schedule, isRecorded: isRecorded)
  }
}

// MARK: - Random schedules

extension NativeTarget {
  /// The faults of ``FaultGenerator`` are stretched to last up to three failovers. The others are
  /// timed to hit a burst of requests.
  func schedule(seed: UInt64) -> ClusterSchedule {
    let scale = max(1, min(workload.failoverTime, 100 * Ticks.second) * 4 / Ticks.second)
    var schedule = ClusterSchedule(
      subject: subject, seed: seed, nodeCount: nodeCount, clientCount: 4,
      duration: 2 * Ticks.second * scale)
    var random = schedule.random(stream: 1)
    var steps: [Schedule.Step] = []
    if random.chance(2, in: 3) {
      var generator = FaultGenerator(nodeCount: nodeCount, duration: 2 * Ticks.second, seed: seed)
      steps = generator.steps(meanPause: 400 * Ticks.millisecond).map {
        Schedule.Step($0.time * scale, $0.fault)
      }
    }
    for start in schedule.bursts.sorted() {
      switch random.below(18) {
      case 0..<3: steps += schedule.interruption(at: start, &random)
      case 3..<7: steps += isolation(at: start, &random)
      case 7: steps += handover(at: start, &random)
      default: continue
      }
    }
    if random.chance(1, in: 4), let start = schedule.bursts.first {
      steps += schedule.powerFailure(at: start + random.below(20) * Ticks.millisecond)
    }
    steps.removeAll { if case .partition(let sides) = $0.fault { sides.count < 2 } else { false } }
    schedule.steps = steps.enumerated()
      .sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }.map(\.element)
    return schedule
  }

  /// From one to three times the failover time, in whole milliseconds.
  private func outage(_ random: inout SeededRandom) -> Tick {
    workload.failoverTime * (10 + random.below(21)) / 10 / Ticks.millisecond * Ticks.millisecond
  }

  /// Cuts off one node just before a burst, for long enough that it is replaced. It may also crash
  /// after the burst.
  private func isolation(at start: Tick, _ random: inout SeededRandom) -> [Schedule.Step] {
    let node = random.chance(1, in: 3) ? 0 : random.below(nodeCount)
    let sides = [[node], (0..<nodeCount).filter { $0 != node }].filter { !$0.isEmpty }
    let end = start + outage(&random)
    var steps: [Schedule.Step] = [.init(start, .partition(sides)), .init(end, .heal)]
    if random.chance(1, in: 2) {
      steps += [.init(start + 50 * Ticks.millisecond, .stop(node)), .init(end, .start(node))]
    }
    return steps
  }

  /// Leaves one node alone during a burst, and afterward runs only the nodes that missed the burst.
  private func handover(at start: Tick, _ random: inout SeededRandom) -> [Schedule.Step] {
    var nodes = Array(0..<nodeCount)
    random.shuffle(&nodes)
    let (change, last) = (start + 100 * Ticks.millisecond, nodes.removeLast())
    var steps: [Schedule.Step] = []
    // The nodes stop one by one, so that the others can remove each from the in-sync replicas.
    var time = start
    for node in nodes {
      if node == nodes.first, random.chance(1, in: 2) { continue }
      time = max(0, time - outage(&random))
      steps += [.init(time, .stop(node)), .init(change, .start(node))]
    }
    return steps + [.init(change, .stop(last)), .init(change + outage(&random), .start(last))]
  }
}
