import EngineAPI

extension Demonstration {
  static let repairDemonstration = Demonstration(
    name: "repair", summary: "a replica was away: how what it missed reaches it"
  ) { RepairExperiment($0).report() }
}

/// A replica misses two hundred writes, and comes back.
private struct RepairExperiment {
  private struct Way {
    var name: String
    /// Keys that still differ, at some moments after it is back.
    var differences: [Int]
  }

  private static let keyCount = 200
  private static let moments = [0, 200, 1000, 5000]

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ options: RingOptions) -> World<RingNode> {
    var world = World(
      (0..<3).map { RingNode(id: $0, nodeCount: 3, options: options) },
      latency: .uniform(Ticks.millisecond, 5 * Ticks.millisecond), seed: settings.seed)
    world.start()
    return world
  }

  /// - Parameter readsPerSecond: by clients, of keys drawn at random.
  private func play(_ name: String, readsPerSecond: Int = 0, _ set: (inout RingOptions) -> Void)
    -> Way
  {
    var options = RingOptions()
    (options.usesHintedHandoff, options.usesReadRepair) = (false, false)
    options.requestTimeout = 50 * Ticks.millisecond
    set(&options)
    var world = world(options)
    var random = settings.random(for: "reads")
    world.apply(.partition([[0, 1], [2]]))
    for key in 0..<Self.keyCount { _ = world.ask(0, for: .write(key: key, value: key)) }
    world.run(until: world.now + 200 * Ticks.millisecond)
    world.apply(.heal)
    let start = world.now
    var differences: [Int] = []
    for moment in Self.moments {
      let end = start + moment * Ticks.millisecond
      while readsPerSecond > 0, world.now < end {
        _ = world.ask(0, for: .read(key: random.below(Self.keyCount)))
        world.run(until: min(end, world.now + Ticks.second / readsPerSecond))
      }
      world.run(until: end)
      differences.append(
        (0..<Self.keyCount).count { key in
          world.members[2].node.cell(of: key) != world.members[0].node.cell(of: key)
        })
    }
    return Way(name: name, differences: differences)
  }

  /// Two replicas that differ in one key: how many hashes they exchange until it is found.
  private func hashCount(depth: Int) -> Int {
    var options = RingOptions()
    (options.usesHintedHandoff, options.treeDepth, options.writeCount) = (false, depth, 3)
    var world = world(options)
    for key in 0..<500 { _ = world.ask(0, for: .write(key: key, value: key)) }
    world.run(until: Ticks.second)
    world.apply(.partition([[0, 1], [2]]))
    _ = world.ask(0, for: .write(key: 7, value: -1))
    world.run(until: 2 * Ticks.second)
    world.apply(.heal)
    world.step(0) { node, effects in node.startAntiEntropy(with: 2, &effects) }
    world.run(until: 3 * Ticks.second)
    guard world.members[0].node.cell(of: 7) == world.members[2].node.cell(of: 7) else { return 0 }
    return world.members.reduce(0) { $0 + $1.node.hashCount }
  }

  func report() -> DemonstrationReport {
    let depth = settings.count(15, quick: 10)
    let ways = [
      play("nothing") { _ in },
      play("hints kept by others") { $0.usesHintedHandoff = true },
      play("repair behind 100 reads a second", readsPerSecond: 100) { $0.usesReadRepair = true },
      play("comparison every second") { $0.antiEntropyInterval = Ticks.second },
    ]
    let hashes = hashCount(depth: depth)
    let headings = Self.moments.map {
      FigureTable.Heading(
        $0 == 0 ? "back" : "+\(Ticks.text($0 * Ticks.millisecond))", alignsRight: true)
    }
    let rows = ways.map { FigureTable.Row([$0.name] + $0.differences.map { "\($0)" }) }
    let read = ways[2].differences.last ?? 0
    return DemonstrationReport(
      "Three replicas; n3 is cut off during \(Self.keyCount) writes. Keys in which it differs:",
      figures: [.table(FigureTable([.init("what mends it")] + headings, rows: rows))],
      verdicts: [
        Verdict(
          "nothing: differs for ever", ways[0].differences.last ?? 0, expected: Self.keyCount),
        Verdict("hints: differs after 1 s", ways[1].differences[2], expected: 0),
        Verdict(
          "reads mend what is read, after 5 s", "\(read)", rule: "some left",
          isAsExpected: read > 0 && read < Self.keyCount),
        Verdict("comparison: differs after 5 s", ways[3].differences.last ?? 0, expected: 0),
        Verdict("hashes until 1 key of 500 is found, 1 + 2d", hashes, expected: 1 + 2 * depth),
      ],
      conclusion: "read repair fixes only the keys that are read: "
        + "\(counted(read, "key still differs", "keys still differ")). Comparing everything "
        + "takes \(hashes) hashes, not \(1 << depth)")
  }
}
