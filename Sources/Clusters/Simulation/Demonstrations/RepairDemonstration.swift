import EngineAPI

private let keys = Demonstration.Parameter.count(
  "keys", 200, in: 20...1000, "writes that the replica misses")
private let reads = Demonstration.Parameter.count(
  "reads", 100, in: 0...500, "client reads per second, for read repair")
private let interval = Demonstration.Parameter.duration(
  "interval", milliseconds: 1000, in: 100...10_000, "time between anti-entropy rounds")

extension Demonstration {
  static let repairDemonstration = Demonstration(
    name: "repair", summary: "replica repair: hinted handoff, read repair and anti-entropy",
    parameters: [keys, reads, interval]
  ) { RepairExperiment($0).report() }
}

/// A replica misses writes during a partition, and then rejoins.
private struct RepairExperiment {
  private struct Run {
    var name: String
    /// The number of keys that still differ at each sample time after the replica rejoins.
    var differences: [Int]
  }

  private static let sampleTimes = [0, 200, 1000, 5000]

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ options: RingOptions) -> World<RingNode> {
    var world = World(
      (0..<3).map { RingNode(id: $0, nodeCount: 3, options: options) },
      latency: .uniform(Ticks.millisecond, 5 * Ticks.millisecond), seed: settings.seed)
    world.start()
    return world
  }

  /// - Parameter readsPerSecond: the rate of client reads of random keys.
  private func play(_ name: String, readsPerSecond: Int = 0, _ set: (inout RingOptions) -> Void)
    -> Run
  {
    var options = RingOptions()
    (options.usesHintedHandoff, options.usesReadRepair) = (false, false)
    options.requestTimeout = 50 * Ticks.millisecond
    set(&options)
    var world = world(options)
    var random = settings.random(for: "reads")
    world.apply(.partition([[0, 1], [2]]))
    for key in 0..<settings[keys] { _ = world.submit(0, for: .write(key: key, value: key)) }
    world.run(until: world.now + 200 * Ticks.millisecond)
    world.apply(.heal)
    let start = world.now
    var differences: [Int] = []
    for time in Self.sampleTimes {
      let end = start + time * Ticks.millisecond
      while readsPerSecond > 0, world.now < end {
        _ = world.submit(0, for: .read(key: random.below(settings[keys])))
        world.run(until: min(end, world.now + Ticks.second / readsPerSecond))
      }
      world.run(until: end)
      differences.append(
        (0..<settings[keys]).count { key in
          world.members[2].node.cell(of: key) != world.members[0].node.cell(of: key)
        })
    }
    return Run(name: name, differences: differences)
  }

  /// The number of Merkle tree hashes that two replicas exchange to find the one key in which they
  /// differ.
  private func hashCount(depth: Int) -> Int {
    var options = RingOptions()
    (options.usesHintedHandoff, options.treeDepth, options.writeCount) = (false, depth, 3)
    var world = world(options)
    for key in 0..<500 { _ = world.submit(0, for: .write(key: key, value: key)) }
    world.run(until: Ticks.second)
    world.apply(.partition([[0, 1], [2]]))
    _ = world.submit(0, for: .write(key: 7, value: -1))
    world.run(until: 2 * Ticks.second)
    world.apply(.heal)
    world.step(0) { node, effects in node.startAntiEntropy(with: 2, &effects) }
    world.run(until: 3 * Ticks.second)
    guard world.members[0].node.cell(of: 7) == world.members[2].node.cell(of: 7) else { return 0 }
    return world.members.reduce(0) { $0 + $1.node.hashCount }
  }

  /// A replica misses two writes, and one mechanism repairs it. A client reads only one key.
  private func frames(_ title: String, _ set: (inout RingOptions) -> Void) -> [Playback.Frame] {
    var options = RingOptions()
    (options.usesHintedHandoff, options.usesReadRepair) = (false, false)
    (options.requestTimeout, options.treeDepth) = (50 * Ticks.millisecond, 2)
    set(&options)
    var world = world(options)
    var recorder = Recorder(title, &world) { $0.storeDescription }
    recorder.apply(.partition([[0, 1], [2]]), to: &world)
    for key in 0..<2 {
      recorder.ask(0, for: .write(key: key, value: 1), in: &world)
      recorder.run(&world, until: world.now + 60 * Ticks.millisecond)
    }
    recorder.apply(.heal, to: &world)
    recorder.ask(0, for: .read(key: 0), in: &world)
    recorder.run(&world, until: 4 * settings[interval] + Ticks.second) {
      RingSimulation.difference(in: $0) == nil
    }
    return recorder.recording.frames(limit: 20)
  }

  func report() -> DemonstrationReport {
    let depth = settings.count(15, quick: 10)
    let runs = [
      play("none") { _ in },
      play("hinted handoff") { $0.usesHintedHandoff = true },
      play("read repair", readsPerSecond: settings[reads]) { $0.usesReadRepair = true },
      play("anti-entropy") { $0.antiEntropyInterval = settings[interval] },
    ]
    let hashes = hashCount(depth: depth)
    let titles = Self.sampleTimes.map {
      $0 == 0 ? "rejoins" : "+\(Ticks.text($0 * Ticks.millisecond))"
    }
    let rows = runs.map { [FigureText($0.name)] + $0.differences.map(FigureText.problems) }
    let left = runs.map { $0.differences.last ?? 0 }
    let keyCount = Double(settings[keys])
    let unread = keyCount * Math.pow(1 - 1 / keyCount, Double(5 * settings[reads]))
    return DemonstrationReport(
      "One of three replicas misses \(settings[keys]) writes during a partition. The table counts "
        + "its stale keys after it rejoins.",
      figures: [.results(["repair mechanism"] + titles, rows)],
      verdicts: [
        Verdict("no repair: stale keys after 5 s", left[0], expected: settings[keys]),
        Verdict("hinted handoff: stale keys after 5 s", left[1], expected: 0),
        Verdict(
          "read repair: keys never read in 5 s", Double(left[2]), expected: unread,
          within: 3 * unread.squareRoot() + 2, decimals: 0),
        Verdict("anti-entropy: stale keys after 5 s", left[3], expected: 0)
          .only(if: settings[interval] <= 2 * Ticks.second),
        Verdict("hashes to find 1 key in 500, 1 + 2 × depth", hashes, expected: 1 + 2 * depth),
      ],
      conclusion: "read repair fixes only the keys that are read, so "
        + "\(counted(left[2], "key is", "keys are")) still stale; a Merkle tree with "
        + "\(1 << depth) leaves finds a stale key with \(hashes) hashes",
      frames: frames("hinted handoff") { $0.usesHintedHandoff = true }
        + frames("read repair") { $0.usesReadRepair = true }
        + frames("anti-entropy") { $0.antiEntropyInterval = settings[interval] })
  }
}
