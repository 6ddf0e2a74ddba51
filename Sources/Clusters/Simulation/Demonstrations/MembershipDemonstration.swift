import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 30, in: 5...64, "cluster size")
private let loss = Demonstration.Parameter.percent(
  "loss", 25, in: 0...50, "messages dropped while every node is healthy")
private let phi = Demonstration.Parameter.count(
  "phi", 8, in: 2...16, "threshold of the phi accrual detector")

extension Demonstration {
  static let membershipDemonstration = Demonstration(
    name: "membership", summary: "failure detection: SWIM and phi accrual, speed versus accuracy",
    parameters: [nodes, loss, phi]
  ) { MembershipExperiment($0).report() }
}

/// A node with a failure detector.
private protocol FailureDetectorNode: NodeLogic {
  func considersDead(_ node: Int, at now: Tick) -> Bool
}

extension SwimNode: FailureDetectorNode {
  func considersDead(_ node: Int, at now: Tick) -> Bool { statuses[node].state == .dead }
}

extension HeartbeatNode: FailureDetectorNode {
  func considersDead(_ node: Int, at now: Tick) -> Bool { isDown(node, at: now) }
}

/// Runs each failure detector twice: once with a crash, and once with healthy nodes on a lossy
/// network.
private struct MembershipExperiment {
  private struct Detector {
    var name: String
    /// The time from the crash until the first node detected it, and until all did; nil for never.
    var firstDetection: Tick?
    var fullDetection: Tick?
    /// Healthy nodes that another node declared dead.
    var falsePositiveCount: Int
  }

  private static let checkInterval = 100 * Ticks.millisecond
  private static let timeLimit = 120 * Ticks.second

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private var lossySeconds: Int { settings.count(60, quick: 40) }

  private func world<Node: FailureDetectorNode>(_ node: (Int) -> Node, seed: UInt64) -> World<Node>
  {
    var world = World(
      (0..<settings[nodes]).map(node), latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond),
      seed: seed)
    world.start()
    return world
  }

  private func play<Node: FailureDetectorNode>(_ name: String, _ node: (Int) -> Node) -> Detector {
    let knew = detectionTimes(world(node, seed: settings.seed))
    return Detector(
      name: name, firstDetection: knew.first, fullDetection: knew.all,
      falsePositiveCount: falsePositiveCount(world(node, seed: settings.seed)))
  }

  private func detectionTimes<Node: FailureDetectorNode>(_ start: World<Node>) -> (
    first: Tick?, all: Tick?
  ) {
    var world = start
    world.run(until: 20 * Ticks.second)
    let (victim, death) = (settings[nodes] - 1, world.now)
    world.stop(victim)
    var first: Tick?
    while world.now < death + Self.timeLimit {
      world.run(until: world.now + Self.checkInterval)
      let count = (0..<victim).count {
        world.members[$0].node.considersDead(victim, at: world.now)
      }
      if count > 0 { first = first ?? world.now - death }
      if count == victim { return (first, world.now - death) }
    }
    return (first, nil)
  }

  private func falsePositiveCount<Node: FailureDetectorNode>(_ start: World<Node>) -> Int {
    var (world, accused) = (start, NodeSet())
    world.network.lossShare = Double(settings[loss]) / 100
    let end = lossySeconds * Ticks.second
    while world.now < end {
      world.run(until: world.now + 5 * Self.checkInterval)
      for node in 0..<settings[nodes] where !accused.contains(node) {
        let isAccused = world.members.contains { $0.node.considersDead(node, at: world.now) }
        if isAccused { accused.insert(node) }
      }
    }
    return accused.count
  }

  /// The number of protocol periods until a crashed node is first probed.
  /// - Returns: one count per trial; nil for a trial that timed out.
  private func periods(count: Int) -> [Int?] {
    var random = settings.random(for: "deaths")
    return (0..<count).map { _ in
      var world = world(
        { SwimNode(id: $0, nodeCount: settings[nodes]) }, seed: random.next())
      // Between two periods, when no message is in flight.
      world.run(until: (1 + random.below(8)) * Ticks.second + 700 * Ticks.millisecond)
      let (victim, death) = (random.below(settings[nodes]), world.now)
      world.stop(victim)
      while let happening = world.next(until: death + Self.timeLimit) {
        guard case .step = happening,
          world.effects.messages.contains(where: { $0.receiver == victim })
        else { continue }
        return (world.now - death) / Ticks.second + 1
      }
      return nil
    }
  }

  /// A crash in a SWIM cluster that is small enough to follow.
  private func frames() -> [Playback.Frame] {
    let count = min(6, settings[nodes])
    var world = World(
      (0..<count).map { SwimNode(id: $0, nodeCount: count) },
      latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: settings.seed)
    world.start()
    var recorder = Recorder("SWIM with \(count) nodes", &world) { node in
      let others = node.statuses.enumerated().filter { $1.state != .alive }.map {
        other, status in
        FigureText("n\(other + 1) is \(status.state)", status.state == .dead ? .bad : .warning)
      }
      return others.isEmpty ? "all are alive" : FigureText(joining: others, separator: ", ")
    }
    recorder.run(&world, until: 1700 * Ticks.millisecond)
    recorder.apply(.stop(count - 1), to: &world)
    recorder.run(&world, until: Self.timeLimit) { world in
      world.members.dropLast().allSatisfy { $0.node.considersDead(count - 1, at: world.now) }
    }
    return recorder.recording.frames()
  }

  /// Suspicion and a higher threshold make false positives less likely, but neither rules them out.
  /// These checks therefore compare two detectors, at loss rates at which their results should
  /// differ.
  private func accuracyVerdicts(_ detectors: [Detector]) -> [Verdict?] {
    let counts = detectors.map(\.falsePositiveCount)
    let isModerate = (20...30).contains(settings[loss]) && settings[nodes] >= 10
    func fewer(_ name: String, _ index: Int) -> Verdict {
      Verdict(
        "false positives: \(name)", "\(counts[index])", rule: "< \(counts[index + 1])",
        isAsExpected: counts[index] < counts[index + 1])
    }
    return [
      fewer("with versus without suspicion", 0).only(if: isModerate),
      fewer("phi \(settings[phi]) versus phi 1", 2).only(if: isModerate && settings[phi] >= 5),
      Verdict("false positives: SWIM without loss", counts[0] + counts[1], expected: 0)
        .only(if: settings[loss] == 0),
    ]
  }

  func report() -> DemonstrationReport {
    let count = settings[nodes]
    var hasty = SwimOptions()
    hasty.suspectsFirst = false
    let swim = [
      play("SWIM") { SwimNode(id: $0, nodeCount: count) },
      play("SWIM without suspicion") { SwimNode(id: $0, nodeCount: count, options: hasty) },
    ]
    let accrual = [settings[phi], 1].map { threshold in
      play("heartbeats, phi \(threshold)") {
        HeartbeatNode(id: $0, nodeCount: count, options: .init(phiMax: Double(threshold)))
      }
    }
    let detectors = swim + accrual
    let periods = periods(count: settings.count(300, quick: 60))
    let probed = periods.compactMap { $0.map(Double.init) }
    // In each period, each other node probes it with probability 1 / (n - 1).
    let missShare = Math.pow(1 - 1 / Double(count - 1), Double(count - 1))
    let detection: [Verdict?] = [
      Verdict("crashed nodes that were never probed", periods.count - probed.count, expected: 0),
      Verdict(
        "periods until the first probe, e/(e-1)", probed.mean, expected: 1 / (1 - missShare),
        within: 4 / Double(periods.count).squareRoot()),
      Verdict(
        "every node detects the crash", holds: detectors.allSatisfy { $0.fullDetection != nil }),
    ]
    let rows = detectors.map { detector -> [FigureText] in
      [
        "\(detector.name)", "\(Self.text(detector.firstDetection))",
        "\(Self.text(detector.fullDetection))",
        .problems(detector.falsePositiveCount),
      ]
    }
    return DemonstrationReport(
      "\(count) nodes monitor each other. In one run, a node crashes. In another, all are healthy "
        + "for \(lossySeconds) s, but \(settings[loss]) % of the messages are lost.",
      figures: [.results(["detector", "first detects", "all detect", "false positives"], rows)],
      verdicts: detection + accuracyVerdicts(detectors),
      conclusion:
        "with suspicion, SWIM detects a crash everywhere in \(Self.text(swim[0].fullDetection)) "
        + "and declares \(counted(swim[0].falsePositiveCount, "healthy node")) dead; without it, "
        + "\(Self.text(swim[1].fullDetection)) and \(swim[1].falsePositiveCount)",
      frames: frames())
  }

  private static func text(_ time: Tick?) -> String { time.map(Ticks.text) ?? "never" }
}
