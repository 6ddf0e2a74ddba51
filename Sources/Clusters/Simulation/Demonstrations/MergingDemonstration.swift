import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 3, in: 2...5, "number of replicas")
private let skew = Demonstration.Parameter.duration(
  "skew", milliseconds: 10_000, in: 0...60_000, "how far the last writer's clock is behind")

extension Demonstration {
  static let mergingDemonstration = Demonstration(
    name: "multimaster", summary: "write conflicts: last write wins, version vectors and CRDTs",
    parameters: [nodes, skew]
  ) { MergingExperiment($0).report() }
}

/// Every node, isolated from the others, accepts a write to the same keys. Then the network heals.
private struct MergingExperiment {
  private static let keyCount = 100

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private var nodeCount: Int { settings[nodes] }

  private struct Outcome {
    var world: World<RingNode>
    var acknowledgedCount = 0
  }

  private func world(_ merging: Cell.Merging) -> World<RingNode> {
    var options = RingOptions()
    (options.merging, options.readCount, options.writeCount) = (merging, 1, 1)
    (options.replicaCount, options.antiEntropyInterval) = (nodeCount, 200 * Ticks.millisecond)
    var world = World(
      (0..<nodeCount).map { RingNode(id: $0, nodeCount: nodeCount, options: options) },
      latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: settings.seed)
    world.start()
    return world
  }

  /// - Parameter lag: how far the last node's clock is slow. That node writes each key last.
  private func play(_ merging: Cell.Merging, lag: Tick = 0) -> Outcome {
    var world = world(merging)
    world.apply(.skew(nodeCount - 1, by: -lag))
    world.apply(.partition((0..<nodeCount).map { [$0] }))
    for key in 0..<Self.keyCount {
      for node in 0..<nodeCount {
        let value = key * nodeCount + node + 1
        _ = world.submit(
          node, for: merging == .counter ? .add(key: key, value: 1) : .write(key: key, value: value)
        )
        world.run(until: world.now + Ticks.millisecond)
      }
    }
    world.apply(.heal)
    world.run(until: world.now + 10 * Ticks.second)
    let acknowledgedCount = world.takeReplies().count { $0.result == .done }
    return Outcome(world: world, acknowledgedCount: acknowledgedCount)
  }

  /// The number of acknowledged writes that can still be read.
  private func keptCount(_ world: World<RingNode>) -> Int {
    (0..<Self.keyCount).reduce(0) { sum, key in
      switch world.members[0].node.cell(of: key)?.readResult {
      case .siblings(let values)?: sum + values.count
      case .value(let value?)?:
        if case .counter? = world.members[0].node.cell(of: key) { sum + value } else { sum + 1 }
      default: sum
      }
    }
  }

  private func frames(_ title: String, _ merging: Cell.Merging) -> [Playback.Frame] {
    var world = world(merging)
    var recorder = Recorder(title, &world) { $0.storeDescription }
    recorder.apply(.partition((0..<nodeCount).map { [$0] }), to: &world)
    for node in 0..<nodeCount {
      recorder.run(&world, until: world.now + 40 * Ticks.millisecond)
      let command: Command =
        merging == .counter ? .add(key: 0, value: 1) : .write(key: 0, value: node + 1)
      recorder.ask(node, for: command, client: "c\(node + 1)", in: &world)
    }
    recorder.run(&world, until: world.now + 40 * Ticks.millisecond)
    recorder.apply(.heal, to: &world)
    recorder.run(&world, until: 10 * Ticks.second) { RingSimulation.difference(in: $0) == nil }
    return recorder.recording.frames(limit: 15)
  }

  func report() -> DemonstrationReport {
    let rules: [Cell.Merging] = [.lastWriteWins, .siblings, .counter]
    let names = ["last write wins", "version vectors (siblings)", "counter (CRDT)"]
    let outcomes = rules.map { play($0) }
    let acknowledged = outcomes.map(\.acknowledgedCount)
    let kept = outcomes.map { keptCount($0.world) }
    let lost = zip(acknowledged, kept).map { $0 - $1 }
    let skewed = play(.lastWriteWins, lag: settings[skew]).world
    let winCount = (0..<Self.keyCount).count { key in
      skewed.members[0].node.cell(of: key)?.readResult == .value((key + 1) * nodeCount)
    }
    let rows = names.indices.map { index -> [FigureText] in
      ["\(names[index])", "\(acknowledged[index])", "\(kept[index])", .problems(lost[index])]
    }
    return DemonstrationReport(
      "\(nodeCount) nodes are isolated from each other, and each accepts a write to the same "
        + "\(Self.keyCount) keys, 1 ms after the previous node. Then the network heals.",
      figures: [.results(["conflict resolution", "acknowledged", "kept", "lost"], rows)],
      verdicts: [
        Verdict(
          "acknowledged writes in each run", acknowledged.min() ?? 0,
          expected: Self.keyCount * nodeCount),
        Verdict("last write wins: lost writes", lost[0], expected: Self.keyCount * (nodeCount - 1)),
        Verdict("version vectors: lost writes", lost[1], expected: 0),
        Verdict("counter: lost writes", lost[2], expected: 0),
        Verdict(
          "replicas converge",
          holds: outcomes.allSatisfy { RingSimulation.difference(in: $0.world) == nil }),
        Verdict(
          "latest writes that win, clock \(Ticks.text(settings[skew])) behind", winCount,
          expected: settings[skew] <= Ticks.millisecond ? Self.keyCount : 0),
      ],
      conclusion: "last write wins silently loses \(lost[0]) of \(acknowledged[0]) acknowledged "
        + "writes; version vectors keep them as siblings, which the application must merge",
      frames: zip(names, rules).flatMap { frames($0, $1) })
  }
}
