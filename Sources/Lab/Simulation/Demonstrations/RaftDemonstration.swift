import EngineAPI

extension Demonstration {
  static let raftDemonstration = Demonstration(
    name: "raft", summary: "a leader dies: how long it takes until there is another one"
  ) { RaftExperiment($0).report() }
}

/// Elections after a crash, again and again, and the messages of a quiet cluster.
private struct RaftExperiment {
  private struct Elections {
    /// In milliseconds, from the crash on.
    var durations: [Double] = []
    /// Nobody else stood before the first candidate was elected.
    var undisputedCount = 0
    var missingCount = 0
  }

  private static let nodeCount = 5
  /// An election that takes longer counts as one of this length.
  private static let patience = 5 * Ticks.second

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ options: RaftOptions, seed: UInt64) -> World<RaftNode> {
    let voters = NodeSet(count: Self.nodeCount)
    return World(
      (0..<Self.nodeCount).map { RaftNode(id: $0, voters: voters, options: options) },
      latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: seed)
  }

  /// Crashes the leader at any moment of its rhythm, and waits for the next one.
  private func elections(timeout: ClosedRange<Tick>, count: Int) -> Elections {
    var options = RaftOptions()
    (options.electionTimeout, options.heartbeatInterval) = (timeout, 75 * Ticks.millisecond)
    (options.usesPreVote, options.checksQuorum) = (false, false)
    var elections = Elections()
    var random = settings.random(for: "elections")
    for _ in 0..<count {
      var world = world(options, seed: random.next())
      world.start()
      world.run(until: Ticks.second + random.below(75 * Ticks.millisecond))
      guard let old = world.leader else {
        elections.missingCount += 1
        continue
      }
      let crash = world.now
      world.stop(old)
      var candidates = NodeSet()
      while world.leader == nil, let happening = world.next(until: crash + Self.patience) {
        if case .step(let node) = happening, world.members[node].node.role == .candidate {
          candidates.insert(node)
        }
      }
      guard world.leader != nil else {
        elections.missingCount += 1
        elections.durations.append(Ticks.inMilliseconds(Self.patience))
        continue
      }
      elections.durations.append(Ticks.inMilliseconds(world.now - crash))
      if candidates.count == 1 { elections.undisputedCount += 1 }
    }
    return elections
  }

  /// How many messages an election and a write take, and how long the client waits, in round trips.
  private func costs() -> (election: Int, write: Int, roundTrips: Double) {
    var options = RaftOptions()
    options.usesPreVote = false
    // Nothing but what is counted is on its way.
    options.heartbeatInterval = 10 * Ticks.second
    options.electionTimeout = 20 * Ticks.second...30 * Ticks.second
    var world = world(options, seed: settings.seed)
    world.network.latency = .constant(5 * Ticks.millisecond)
    world.start()
    world.step(0) { node, effects in node.startElection(isTransfer: true, &effects) }
    world.run(until: 12 * Ticks.millisecond)
    // What the new leader sends at once is no part of the election.
    let election = world.messageCount - (Self.nodeCount - 1)
    world.run(until: 100 * Ticks.millisecond)
    let (before, start) = (world.messageCount, world.now)
    _ = world.ask(0, for: .write(key: 0, value: 1))
    while world.replies.isEmpty, world.next(until: start + Ticks.second) != nil {}
    let waited = world.now - start
    world.run(until: start + Ticks.second)
    return (
      election, world.messageCount - before, Double(waited) / Double(10 * Ticks.millisecond)
    )
  }

  func report() -> DemonstrationReport {
    let count = settings.count(2000, quick: 150)
    let usual = elections(
      timeout: 150 * Ticks.millisecond...300 * Ticks.millisecond, count: count)
    let close = elections(
      timeout: 150 * Ticks.millisecond...151 * Ticks.millisecond, count: count / 10)
    let costs = costs()
    let median = usual.durations.quantile(0.5)
    let closeMedian = close.durations.quantile(0.5)
    let firstShare = Double(usual.undisputedCount) / Double(count)
    let closeShare = Double(close.undisputedCount) / Double(count / 10)
    let slack = settings.isQuick ? 3.0 : 1.0
    return DemonstrationReport(
      "Five nodes; the leader is killed \(count) times, and each time the others elect a new one.",
      figures: [.bars(histogram(usual.durations))],
      verdicts: [
        Verdict("elections without a leader", usual.missingCount, expected: 0),
        Verdict(
          "until there is a leader, median", median, expected: 159, within: 8 * slack, decimals: 0,
          unit: " ms"),
        Verdict(
          "the same, 99 of 100", usual.durations.quantile(0.99), expected: 393, within: 40 * slack,
          decimals: 0, unit: " ms"),
        Verdict(
          "elections with one candidate", firstShare * 100, expected: 86, within: 4 * slack,
          decimals: 0, unit: " %"),
        Verdict(
          "the same, if all wait alike", closeShare.percent, rule: "less",
          isAsExpected: closeShare < firstShare),
        Verdict(
          "messages of an election, 2(n-1)", costs.election, expected: 2 * (Self.nodeCount - 1)),
        Verdict("messages of a write, 2(n-1)", costs.write, expected: 2 * (Self.nodeCount - 1)),
        Verdict(
          "round trips until a write is acknowledged", costs.roundTrips, expected: 1, within: 0,
          decimals: 0),
      ],
      conclusion: "a leader is replaced in \(Int(median)) ms since each node waits for another "
        + "time; if all wait 150 ms they stand in each other's way, and it takes "
        + "\(Int(closeMedian)) ms")
  }

  private func histogram(_ durations: [Double]) -> [Bar] {
    let width = 50.0
    let counts = (0..<8).map { place in
      durations.count { Int($0 / width) == place || (place == 7 && $0 >= 8 * width) }
    }
    let most = Double(counts.max() ?? 1)
    return counts.enumerated().map { place, count in
      let (from, to) = (Int(Double(place) * width), Int(Double(place + 1) * width))
      return Bar(
        place == 7 ? "\(from) ms and more" : "\(from) to \(to) ms",
        fraction: Double(count) / max(1, most), text: "\(count)")
    }
  }
}

extension World where Node == RaftNode {
  /// The node that leads the newest term, if one does.
  package var leader: Int? {
    members.indices.filter { members[$0].state == .running && members[$0].node.isLeader }
      .max { members[$0].node.currentTerm < members[$1].node.currentTerm }
  }

  /// Runs until somebody leads a term that was not led before.
  /// - Returns: nil if nobody does in time.
  mutating func runToLeader(until end: Tick) -> Int? {
    let before = leader.map { members[$0].node.currentTerm } ?? 0
    while let happening = next(until: end) {
      guard case .step(let node) = happening, members[node].node.isLeader else { continue }
      if members[node].node.currentTerm > before || leader == node { return node }
    }
    return nil
  }
}
