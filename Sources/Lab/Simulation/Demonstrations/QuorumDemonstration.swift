import EngineAPI

extension Demonstration {
  static let quorumDemonstration = Demonstration(
    name: "quorum", summary: "how many replicas answer: how often a read is stale, for R and W"
  ) { QuorumExperiment($0).report() }
}

/// Three replicas of each key; how many are asked, and how long after a write it is read.
private struct QuorumExperiment {
  /// Nobody but the coordinator: all three replicas of a key are other nodes.
  private static let nodeCount = 4
  private static let replicaCount = 3

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ options: RingOptions, _ latency: Latency) -> World<RingNode> {
    var options = options
    (options.usesHintedHandoff, options.usesReadRepair) = (false, false)
    var world = World(
      (0..<Self.nodeCount).map {
        RingNode(id: $0, nodeCount: Self.nodeCount, options: options)
      }, latency: latency, seed: settings.seed)
    world.start()
    return world
  }

  /// The node that holds no replica of a key.
  private func coordinator(of key: Int, _ world: World<RingNode>) -> Int {
    let preferences = world.members[0].node.ring.preferenceList(at: HashRing.position(ofKey: key))
    return preferences[Self.replicaCount]
  }

  // Who is asked.

  /// Writes five versions to as many replicas as have to answer, and reads as many.
  /// - Returns: of how many reads the answer was so many versions old; the last: nothing was found.
  private func ages(readCount: Int, writeCount: Int, count: Int) -> [Int] {
    var options = RingOptions()
    (options.readCount, options.writeCount) = (readCount, writeCount)
    options.contactsOnlyQuorum = true
    var world = world(options, .constant(Ticks.microsecond))
    var ages = [Int](repeating: 0, count: 6)
    for key in 0..<count {
      let node = coordinator(of: key, world)
      for version in 1...5 {
        _ = world.ask(node, for: .write(key: key, value: version))
        world.run(until: world.now + 10 * Ticks.microsecond)
      }
      _ = world.takeReplies()
      _ = world.ask(node, for: .read(key: key))
      world.run(until: world.now + 10 * Ticks.microsecond)
      if case .value(let version)? = world.takeReplies().first?.answer {
        ages[5 - (version ?? 0)] += 1
      }
    }
    return ages
  }

  /// The share of pairs of a read set and a write set that don't meet.
  private func missShare(_ readCount: Int, _ writeCount: Int) -> Double {
    func choose(_ n: Int, _ k: Int) -> Double {
      k > n ? 0 : (0..<k).reduce(1.0) { $0 * Double(n - $1) / Double($1 + 1) }
    }
    let all = Self.replicaCount
    return choose(all - writeCount, readCount) / choose(all, readCount)
  }

  // How long after a write.

  private static let delays = [0, 10, 50]

  /// What storing takes, and what every other message does.
  private struct Times {
    var storing = Latency.exponential(mean: 20 * Ticks.millisecond)
    var answering = Latency.exponential(mean: Ticks.millisecond)

    /// As measured in a cluster of LinkedIn's with hard disks: few requests take very long.
    ///
    /// **Source:** P. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
    /// Quorums", 2012.
    static let hardDisks = Times(
      storing: .mixed(
        0.38, .pareto(scale: Ticks.milliseconds(1.05), shape: 1.51),
        .exponential(mean: Ticks.milliseconds(1 / 0.183))),
      answering: .mixed(
        0.9122, .pareto(scale: Ticks.milliseconds(0.235), shape: 10),
        .exponential(mean: Ticks.milliseconds(1 / 1.66))))
  }

  /// Every replica gets the write, some late: how many reads see it, so long after its
  /// acknowledgement.
  private func freshShares(
    readCount: Int, writeCount: Int, count: Int, _ times: Times = Times()
  ) -> [Double] {
    var options = RingOptions()
    (options.readCount, options.writeCount) = (readCount, writeCount)
    (options.storingTime, options.answeringTime) = (times.storing, times.answering)
    options.requestTimeout = 10 * Ticks.second
    var world = world(options, .zero)
    var freshCounts = [Int](repeating: 0, count: Self.delays.count)
    for key in 0..<count {
      let node = coordinator(of: key, world)
      _ = world.ask(node, for: .write(key: key, value: 1))
      while world.replies.isEmpty, world.next(until: .max) != nil {}
      _ = world.takeReplies()
      let start = world.now
      var places: [Int: Int] = [:]
      for (place, delay) in Self.delays.enumerated() {
        world.run(until: start + delay * Ticks.millisecond)
        places[world.ask(node, for: .read(key: key))] = place
      }
      world.run(until: world.now + 300 * Ticks.millisecond)
      for reply in world.takeReplies() {
        if let place = places[reply.request], reply.answer == .value(1) { freshCounts[place] += 1 }
      }
    }
    return freshCounts.map { Double($0) / Double(count) }
  }

  // Who is there.

  /// Each replica is up nine times of ten: how often so many of them can answer.
  private func availability(readCount: Int, count: Int) -> Double {
    var options = RingOptions()
    (options.readCount, options.requestTimeout) = (readCount, 20 * Ticks.millisecond)
    options.fallbackDelay = 20 * Ticks.millisecond
    var world = world(options, .constant(Ticks.millisecond))
    var random = settings.random(for: "failures")
    let node = coordinator(of: 0, world)
    var answeredCount = 0
    for _ in 0..<count {
      for other in 0..<Self.nodeCount where other != node {
        if random.below(10) == 0 { world.stop(other) } else { world.start(other) }
      }
      _ = world.ask(node, for: .read(key: 0))
      world.run(until: world.now + 50 * Ticks.millisecond)
      if case .value? = world.takeReplies().first?.answer { answeredCount += 1 }
    }
    return Double(answeredCount) / Double(count)
  }

  func report() -> DemonstrationReport {
    let count = settings.count(20_000, quick: 1000)
    let tolerance = settings.isQuick ? 0.05 : 0.01
    let (sweep, oldest) = sweep(count: count / 4)
    let ages = ages(readCount: 1, writeCount: 1, count: count).map { Double($0) / Double(count) }
    let fresh = [(1, 1), (1, 2), (2, 1)].map {
      freshShares(readCount: $0.0, writeCount: $0.1, count: count)
    }
    let disks = freshShares(readCount: 1, writeCount: 1, count: count, .hardDisks)
    let two = availability(readCount: 2, count: count / 2)
    let miss = missShare(1, 1)
    return DemonstrationReport(
      "Three replicas of each key. R of them answer a read, W have to have a write.",
      figures: [sweep],
      verdicts: [
        Verdict("stale reads if R + W > 3", oldest, expected: 0),
        Verdict("R=1 W=1: stale", 1 - ages[0], expected: miss, within: tolerance, decimals: 3),
        Verdict(
          "one of the last 3 versions", ages[0] + ages[1] + ages[2],
          expected: 1 - miss * miss * miss,
          within: tolerance, decimals: 3),
      ] + timed(fresh, tolerance) + [
        Verdict(
          "hard disks, R=1 W=1: fresh at once", disks[0], expected: 0.436, within: tolerance,
          decimals: 3),
        Verdict(
          "the same, 10 ms after", disks[1], expected: 0.925, within: tolerance, decimals: 3),
        Verdict(
          "2 of 3 answer, each up 9 of 10 times", two, expected: 0.972, within: tolerance,
          decimals: 3),
      ],
      conclusion:
        "R + W > N makes each read set meet each write set; with R = W = 1 "
        + "\((1 - ages[0]).percent) "
        + "of the reads are stale where nothing repairs, and \((1 - fresh[0][1]).percent) after "
        + "10 ms where every write goes to all")
  }

  private func timed(_ fresh: [[Double]], _ tolerance: Double) -> [Verdict] {
    let expected = [[0.379, 0.624, 0.949], [0.691, 0.812, 0.974], [0.716, 0.895, 0.998]]
    let names = ["R=1 W=1", "R=1 W=2", "R=2 W=1"]
    return names.indices.flatMap { row in
      Self.delays.indices.map { place in
        Verdict(
          "\(names[row]): fresh \(Self.delays[place]) ms after", fresh[row][place],
          expected: expected[row][place], within: tolerance, decimals: 3)
      }
    }
  }

  /// Stale reads for all R and W, and how many there were where the sets have to meet.
  private func sweep(count: Int) -> (Figure, staleCount: Int) {
    var staleCount = 0
    let rows = (1...Self.replicaCount).map { readCount in
      FigureTable.Row(
        ["R=\(readCount)"]
          + (1...Self.replicaCount).map { writeCount in
            let ages = ages(readCount: readCount, writeCount: writeCount, count: count)
            let stale = count - ages[0]
            if readCount + writeCount > Self.replicaCount { staleCount += stale }
            return (Double(stale) / Double(count)).percent
          })
    }
    let headings = (1...Self.replicaCount).map {
      FigureTable.Heading("W=\($0)", alignsRight: true)
    }
    return (.table(FigureTable([.init("stale reads")] + headings, rows: rows)), staleCount)
  }
}
