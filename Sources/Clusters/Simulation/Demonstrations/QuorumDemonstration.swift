import EngineAPI

private let replicas = Demonstration.Parameter.count("n", 3, in: 2...5, "replicas of each key")
private let reads = Demonstration.Parameter.count("r", 1, in: 1...5, "responses that a read needs")
private let writes = Demonstration.Parameter.count(
  "w", 1, in: 1...5, "acknowledgments that a write needs")

extension Demonstration {
  static let quorumDemonstration = Demonstration(
    name: "quorum", summary: "quorums: how often a read is stale, for each R and W",
    parameters: [replicas, reads, writes]
  ) { QuorumExperiment($0).report() }
  .validating { max($0[reads], $0[writes]) > $0[replicas] ? "r and w must not exceed n" : nil }
}

/// Measures stale reads by quorum size, and by the time since the write.
private struct QuorumExperiment {
  let settings: Demonstration.Settings
  private let replicaCount: Int
  /// The replicas and a coordinator that is not one of them.
  private let nodeCount: Int

  init(_ settings: Demonstration.Settings) {
    self.settings = settings
    (replicaCount, nodeCount) = (settings[replicas], settings[replicas] + 1)
  }

  private func world(_ options: RingOptions, _ latency: Latency) -> World<RingNode> {
    var options = options
    options.replicaCount = replicaCount
    (options.usesHintedHandoff, options.usesReadRepair) = (false, false)
    var world = World(
      (0..<nodeCount).map {
        RingNode(id: $0, nodeCount: nodeCount, options: options)
      }, latency: latency, seed: settings.seed)
    world.start()
    return world
  }

  /// The node that holds no replica of `key`, which serves as its coordinator.
  private func coordinator(of key: Int, _ world: World<RingNode>) -> Int {
    world.members[0].node.preferenceList(of: key)[replicaCount]
  }

  // Staleness by quorum size.

  /// Writes five versions of each key to only W replicas, then reads it from only R replicas.
  /// - Returns: a histogram of reads by the number of versions missed. The last bucket counts reads
  ///   that found nothing.
  private func ages(readCount: Int, writeCount: Int, count: Int) -> [Int] {
    var options = RingOptions()
    (options.readCount, options.writeCount) = (readCount, writeCount)
    options.contactsOnlyQuorum = true
    var world = world(options, .constant(Ticks.microsecond))
    var ages = [Int](repeating: 0, count: 6)
    for key in 0..<count {
      let node = coordinator(of: key, world)
      for version in 1...5 {
        _ = world.submit(node, for: .write(key: key, value: version))
        world.run(until: world.now + 10 * Ticks.microsecond)
      }
      _ = world.takeReplies()
      _ = world.submit(node, for: .read(key: key))
      world.run(until: world.now + 10 * Ticks.microsecond)
      if case .value(let version)? = world.takeReplies().first?.result {
        ages[5 - (version ?? 0)] += 1
      }
    }
    return ages
  }

  private static func choose(_ n: Int, _ k: Int) -> Double {
    k > n ? 0 : (0..<k).reduce(1.0) { $0 * Double(n - $1) / Double($1 + 1) }
  }

  /// The probability that a random read quorum and a random write quorum do not overlap.
  private func missShare(_ readCount: Int, _ writeCount: Int) -> Double {
    Self.choose(replicaCount - writeCount, readCount) / Self.choose(replicaCount, readCount)
  }

  // Staleness by the time since the write.

  private static let delays = [0, 10, 50]

  /// The latency of storing a write at a replica, and of every other message.
  private struct Latencies {
    var storing = Latency.exponential(mean: 20 * Ticks.millisecond)
    var responding = Latency.exponential(mean: Ticks.millisecond)

    /// Long-tailed latencies, as measured in a LinkedIn cluster with hard disks.
    ///
    /// **Source:** P. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
    /// Quorums", 2012.
    static let hardDisks = Latencies(
      storing: .mixed(
        0.38, .pareto(scale: Ticks.milliseconds(1.05), shape: 1.51),
        .exponential(mean: Ticks.milliseconds(1 / 0.183))),
      responding: .mixed(
        0.9122, .pareto(scale: Ticks.milliseconds(0.235), shape: 10),
        .exponential(mean: Ticks.milliseconds(1 / 1.66))))
  }

  /// The fraction of reads that see a write, for each delay after its acknowledgment. Every replica
  /// eventually receives the write.
  private func freshShares(
    readCount: Int, writeCount: Int, count: Int, _ times: Latencies = Latencies()
  ) -> [Double] {
    var options = RingOptions()
    (options.readCount, options.writeCount) = (readCount, writeCount)
    (options.storingTime, options.responseTime) = (times.storing, times.responding)
    options.requestTimeout = 10 * Ticks.second
    var world = world(options, .zero)
    var freshCounts = [Int](repeating: 0, count: Self.delays.count)
    for key in 0..<count {
      let node = coordinator(of: key, world)
      _ = world.submit(node, for: .write(key: key, value: 1))
      while world.replies.isEmpty, world.next(until: .max) != nil {}
      _ = world.takeReplies()
      let start = world.now
      var delayIndexes: [Int: Int] = [:]
      for (index, delay) in Self.delays.enumerated() {
        world.run(until: start + delay * Ticks.millisecond)
        delayIndexes[world.submit(node, for: .read(key: key))] = index
      }
      world.run(until: world.now + 300 * Ticks.millisecond)
      for reply in world.takeReplies() {
        if let index = delayIndexes[reply.request], reply.result == .value(1) {
          freshCounts[index] += 1
        }
      }
    }
    return freshCounts.map { Double($0) / Double(count) }
  }

  // Availability.

  /// The share of reads that succeed if each replica is up 90 % of the time.
  private func availability(readCount: Int, count: Int) -> Double {
    var options = RingOptions()
    (options.readCount, options.requestTimeout) = (readCount, 20 * Ticks.millisecond)
    options.fallbackDelay = 20 * Ticks.millisecond
    var world = world(options, .constant(Ticks.millisecond))
    var random = settings.random(for: "failures")
    let node = coordinator(of: 0, world)
    var successCount = 0
    for _ in 0..<count {
      for other in 0..<nodeCount where other != node {
        if random.below(10) == 0 { world.stop(other) } else { world.start(other) }
      }
      _ = world.submit(node, for: .read(key: 0))
      world.run(until: world.now + 50 * Ticks.millisecond)
      if case .value? = world.takeReplies().first?.result { successCount += 1 }
    }
    return Double(successCount) / Double(count)
  }

  /// The probability that at least a majority is up, if each replica is up 90 % of the time.
  private var predictedAvailability: Double {
    (replicaCount / 2 + 1...replicaCount).reduce(0) { sum, upCount in
      sum + Self.choose(replicaCount, upCount) * Math.pow(0.9, Double(upCount))
        * Math.pow(0.1, Double(replicaCount - upCount))
    }
  }

  /// Alternating writes and reads of one key.
  private func frames() -> [Playback.Frame] {
    var options = RingOptions()
    (options.readCount, options.writeCount) = (settings[reads], settings[writes])
    options.contactsOnlyQuorum = true
    var world = world(options, .uniform(Ticks.millisecond, 5 * Ticks.millisecond))
    let node = coordinator(of: 0, world)
    let title = "R=\(settings[reads]) W=\(settings[writes]), coordinator n\(node + 1)"
    var recorder = Recorder(title, &world) { $0.storeDescription }
    for version in 1...4 {
      for command in [Command.write(key: 0, value: version), .read(key: 0)] {
        recorder.ask(node, for: command, client: command.isRead ? "reader" : "writer", in: &world)
        recorder.run(&world, until: world.now + 12 * Ticks.millisecond)
      }
    }
    return recorder.recording.frames()
  }

  func report() -> DemonstrationReport {
    let count = settings.count(20_000, quick: 1000)
    // The tolerance is four standard errors of a proportion.
    let tolerance = 2 / Double(count).squareRoot()
    let (r, w) = (settings[reads], settings[writes])
    let name = "R=\(r) W=\(w)"
    let (sweep, overlappingStaleCount) = sweep(count: count / 4)
    let ages = ages(readCount: r, writeCount: w, count: count).map { Double($0) / Double(count) }
    let fresh = freshShares(readCount: r, writeCount: w, count: count)
    let disks = freshShares(readCount: r, writeCount: w, count: count, .hardDisks)
    let rows = zip(["20 ms on average", "LinkedIn's hard disks"], [fresh, disks]).map {
      [FigureText($0)] + $1.map { FigureText((1 - $0).percent, $0 == 1 ? .good : .warning) }
    }
    let miss = missShare(r, w)
    let majority = replicaCount / 2 + 1
    let shares: [(name: String, measured: Double, expected: Double)] = [
      ("\(name): stale reads", 1 - ages[0], miss),
      ("\(name): one of the last 3 versions", ages[0] + ages[1] + ages[2], 1 - miss * miss * miss),
      (
        "\(majority) of \(replicaCount) respond, each 90 % available",
        availability(readCount: majority, count: count / 2), predictedAvailability
      ),
    ]
    let verdicts = (shares + references(fresh, disks)).map {
      Verdict($0.name, $0.measured, expected: $0.expected, within: tolerance, decimals: 3)
    }
    let overlap = Verdict(
      "stale reads with R + W > \(replicaCount)", overlappingStaleCount, expected: 0)
    return DemonstrationReport(
      "Each key has \(replicaCount) replicas. In the first table, a write reaches only W random "
        + "replicas and a read asks R. In the second, \(name), and writes reach all replicas after "
        + "a delay.",
      figures: [
        sweep,
        .results(["stale reads, by write delay"] + Self.delays.map { "after \($0) ms" }, rows),
      ],
      verdicts: [overlap] + verdicts,
      conclusion: "R + W > N makes every read quorum overlap every write quorum; with \(name), "
        + "\((1 - ages[0]).percent) of reads are stale if writes reach only W replicas, and "
        + "\((1 - fresh[1]).percent) after 10 ms if they reach all",
      frames: frames())
  }

  /// The shares of fresh reads for which the model of Bailis et al. gives a reference value.
  private func references(_ fresh: [Double], _ disks: [Double])
    -> [(name: String, measured: Double, expected: Double)]
  {
    let (expected, expectedOnDisks): ([Double], [Double]) =
      switch (replicaCount, settings[reads], settings[writes]) {
      case (let n, let r, let w) where r + w > n: ([1, 1, 1], [1, 1])
      case (3, 1, 1): ([0.379, 0.624, 0.949], [0.436, 0.925])
      case (3, 1, 2): ([0.691, 0.812, 0.974], [])
      case (3, 2, 1): ([0.716, 0.895, 0.998], [])
      default: ([], [])
      }
    return expected.indices.map { ("fresh after \(Self.delays[$0]) ms", fresh[$0], expected[$0]) }
      + expectedOnDisks.indices.map {
        ("hard disks: fresh after \(Self.delays[$0]) ms", disks[$0], expectedOnDisks[$0])
      }
  }

  /// Stale reads for every R and W, and their number where the quorums overlap.
  private func sweep(count: Int) -> (Figure, staleCount: Int) {
    var staleCount = 0
    let rows = (1...replicaCount).map { readCount in
      [FigureText("R=\(readCount)")]
        + (1...replicaCount).map { writeCount in
          let stale = count - ages(readCount: readCount, writeCount: writeCount, count: count)[0]
          if readCount + writeCount > replicaCount { staleCount += stale }
          return FigureText((Double(stale) / Double(count)).percent, stale == 0 ? .good : .bad)
        }
    }
    return (.results(["stale reads"] + (1...replicaCount).map { "W=\($0)" }, rows), staleCount)
  }
}
