import EngineAPI
import Simulation

/// Everything that determines one run on real engines. Its file has the format of a ``Schedule``,
/// with a line such as `family cql level=one` in place of the protocol and the number of nodes.
///
/// The clients' requests follow from the seed, so they stay the same when faults are removed.
struct ClusterSchedule: Shrinkable, Equatable, Sendable {
  /// A request that a client sends at a fixed time, whether or not its earlier ones have finished.
  struct Request {
    enum Kind {
      case read, write, serialRead, compareAndSet
    }

    var time: Tick
    var kind: Kind
    var key: Int
    var coordinator: Int
  }

  /// The key of all conditional operations. The next keys are overwritten often, and each of the
  /// remaining ones is written once, so that no later write can hide its loss.
  static let conditionalKey = 0
  private static let sharedKeyCount = 2
  private static let clientCountMax = 10
  /// Requests come in bursts, so that they overlap even in a long schedule.
  private static let burstCount = 9
  static let burstLength = 8 * Ticks.millisecond
  private static let resolution = 100 * Ticks.microsecond
  private static let subjectPrefix = "family "

  var subject: ShakeSubject
  var seed: UInt64
  var nodeCount: Int
  var clientCount: Int
  var duration: Tick
  var steps: [Schedule.Step] = []

  var hasSkew: Bool {
    steps.contains {
      switch $0.fault {
      case .skew, .drift: true
      default: false
      }
    }
  }

  func random(stream: Int) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(UInt64(stream), seed: seed))
  }

  var bursts: [Tick] {
    var random = random(stream: 0)
    let slotCount = duration / Ticks.millisecond + 1
    return (0..<Self.burstCount).map { _ in random.below(slotCount) * Ticks.millisecond }
  }

  /// Two requests per client and burst.
  func requests(hasConditionals: Bool) -> [Request] {
    var requests: [Request] = []
    let bursts = bursts
    for client in 0..<clientCount {
      var random = random(stream: 2 + client)
      for start in bursts + bursts {
        let shared = 1 + random.below(Self.sharedKeyCount)
        let (kind, key): (Request.Kind, Int) =
          switch random.below(hasConditionals ? 16 : 12) {
          case 0..<7: (.read, shared)
          case 7..<10: (.write, shared)
          case 10..<12: (.write, 1 + Self.sharedKeyCount + requests.count)
          case 12: (.serialRead, Self.conditionalKey)
          default: (.compareAndSet, Self.conditionalKey)
          }
        let time = start + random.below(Self.burstLength)
        requests.append(
          Request(time: time, kind: kind, key: key, coordinator: random.below(nodeCount)))
      }
    }
    return requests
  }
}

// MARK: - Random schedules for a ring

extension ClusterSchedule {
  /// Most faults of ``FaultGenerator`` last less than a second. Stretched 8 times they outlast a
  /// request's timeout, and stretched 60 times they let gossip mark nodes down.
  private static let scales = [1, 1, 8, 60]
  /// A long schedule ends with a partition of this length, so that requests become unavailable.
  private static let outageLength = 30 * Ticks.second

  init(for target: RingTarget, seed: UInt64) {
    self.init(
      subject: target.subject, seed: seed, nodeCount: target.nodeCount, clientCount: 4,
      duration: 2 * Ticks.second)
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
    // A network of one node has no links to cut.
    all.removeAll { if case .partition(let groups) = $0.fault { groups.count < 2 } else { false } }
    steps = skews(upTo: target.skew, &random) + all.sorted { $0.time < $1.time }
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

// MARK: - Files

extension ClusterSchedule {
  var lines: [String] {
    [
      Schedule.heading, Self.subjectPrefix + subject.description, "seed \(seed)",
      "clients \(clientCount)", "duration \(Ticks.exactText(duration))",
    ] + steps.map(\.text)
  }

  /// - Returns: nil if the text names no family.
  static func parse(_ text: String, among families: [Family], _ budget: StatementBudget)
    throws(EngineError) -> (ClusterSchedule, any ShakeTarget)?
  {
    var lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    guard let index = lines.firstIndex(where: { $0.hasPrefix(subjectPrefix) }) else { return nil }
    guard !lines.contains(where: { $0.hasPrefix("protocol") || $0.hasPrefix("nodes") }) else {
      throw .cluster(
        "a schedule with a 'family' line cannot have a 'protocol' or 'nodes' line",
        hint: "Put settings such as nodes=3 after the family's name.")
    }
    let words = lines[index].split(separator: " ").dropFirst().map(String.init)
    let target = try Shake.target(words, among: families, budget)
    lines[index] = "nodes \(target.nodeCount)"
    let read = try Schedule(parsing: lines.joined(separator: "\n"))
    guard read.clientCount <= clientCountMax else {
      throw .cluster("a schedule for a family can have at most \(clientCountMax) clients")
    }
    let schedule = ClusterSchedule(
      subject: target.subject, seed: read.seed, nodeCount: read.nodeCount,
      clientCount: read.clientCount, duration: read.duration,
      steps: read.steps.sorted { $0.time < $1.time })
    return (schedule, target)
  }
}
