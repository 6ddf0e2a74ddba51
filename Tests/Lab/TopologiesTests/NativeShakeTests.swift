import EngineAPI
import TestKit
import Testing

@testable import Simulation
@testable import Topologies

/// Tests `\shake` on each family's native cluster.
@Suite struct NativeShakeTests {
  private let budget = StatementBudget(interrupt: InterruptFlag())

  private func target(_ subject: String) throws -> any ShakeTarget {
    try Shake.target(
      subject.split(separator: " ").map(String.init), among: ReplicationScriptTests.families, budget
    )
  }

  @Test(arguments: [
    "sql majority", "doc", "stream min.insync.replicas=2", "queue type=quorum", "search", "cypher",
  ])
  func `a strong setting loses no acknowledged write`(subject: String) throws {
    let report = try Shake.test(try target(subject), seeds: Effort.seeds(2), budget.interrupt)
      .report
    #expect(report.checks.first { $0.property == .durability }?.isGuaranteed == true)
    #expect(report.totals.acknowledgedCount > 0)
    #expect(report.breaks.filter(\.isGuaranteed) == [])
  }

  @Test(arguments: ["stream", "stream min.insync.replicas=1", "stream nodes=1"])
  func `a record on one broker is not guaranteed to last`(subject: String) throws {
    let checks = try target(subject).expectations(hasSkew: false).checks
    #expect(checks.first { $0.property == .durability }?.isGuaranteed == false)
  }

  @Test(arguments: ["sql sharded", "kv raft", "cql replicas async"])
  func `a topology without a workload is refused`(subject: String) throws {
    let words = subject.split(separator: " ").map(String.init)
    let families = ReplicationScriptTests.families
    let single = try #require(families.first { $0.name == words[0] })
    let family = try Topology(parsing: Array(words.dropFirst())).replicating(single)
    let engine = try family.open(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 0))
    let error = #expect(throws: EngineError.self) {
      _ = try Shake.run(["1"], among: families, current: engine, budget)
    }
    #expect(error?.category == .unsupported)
  }

  /// Each search starts at a seed that is known to lose a write.
  @Test(arguments: [
    ("sql async", 0), ("doc w=1", 7), ("stream acks=1", 2), ("stream unclean=on", 7),
    ("queue type=classic", 0), ("kv replicas wait=2", 3), ("kv cluster wait=1", 3),
  ])
  func `a weak setting loses a write, and its schedule file replays the loss`(
    subject: String, firstSeed: UInt64
  ) throws {
    let target = try target(subject)
    for seed in firstSeed..<firstSeed + 20 {
      let schedule = target.schedule(seed: seed)
      guard let loss = try target.run(schedule, isRecorded: false).violations[.durability] else {
        continue
      }
      let replayed = try Shake.replay(
        schedule.lines.joined(separator: "\n"), among: ReplicationScriptTests.families, budget)
      let check = (replayed as? ShakeReport)?.breaks.first { $0.property == .durability }
      #expect(check?.witness == loss, "seed \(seed)")
      #expect(check?.isGuaranteed == false)
      return
    }
    Issue.record("no schedule lost a write")
  }

  @Test func `checkers distinguish stale, lost and invented values from indeterminate ones`() {
    var history = SetHistory()
    func read(_ values: [Int]) -> Int {
      let index = history.begin(adding: nil, at: nil, 0)
      history.end(index, values: values, 0)
      return index
    }
    let (acknowledged, _) = (history.begin(adding: 1, at: 0, 0), history.begin(adding: 2, at: 0, 0))
    _ = read([])
    history.end(acknowledged, values: [], 0)
    for values in [[1], [2, 1]] {
      let index = read(values)
      #expect(history.loss(by: index) == nil)
    }
    #expect(history.staleRead == nil && history.unexpectedValue == nil)
    let last = read([2])
    #expect(history.loss(by: last)?.contains("value 1") == true)
    #expect(history.staleRead != nil)
    let valid = history
    for (values, words) in [([1, 1], "twice"), ([1, 3], "no client wrote")] {
      history = valid
      _ = read(values)
      #expect(history.unexpectedValue?.contains(words) == true)
    }
  }
}
