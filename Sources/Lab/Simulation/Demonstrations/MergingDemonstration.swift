import EngineAPI

extension Demonstration {
  static let mergingDemonstration = Demonstration(
    name: "multimaster", summary: "three nodes take writes apart from each other: what is left"
  ) { MergingExperiment($0).report() }
}

/// Each of three nodes, cut off from the others, takes a write to the same keys. Then they meet.
private struct MergingExperiment {
  private static let nodeCount = 3
  private static let keyCount = 100

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private struct Outcome {
    var world: World<RingNode>
    /// Writes whose clients were told that they are done.
    var acknowledgedCount = 0
  }

  /// - Parameter skew: of the second node's clock.
  private func play(_ merging: Cell.Merging, skew: Tick = 0) -> Outcome {
    var options = RingOptions()
    (options.merging, options.readCount, options.writeCount) = (merging, 1, 1)
    options.antiEntropyInterval = 200 * Ticks.millisecond
    var world = World(
      (0..<Self.nodeCount).map {
        RingNode(id: $0, nodeCount: Self.nodeCount, options: options)
      }, latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: settings.seed)
    world.start()
    world.apply(.skew(1, by: skew))
    world.apply(.partition([[0], [1], [2]]))
    for key in 0..<Self.keyCount {
      for node in 0..<Self.nodeCount {
        let value = key * Self.nodeCount + node + 1
        _ = world.ask(
          node, for: merging == .counter ? .add(key: key, value: 1) : .write(key: key, value: value)
        )
        world.run(until: world.now + Ticks.millisecond)
      }
    }
    world.apply(.heal)
    world.run(until: world.now + 10 * Ticks.second)
    let acknowledgedCount = world.takeReplies().count { $0.answer == .done }
    return Outcome(world: world, acknowledgedCount: acknowledgedCount)
  }

  /// How many of the acknowledged writes can still be read.
  private func keptCount(_ world: World<RingNode>) -> Int {
    (0..<Self.keyCount).reduce(0) { sum, key in
      switch world.members[0].node.cell(of: key)?.answer {
      case .siblings(let values)?: sum + values.count
      case .value(let value?)?:
        if case .counter? = world.members[0].node.cell(of: key) { sum + value } else { sum + 1 }
      default: sum
      }
    }
  }

  func report() -> DemonstrationReport {
    let outcomes = [Cell.Merging.lastWriteWins, .siblings, .counter].map { play($0) }
    let acknowledged = outcomes.map(\.acknowledgedCount)
    let kept = outcomes.map { keptCount($0.world) }
    let lost = zip(acknowledged, kept).map { $0 - $1 }
    let skewed = play(.lastWriteWins, skew: -10 * Ticks.second).world
    let oldWins = (0..<Self.keyCount).count { key in
      skewed.members[0].node.cell(of: key)?.answer == .value(key * Self.nodeCount + 2)
    }
    let names = ["the last write wins", "versions that nobody merged stay", "a counter (CRDT)"]
    let rows = names.indices.map { place in
      FigureTable.Row([
        names[place], "\(acknowledged[place])", "\(kept[place])", "\(lost[place])",
      ])
    }
    return DemonstrationReport(
      "Three nodes are cut off from each other, and each takes a write to the same "
        + "\(Self.keyCount) keys.",
      figures: [
        .table(
          FigureTable(
            [
              .init("what becomes of them"), .init("acknowledged", alignsRight: true),
              .init("left", alignsRight: true), .init("lost", alignsRight: true),
            ], rows: rows))
      ],
      verdicts: [
        Verdict(
          "writes acknowledged in each of the three", acknowledged.min() ?? 0,
          expected: Self.keyCount * Self.nodeCount),
        Verdict(
          "last write wins: lost", lost[0], expected: Self.keyCount * (Self.nodeCount - 1)),
        Verdict("version vectors: lost", lost[1], expected: 0),
        Verdict("counters: lost", lost[2], expected: 0),
        Verdict(
          "all three nodes hold the same in the end",
          holds: outcomes.allSatisfy { RingSimulation.difference(in: $0.world) == nil }),
        Verdict("writes of a node whose clock is 10 s behind that win", oldWins, expected: 0),
      ],
      conclusion: "where the last write wins, \(lost[0]) of \(acknowledged[0]) acknowledged writes "
        + "are gone and nobody is told; whoever keeps versions has to merge them")
  }
}
