import EngineAPI
import EngineHost
import Experiments
import KeyValueFamily
import ServerKit
import TestKit
import Testing

@testable import Simulation
@testable import Topologies

/// Replicated ranges without SQL. `Scripts/ranges.golden` has the scenarios.
@Suite struct RangeClusterTests {
  static let family = keyValueFamily.adding { ListDatabase.support }

  private let budget = StatementBudget(interrupt: InterruptFlag())

  private func target(_ settings: String) throws -> ShakeTarget {
    let words = "kv spanner \(settings)".split(separator: " ").map(String.init)
    return try ShakeTarget(words, among: [Self.family], budget)
  }

  @Test(arguments: [
    "", "nodes=5 split_rows=1 failover_after=1s", "regions=a,b,c epsilon=100ms", "replicas=1",
  ])
  func `histories are strictly serializable under faults`(settings: String) throws {
    let (report, _) = try Shake.test(try target(settings), seeds: Effort.seeds(2), budget.interrupt)
    #expect(report.checks.contains { $0.property == .strictSerializability && $0.isGuaranteed })
    #expect(report.totals.acknowledgedCount > 0)
    #expect(report.breaks == [])
  }

  @Test(arguments: ["commit_wait=off", "skew=100ms"])
  func `unsound settings cause stale reads`(settings: String) throws {
    let target = try target(settings)
    let found = try (0..<20).map(target.schedule).first {
      try target.run($0).violations[.strictSerializability] != nil
    }
    let schedule = try #require(found)
    let text = schedule.lines.joined(separator: "\n")
    let report = try #require(try Shake.replay(text, among: [Self.family], budget) as? ShakeReport)
    #expect(report.breaks.first?.property == .strictSerializability)
    #expect(report.breaks.filter(\.isGuaranteed) == [])
  }

  @Test func `a set of spans has exactly the inserted keys`() {
    forAll(seeds: 20) { random in
      var (set, keys) = (KeySpanSet(), Set<UInt8>())
      for _ in 0..<12 {
        let start = UInt8(random.below(30))
        let bytes = start..<start + 1 + UInt8(random.below(4))
        let span = KeySpan(start: [start], end: [bytes.upperBound])
        guard set.covers(span) == keys.isSuperset(of: bytes),
          set.overlaps(KeySpanSet([span])) == !keys.isDisjoint(with: bytes)
        else { return "\(set) is wrong about \(bytes)" }
        set.insert(span)
        keys.formUnion(bytes)
      }
      return nil
    }
  }

  @Test func `garbage collection keeps the versions that snapshots can read`() {
    var rows = VersionStore()
    rows.apply([([1], [10]), ([2], [10])], at: 10)
    rows.apply([([1], [20]), ([2], nil)], at: 20)
    rows.apply([([0], [30]), ([1], [30])], at: 30)
    rows.collectGarbage(before: 25)
    #expect(rows.read(.all, at: 25).map(\.value) == [[20]])
    #expect(rows.read(.all, at: 30).map(\.key) == [[0], [1]])
    #expect(rows.versionCount(after: 0) == 3)
  }

  // MARK: - Corbett et al., "Spanner", 2012, section 5

  private func open(_ settings: String = "", rangeCount: Int = 1) throws
    -> (ClusterBench, RangeCluster)
  {
    let bench = try ClusterBench(Self.family, "spanner \(settings)")
    let store = try #require(bench.model as? RangeCluster)
    store.balancer.requestedSplits = (1..<rangeCount).map { (1, [UInt8($0)]) }
    #expect(bench.run("\\lead accounts on n1").hasPrefix("n1"))
    #expect(store.directory.ranges(of: 1).count == rangeCount)
    return (bench, store)
  }

  /// Runs statements at the same time, and returns the milliseconds that each one took.
  private func latencies(_ statements: [String], on bench: ClusterBench, node: Int = 1) throws
    -> [Double]
  {
    let engine = try #require(bench.host.engine as? ClusterEngine)
    let network = engine.cluster.network
    var times: [Double] = []
    let sessions = try statements.enumerated().map { index, text in
      let session = try ClusterSession(ClientIdentity("c\(index)", node: node), of: engine)
      session.submit(ClientStatement(Array(text.utf8))) { [start = network.now] in
        if case .success = $0 { times.append(Ticks.inMilliseconds(network.now - start)) }
      }
      return session
    }
    engine.cluster.wait(atMost: 20 * Ticks.second) { times.count == sessions.count }
    engine.cluster.wait(atMost: 20 * Ticks.millisecond) { false }
    for session in sessions { session.close() }
    try #require(times.count == sessions.count)
    return times
  }

  @Test(arguments: [
    ("replicas=1", 8.0), ("replicas=3", 8), ("replicas=5", 8), ("replicas=1 commit_wait=off", 0),
    ("regions=a,b,c rtt=40ms", 40), ("regions=a,b,c rtt=40ms epsilon=30ms", 60),
  ])
  func `table 3: a write takes the longer of commit wait and replication`(
    settings: String, milliseconds: Double
  ) throws {
    let (bench, _) = try open("nodes=5 \(settings)")
    let write = try latencies(["put 0 1, commit"], on: bench, node: 3)[0]
    #expect((milliseconds...milliseconds + 2.5).contains(write))
    #expect(try latencies(["snapshot, get 0, commit"], on: bench, node: 3)[0] < 1.3)
  }

  @Test func `table 4: the second participant costs more than the next 48`() throws {
    let (bench, _) = try open(rangeCount: 50)
    _ = bench.run("\\lead accounts at 0 on n3")
    let means: [Double] = try [1, 2, 50].map { count in
      let text = (0..<count).map { "put \($0) 1, " }.joined() + "commit"
      return try (0..<3).reduce(0) { sum, _ in try sum + latencies([text], on: bench)[0] / 3 }
    }
    #expect(means[2] > means[1])
    #expect(means[1] - means[0] > means[2] - means[1])
  }

  @Test(arguments: ["n3", "n1 clean", "n1"])
  func `figure 5: only killing the leaders stops reads, until their leases expire`(stop: String)
    throws
  {
    let (bench, store) = try open(rangeCount: 12)
    _ = bench.run("\\advance 12s")
    let start = store.network.now
    _ = bench.run("\\stop \(stop)")
    #expect(store.network.now - start < 50 * Ticks.millisecond)
    let times = try latencies((0..<12).map { "snapshot, get \($0), commit" }, on: bench)
    if stop == "n1" {
      #expect(times[0] > 3000 && times[11] < 11_100)
      #expect(Set(times.map { Int($0 / 1000) }).count >= 4, "the ranges recover one by one")
    } else {
      #expect(times[11] < 2)
    }
  }

  @Test func `an idle range costs less than two events per second`() throws {
    let counts: [Int] = try [1, 11].map { count in
      let (bench, store) = try open(rangeCount: count)
      let before = store.network.eventCount
      _ = bench.run("\\advance 60s")
      return store.network.eventCount - before
    }
    #expect(counts[1] - counts[0] < 2 * 10 * 60)
  }
}
