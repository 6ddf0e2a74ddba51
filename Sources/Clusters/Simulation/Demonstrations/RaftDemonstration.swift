import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 5, in: 3...9, "cluster size")
private let timeout = Demonstration.Parameter.duration(
  "timeout", milliseconds: 150, in: 100...1000, "shortest election timeout")
private let spread = Demonstration.Parameter.duration(
  "spread", milliseconds: 150, in: 50...1000, "random time added to each election timeout")

extension Demonstration {
  static let raftDemonstration = Demonstration(
    name: "raft", summary: "Raft leader election: how long failover takes after a crash",
    parameters: [nodes, timeout, spread]
  ) { RaftExperiment($0).report() }
}

/// Repeats the election after a leader's crash, and counts the messages of a healthy cluster.
private struct RaftExperiment {
  private struct Elections {
    /// The time from the crash to each new leader, in milliseconds.
    var durations: [Double] = []
    /// Elections with only one candidate.
    var uncontestedCount = 0
    var missingCount = 0
  }

  let settings: Demonstration.Settings
  private let nodeCount: Int
  private let heartbeatInterval: Tick
  /// The time limit of an election. A longer one is recorded with this duration.
  private let timeLimit: Tick

  init(_ settings: Demonstration.Settings) {
    (self.settings, nodeCount) = (settings, settings[nodes])
    heartbeatInterval = settings[timeout] / 2
    timeLimit = max(5 * Ticks.second, 16 * (settings[timeout] + settings[spread]))
  }

  private func world(_ options: RaftOptions, seed: UInt64) -> World<RaftNode> {
    let voters = NodeSet(count: nodeCount)
    return World(
      (0..<nodeCount).map { RaftNode(id: $0, voters: voters, options: options) },
      latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: seed)
  }

  /// A cluster that has had time to elect its first leader.
  private func settledWorld(spread: Tick, seed: UInt64) -> World<RaftNode> {
    var options = RaftOptions()
    options.electionTimeout = settings[timeout]...settings[timeout] + spread
    options.heartbeatInterval = heartbeatInterval
    (options.usesPreVote, options.checksQuorum) = (false, false)
    var world = world(options, seed: seed)
    world.start()
    _ = world.runToLeader(until: timeLimit)
    world.run(until: world.now + 4 * settings[timeout])
    return world
  }

  /// Crashes the leader at a random point between two heartbeats, and waits for the next leader.
  private func elections(spread: Tick, count: Int) -> Elections {
    var elections = Elections()
    var random = settings.random(for: "elections")
    for _ in 0..<count {
      var world = settledWorld(spread: spread, seed: random.next())
      world.run(until: world.now + random.below(heartbeatInterval))
      guard let old = world.leader else {
        elections.missingCount += 1
        continue
      }
      let crash = world.now
      world.stop(old)
      var candidates = NodeSet()
      while world.leader == nil, let happening = world.next(until: crash + timeLimit) {
        if case .step(let node) = happening, world.members[node].node.role == .candidate {
          candidates.insert(node)
        }
      }
      guard world.leader != nil else {
        elections.missingCount += 1
        elections.durations.append(Ticks.inMilliseconds(timeLimit))
        continue
      }
      elections.durations.append(Ticks.inMilliseconds(world.now - crash))
      if candidates.count == 1 { elections.uncontestedCount += 1 }
    }
    return elections
  }

  /// The message counts of one election and one write, and the write's latency in round trips.
  private func costs() -> (election: Int, write: Int, roundTrips: Double) {
    var options = RaftOptions()
    options.usesPreVote = false
    // No heartbeats or timeouts add to the count.
    options.heartbeatInterval = 10 * Ticks.second
    options.electionTimeout = 20 * Ticks.second...30 * Ticks.second
    var world = world(options, seed: settings.seed)
    world.network.latency = .constant(5 * Ticks.millisecond)
    world.start()
    world.step(0) { node, effects in node.startElection(isTransfer: true, &effects) }
    world.run(until: 12 * Ticks.millisecond)
    // The new leader's first AppendEntries are not part of the election.
    let election = world.messageCount - (nodeCount - 1)
    world.run(until: 100 * Ticks.millisecond)
    let (before, start) = (world.messageCount, world.now)
    _ = world.submit(0, for: .write(key: 0, value: 1))
    while world.replies.isEmpty, world.next(until: start + Ticks.second) != nil {}
    let waited = world.now - start
    world.run(until: start + Ticks.second)
    return (
      election, world.messageCount - before, Double(waited) / Double(10 * Ticks.millisecond)
    )
  }

  /// The first of the n - 1 followers' timers expires after about `spread / n`. They were last
  /// reset half a heartbeat interval before the crash. The heartbeat, RequestVote and the vote
  /// take 5.5 ms each.
  private var predictedMilliseconds: Double {
    let wait = settings[timeout] - heartbeatInterval / 2 + settings[spread] / nodeCount
    return Ticks.inMilliseconds(wait) + 3 * 5.5
  }

  func report() -> DemonstrationReport {
    let count = settings.count(2000, quick: 150)
    let random = elections(spread: settings[spread], count: count)
    let fixed = elections(spread: Ticks.millisecond, count: count / 10)
    let costs = costs()
    let medians = [random, fixed].map { $0.durations.quantile(0.5) }
    let shares = [random, fixed].map {
      Double($0.uncontestedCount) / Double(max(1, $0.durations.count))
    }
    let names = ["randomized", "nearly equal"]
    let rows = [random, fixed].enumerated().map { index, runs -> [FigureText] in
      [
        "\(names[index])", "\(Int(medians[index])) ms", "\(Int(runs.durations.quantile(0.99))) ms",
        "\(shares[index].percent)",
      ]
    }
    return DemonstrationReport(
      "The leader of \(nodeCount) nodes crashes \(count) times. The bars show how long the others "
        + "take to elect a new one.",
      figures: [
        .bars(histogram(random.durations)),
        .results(["election timeouts", "median", "p99", "one candidate"], rows),
      ],
      verdicts: [
        Verdict("elections that found no leader", random.missingCount, expected: 0),
        // The prediction ignores split votes, which are rare only if the timeouts are far apart.
        Verdict(
          "median failover time", medians[0], expected: predictedMilliseconds,
          within: predictedMilliseconds * (settings.isQuick ? 0.2 : 0.12), decimals: 0, unit: " ms"
        ).only(if: settings[spread] >= 25 * Ticks.millisecond * nodeCount),
        Verdict(
          "one candidate, with nearly equal timeouts", shares[1].percent,
          rule: "< \(shares[0].percent)", isAsExpected: shares[1] < shares[0]),
        Verdict("messages per election, 2(n-1)", costs.election, expected: 2 * (nodeCount - 1)),
        Verdict("messages per write, 2(n-1)", costs.write, expected: 2 * (nodeCount - 1)),
        Verdict("round trips per write", costs.roundTrips, expected: 1, within: 0, decimals: 0),
      ],
      conclusion: "randomized election timeouts elect a new leader in \(Int(medians[0])) ms; "
        + "nearly equal timeouts cause split votes, and it takes \(Int(medians[1])) ms")
  }

  private func histogram(_ durations: [Double]) -> [Bar] {
    let width = (Ticks.inMilliseconds(settings[timeout] + settings[spread]) / 6).rounded()
    let counts = (0..<8).map { bucket in
      durations.count { Int($0 / width) == bucket || (bucket == 7 && $0 >= 8 * width) }
    }
    let most = Double(counts.max() ?? 1)
    return counts.enumerated().map { bucket, count in
      let (from, to) = (Int(Double(bucket) * width), Int(Double(bucket + 1) * width))
      return Bar(
        bucket == 7 ? "\(from) ms or more" : "\(from) to \(to) ms",
        fraction: Double(count) / max(1, most), text: "\(count)")
    }
  }
}

extension World where Node == RaftNode {
  /// The running leader with the highest term, if any.
  package var leader: Int? {
    members.indices.filter { members[$0].state == .running && members[$0].node.isLeader }
      .max { members[$0].node.currentTerm < members[$1].node.currentTerm }
  }

  /// Runs until a node becomes the leader of a new term.
  /// - Returns: nil if none does in time.
  mutating func runToLeader(until end: Tick) -> Int? {
    let before = leader.map { members[$0].node.currentTerm } ?? 0
    while let happening = next(until: end) {
      guard case .step(let node) = happening, members[node].node.isLeader else { continue }
      if members[node].node.currentTerm > before || leader == node { return node }
    }
    return nil
  }
}
