import EngineAPI
import EngineHost
import Experiments
import ServerKit
import TestKit
import Testing

@testable import Simulation
@testable import Topologies

/// Tests `\shake` on the clusters with leaders or shards.
@Suite struct NativeShakeTests {
  private let budget = StatementBudget(interrupt: InterruptFlag())

  private func target(_ subject: String) throws -> ShakeTarget {
    try ShakeTarget(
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
    #expect(report.unprovenGuarantees == [])
  }

  @Test(arguments: ["stream", "stream min.insync.replicas=1", "stream nodes=1"])
  func `a record on one broker is not guaranteed to last`(subject: String) throws {
    let checks = try Shake.test(try target(subject), seeds: 0..<0, budget.interrupt).report.checks
    #expect(checks.first { $0.property == .durability }?.isGuaranteed == false)
  }

  @Test(arguments: [
    "sql raft workload=append", "sql sharded", "sql sharded range=1,2 workload=bank membership=on",
    "sql patroni majority failover_after=3s workload=bank", "doc failover_after=1s workload=append",
    "cypher failover_after=1s workload=bank", "kv sentinel failover_after=1s workload=append",
    "kv raft membership=on", "cql replicas semi", "queue raft", "doc sharded", "kv sharded",
    "stream sharded", "kv merge=siblings nodes=3", "sql spanner", "sql spanner workload=bank",
    "doc multileader membership=on",
  ])
  func `every kind of topology and workload keeps its guarantees`(subject: String) throws {
    let (report, _) = try Shake.test(try target(subject), seeds: Effort.seeds(1), budget.interrupt)
    #expect(report.configuration.first?.isNumber == true, "it begins with the number of nodes")
    #expect(report.totals.acknowledgedCount > 0)
    #expect(report.unprovenGuarantees == [])
  }

  @Test(arguments: [
    ("sql", "sharded by=customer", "", "sql sharded by=customer"),
    ("kv", "raft", "\\join", "kv raft nodes=4"),
    ("sql", "cluster sync", "", "sql cluster sync failover=manual"),
    ("cql", "cluster", "CONSISTENCY ALL;", "cql level=all commitlog_sync=periodic nodes=3"),
  ])
  func `the current cluster is the default subject`(
    name: String, topology: String, line: String, subject: String
  ) throws {
    let families = ReplicationScriptTests.families
    let bench = try ClusterBench(try #require(families.first { $0.name == name }), topology)
    _ = bench.run(line)
    let engine = try #require(bench.host.engine as? ClusterEngine)
    let words = Shake.subject(of: engine, adding: [], among: families, budget)
    #expect(try ShakeTarget(words, among: families, budget).subject.description == subject)
  }

  @Test(arguments: [
    ("kv raft", 161), ("cql replicas semi", 149), ("sql semi failover=manual", 119),
    ("doc failover_after=2s", 101), ("cql replicas semi", 373),
  ])
  func `a cluster recovers from faults during joins and leaves`(subject: String, seed: UInt64)
    throws
  {
    let target = try target(subject + " membership=on")
    let (report, _) = try Shake.test(target, seeds: seed..<seed + 1, budget.interrupt)
    #expect(report.breaks.filter(\.isGuaranteed) == [])
  }

  @Test func `a schedule file keeps joins, leaves and crashes during commits`() throws {
    let schedule = try target("sql sharded membership=on").schedule(seed: 1)
    let text = schedule.lines.joined(separator: "\n")
    #expect(text.contains(" join") && text.contains(" leave n") && text.contains(" when "))
    #expect(
      try ClusterSchedule.parse(text, among: ReplicationScriptTests.families, budget)?.0 == schedule
    )
  }

  @Test func `a client that waits forever is reported`() throws {
    let target = try target("kv raft")
    let (trial, workload) = try target.open(seed: 0)
    trial.clients.send(.init("pop", ["BLPOP nothing 0"], isWrite: true, to: nil, setup: []))
    let quiet = ClusterSchedule(subject: target.subject, seed: 0, nodeCount: 3, clientCount: 0)
    let violations = try trial.run(quiet, workload).violations
    #expect(violations == [.responsiveness: "c1 never got a response to `BLPOP nothing 0`"])
  }

  @Test(arguments: ["cql", "kv raft", "sql sharded"])
  func `a cluster is freed after its trial`(subject: String) throws {
    weak var model: AnyObject?
    do {
      let target = try target(subject)
      let (trial, workload) = try target.open(seed: 0)
      model = trial.engine.model
      _ = try trial.run(target.schedule(seed: 0), workload)
    }
    #expect(model == nil)
  }

  @Test func `checkers find write skew and torn transactions`() {
    typealias Entry = ListHistory.Entry
    func violations(_ entries: [Entry], final: [[Int]], at level: Isolation) -> Set<Guarantee> {
      let last = Entry(operations: [.read(key: 0), .read(key: 1)], start: 2, end: 3, reads: final)
      var result = TrialResult()
      ListHistory(entries: entries + [last]).judge(at: level, &result)
      return Set(result.violations.keys)
    }
    let skewed = [0, 1].map {
      Entry(
        operations: [.read(key: 1 - $0), .append(key: $0, element: $0)], start: 0, end: 1,
        reads: [[]])
    }
    #expect(violations(skewed, final: [[0], [1]], at: .snapshot) == [])
    #expect(violations(skewed, final: [[0], [1]], at: .serializable) == [.isolation])
    #expect(violations(skewed, final: [[0], []], at: .snapshot).contains(.durability))
    let unknown = [
      Entry(operations: [.append(key: 0, element: 1), .append(key: 1, element: 2)], start: 0)
    ]
    #expect(violations(unknown, final: [[1], [2]], at: .serializable) == [])
    #expect(violations(unknown, final: [[], []], at: .serializable) == [])
    #expect(violations(unknown, final: [[1], []], at: .perShard).contains(.atomicity))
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
      guard let loss = try target.run(schedule).violations[.durability] else {
        continue
      }
      let replayed = try Shake.replay(
        schedule.lines.joined(separator: "\n"), among: ReplicationScriptTests.families, budget)
      let check = (replayed as? ShakeReport)?.breaks.first { $0.property == .durability }
      #expect(check?.witness == loss.text, "seed \(seed)")
      #expect(check?.isGuaranteed == false)
      guard subject == "sql async" || Effort.isLong else { return }
      let marked = replayed.playback?.frames.filter { $0.label == "violation" }
      #expect(marked?.map(\.caption) == ["Violation: \(loss.text)."], "seed \(seed)")
      // The pictures must not affect the run.
      #expect(
        try target.run(schedule, recording: ([], nil)).eventCount == target.run(schedule).eventCount
      )
      return
    }
    Issue.record("no schedule lost a write")
  }

  /// A checker that never sees a fault would pass too, so some rows expect a violation.
  @Test(arguments: namedWorkloads)
  func `a named workload finds what its setting allows, and nothing else`(
    subject: String, seed: UInt64, violated: [Guarantee]
  ) throws {
    let (report, _) = try Shake.test(try target(subject), seeds: seed..<seed + 1, budget.interrupt)
    #expect(report.breaks.map(\.property) == violated)
    #expect(report.unprovenGuarantees == [])
  }

  private static let namedWorkloads: [(String, UInt64, [Guarantee])] = [
    ("kv workload=counter", 0, [.durability]), ("kv merge=crdt nodes=3 workload=counter", 0, []),
    ("doc workload=register", 1, [.staleness, .linearizability]), ("cql workload=register", 0, []),
    ("sql sharded workload=bank", 0, [.snapshotBalance]),
    ("sql raft workload=counter-rmw", 0, [.durability]),
    ("sql majority isolation=repeatable_read workload=counter-rmw", 0, []),
    ("doc multileader workload=counter", 0, [.durability, .staleness]),
    ("queue type=quorum workload=queue", 0, []),
  ]

  @Test(arguments: [
    ("kv raft", [Guarantee.staleness, .responsiveness]),
    ("cql", [.durability, .staleness, .monotonicity, .responsiveness]),
  ])
  func `a guarantee that nothing has tested does not pass`(subject: String, open: [Guarantee])
    throws
  {
    let target = try target(subject)
    let idle = ClusterSchedule(
      subject: target.subject, seed: 0, nodeCount: target.nodeCount, clientCount: 0)
    var report = try target.emptyReport(for: idle, isReplay: true)
    report.add(try target.run(idle), seed: 0)
    #expect(report.checks.filter { $0.judgment.reason != nil }.map(\.property) == open)
    #expect(report.claim?.words.contains(#"could not check "no "#) == true)
  }

  @Test func `the headline counts deadlocks`() throws {
    let target = try target("sql raft workload=bank")
    let (report, _) = try Shake.test(target, seeds: 0..<1, budget.interrupt)
    guard case .panel(let panel) = report.figure() else { throw EngineError.cluster("no panel") }
    #expect(report.totals.deadlockCount > 0)
    #expect(panel.facts.last == counted(report.totals.deadlockCount, "deadlock"))
  }
}

extension ShakeReport {
  /// The guarantees of the configuration that were violated, or that nothing has tested.
  var unprovenGuarantees: [ShakeCheck] {
    checks.filter { $0.isGuaranteed && $0.judgment.evidence == nil }
  }
}
