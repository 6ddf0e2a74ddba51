import EngineAPI
import TestKit
import Testing

@testable import Simulation

/// Gossip membership and failure detection, including their timing.
@Suite struct GossipTests {
  private func check(_ holds: Bool, _ what: @autoclosure () -> String) {
    if !holds { Issue.record(Comment(rawValue: what())) }
  }

  @Test func `timeouts and counts scale with cluster size as in memberlist`() {
    var options = SwimOptions()
    (options.suspicionMultiplier, options.transmissionMultiplier) = (3, 3)
    for (count, thirds) in [(5, 1000), (10, 1000), (50, 1698), (100, 2000), (500, 2698)] {
      let time = options.suspicionTime(nodeCount: count) / 3 / Ticks.millisecond
      check(time == thirds, "\(count) nodes: \(time) ms, not \(thirds)")
    }
    for (count, times) in [(0, 0), (1, 3), (9, 3), (10, 6), (99, 6), (100, 9)] {
      let found = options.transmissionCountMax(nodeCount: count)
      check(found == times, "\(count) nodes: \(found) times, not \(times)")
    }
  }

  @Test func `a node that was declared dead rejoins, and all nodes learn of it`() {
    var world = World(
      (0..<12).map { SwimNode(id: $0, nodeCount: 12) },
      latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: 3)
    world.start()
    func states(of node: Int) -> [MemberState.State] {
      world.members.indices.filter { $0 != node }
        .map { world.members[$0].node.statuses[node].state }
    }
    world.run(until: 3 * Ticks.second)
    world.stop(5)
    world.run(until: 30 * Ticks.second)
    check(states(of: 5).allSatisfy { $0 == .dead }, "\(states(of: 5))")
    world.start(5)
    world.run(until: 50 * Ticks.second)
    check(states(of: 5).allSatisfy { $0 == .alive }, "\(states(of: 5))")
    for node in world.members.indices where node != 5 {
      check(states(of: node).allSatisfy { $0 == .alive }, "n\(node + 1): \(states(of: node))")
    }
  }

  @Test func `phi predicts the false positive rate`() {
    var random = SeededRandom(seed: 1)
    var detector = AccrualDetector(interval: Ticks.second, now: 0)
    let intervals = Latency.exponential(mean: Ticks.second)
    var (now, wrongCounts) = (0, [0, 0])
    for number in 0..<21_000 {
      let next = now + intervals.draw(&random)
      // The first 1,000 heartbeats only train the detector.
      if number >= 1000 {
        for phi in 1...2 where detector.phi(at: next) > Double(phi) { wrongCounts[phi - 1] += 1 }
      }
      detector.recordHeartbeat(at: next)
      now = next
    }
    check(abs(wrongCounts[0] - 2000) < 200, "phi 1: \(wrongCounts[0]) of 20,000")
    check(abs(wrongCounts[1] - 200) < 60, "phi 2: \(wrongCounts[1]) of 20,000")
  }

  @Test func `no write is lost when its coordinator is not a replica`() {
    for merging in [Cell.Merging.counter, .siblings] {
      var options = RingOptions()
      (options.merging, options.writeCount, options.readCount) = (merging, 3, 3)
      var world = World(
        (0..<5).map { RingNode(id: $0, nodeCount: 5, options: options) },
        latency: .constant(Ticks.millisecond), seed: 1)
      world.start()
      // Two of the five nodes are not replicas of the key.
      for round in 1...3 {
        for node in 0..<5 {
          _ = world.submit(
            node,
            for: merging == .counter
              ? .add(key: 0, value: 1) : .write(key: 0, value: round * 10 + node))
          world.run(until: world.now + 20 * Ticks.millisecond)
        }
      }
      _ = world.takeReplies()
      _ = world.submit(0, for: .read(key: 0))
      world.run(until: world.now + Ticks.second)
      let result = world.takeReplies().first?.result
      if merging == .counter {
        check(result == .value(15), "\(String(describing: result))")
      } else if case .siblings(let values)? = result {
        // Only the last write coordinated by a replica supersedes the earlier values.
        check(values.contains(34) && !values.contains { $0 < 20 }, "\(values)")
      } else {
        check(result == .value(34), "\(String(describing: result))")
      }
    }
  }

  @Test func `a connection preserves order, and latencies match their distribution`() {
    var random = SeededRandom(seed: 1)
    var network = Network(nodeCount: 2, latency: .exponential(mean: Ticks.millisecond))
    network.keepsOrder = true
    var last = 0
    for departure in 0..<1000 {
      let arrival = network.arrivals(from: 0, to: 1, departure: departure, &random).first ?? -1
      check(arrival >= last, "\(arrival) behind \(last)")
      last = arrival
    }
    let median = 3 * Ticks.millisecond
    let expected: [(Latency, median: Tick)] = [
      (.logNormal(median: median, sigma: 1), median),
      (.pareto(scale: median, shape: 1), 2 * median),
      (.mixed(0, .constant(1), .constant(median)), median),
      (.uniform(0, 2 * median), median),
    ]
    for (latency, expected) in expected {
      let found = (0..<4001).map { _ in latency.draw(&random) }.sorted()[2000]
      check(abs(found - expected) < expected / 10, "\(latency): \(found), not \(expected)")
    }
  }
}
