import EngineAPI

extension Demonstration {
  static let membershipDemonstration = Demonstration(
    name: "membership", summary: "a node dies: who notices, how soon, and who is accused wrongly"
  ) { MembershipExperiment($0).report() }
}

/// A node that holds others for dead, or does not.
private protocol Watcher: NodeLogic {
  func holdsForDead(_ node: Int, at now: Tick) -> Bool
}

extension SwimNode: Watcher {
  func holdsForDead(_ node: Int, at now: Tick) -> Bool { standings[node].state == .dead }
}

extension HeartbeatNode: Watcher {
  func holdsForDead(_ node: Int, at now: Tick) -> Bool { isDown(node, at: now) }
}

/// Thirty nodes that watch over each other in several ways: one of them dies, or none does and a
/// quarter of the messages is lost.
private struct MembershipExperiment {
  private struct Way {
    var name: String
    /// From the death on: until somebody knows, and until everybody does; nil if that never was.
    var firstKnew: Tick?
    var allKnew: Tick?
    /// Living nodes that somebody held for dead.
    var accusedCount: Int
  }

  private static let nodeCount = 30
  private static let lookInterval = 100 * Ticks.millisecond
  private static let patience = 120 * Ticks.second

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world<Node: Watcher>(_ node: (Int) -> Node, seed: UInt64) -> World<Node> {
    var world = World(
      (0..<Self.nodeCount).map(node), latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond),
      seed: seed)
    world.start()
    return world
  }

  private func play<Node: Watcher>(_ name: String, _ node: (Int) -> Node) -> Way {
    let knew = death(world(node, seed: settings.seed))
    return Way(
      name: name, firstKnew: knew.first, allKnew: knew.all,
      accusedCount: accusedCount(world(node, seed: settings.seed)))
  }

  private func death<Node: Watcher>(_ start: World<Node>) -> (first: Tick?, all: Tick?) {
    var world = start
    world.run(until: 20 * Ticks.second)
    let (victim, death) = (Self.nodeCount - 1, world.now)
    world.stop(victim)
    var first: Tick?
    while world.now < death + Self.patience {
      world.run(until: world.now + Self.lookInterval)
      let count = (0..<victim).count {
        world.members[$0].node.holdsForDead(victim, at: world.now)
      }
      if count > 0 { first = first ?? world.now - death }
      if count == victim { return (first, world.now - death) }
    }
    return (first, nil)
  }

  private func accusedCount<Node: Watcher>(_ start: World<Node>) -> Int {
    var (world, accused) = (start, NodeSet())
    world.network.lossShare = 0.25
    let end = settings.count(60, quick: 40) * Ticks.second
    while world.now < end {
      world.run(until: world.now + 5 * Self.lookInterval)
      for node in 0..<Self.nodeCount where !accused.contains(node) {
        let isAccused = world.members.contains { $0.node.holdsForDead(node, at: world.now) }
        if isAccused { accused.insert(node) }
      }
    }
    return accused.count
  }

  /// In how many periods a node that is down is asked first: then somebody will notice.
  /// - Returns: nil for those in which that took too long.
  private func periods(count: Int) -> [Int?] {
    var random = settings.random(for: "deaths")
    return (0..<count).map { _ in
      var world = world(
        { SwimNode(id: $0, nodeCount: Self.nodeCount) }, seed: random.next())
      // Between two periods, when nothing is on its way.
      world.run(until: (1 + random.below(8)) * Ticks.second + 700 * Ticks.millisecond)
      let (victim, death) = (random.below(Self.nodeCount), world.now)
      world.stop(victim)
      while let happening = world.next(until: death + Self.patience) {
        guard case .step = happening,
          world.effects.messages.contains(where: { $0.receiver == victim })
        else { continue }
        return (world.now - death) / Ticks.second + 1
      }
      return nil
    }
  }

  func report() -> DemonstrationReport {
    let count = Self.nodeCount
    var rash = SwimOptions()
    rash.suspectsFirst = false
    let ways = [
      play("asked, suspected, then dead") { SwimNode(id: $0, nodeCount: count) },
      play("asked, and dead at once") { SwimNode(id: $0, nodeCount: count, options: rash) },
      play("heartbeats, phi 8") { HeartbeatNode(id: $0, nodeCount: count) },
      play("heartbeats, phi 1") {
        HeartbeatNode(id: $0, nodeCount: count, options: .init(phiMax: 1))
      },
    ]
    let periods = periods(count: settings.count(300, quick: 60))
    let asked = periods.compactMap { $0.map(Double.init) }
    // Each of the others asks it with the probability 1 / (n - 1).
    let missShare = Math.pow(1 - 1 / Double(count - 1), Double(count - 1))
    return DemonstrationReport(
      "\(count) nodes watch over each other. One of them dies; then none does, and a quarter of "
        + "the messages is lost.",
      figures: [table(ways)],
      verdicts: [
        Verdict("deaths that nobody noticed", periods.count - asked.count, expected: 0),
        Verdict(
          "periods until a dead node is asked, e/(e-1)", asked.mean, expected: 1 / (1 - missShare),
          within: settings.isQuick ? 0.4 : 0.1),
        Verdict("all know of it, in all four ways", holds: ways.allSatisfy { $0.allKnew != nil }),
        Verdict("who may object is not accused wrongly", holds: ways[0].accusedCount == 0),
        Verdict("the same, if dead at once", holds: ways[1].accusedCount == 0, expected: false),
        Verdict("phi 8 accuses nobody wrongly", holds: ways[2].accusedCount == 0),
        Verdict("the same, phi 1", holds: ways[3].accusedCount == 0, expected: false),
      ],
      conclusion: "sooner or surer: without time to object a death is known to all after "
        + "\(Self.text(ways[1].allKnew)), not after \(Self.text(ways[0].allKnew)), and "
        + "\(counted(ways[1].accusedCount, "living node is", "living nodes are")) held for dead")
  }

  private func table(_ ways: [Way]) -> Figure {
    let rows = ways.map { way in
      FigureTable.Row([
        way.name, Self.text(way.firstKnew), Self.text(way.allKnew), "\(way.accusedCount)",
      ])
    }
    return .table(
      FigureTable(
        [
          .init("a node is"), .init("first known", alignsRight: true),
          .init("all know", alignsRight: true), .init("accused wrongly", alignsRight: true),
        ], rows: rows))
  }

  private static func text(_ time: Tick?) -> String { time.map(Ticks.text) ?? "never" }
}
