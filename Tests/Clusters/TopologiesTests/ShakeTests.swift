import EngineAPI
import EngineHost
import Experiments
import KeyValueFamily
import SQLFamily
import ServerKit
import TestKit
import Testing
import WideColumnFamily

@testable import Simulation
@testable import Topologies

/// `\shake` on the real engines of a token ring.
@Suite struct ShakeTests {
  private let families = [keyValueFamily, sqlFamily, wideColumnFamily]
  private let budget = StatementBudget(interrupt: InterruptFlag())

  private func words(_ text: String) -> [String] { text.split(separator: " ").map(String.init) }

  /// Runs schedules without minimizing one. No guarantee of the configuration may be violated.
  private func test(_ subject: String, seeds: Range<UInt64> = Effort.seeds(2)) throws -> ShakeReport
  {
    let target = try ShakeTarget(words(subject), among: families, budget)
    let report = try Shake.test(target, seeds: seeds, budget.interrupt).report
    #expect(report.unprovenGuarantees == [])
    return report
  }

  private func shake(_ arguments: String, on engine: (any Engine)? = nil) throws(EngineError)
    -> any ViewModel
  {
    try Shake.run(words(arguments), among: families, current: engine, budget)
  }

  @Test func `all guarantees hold at QUORUM, and hints reduce divergence`() throws {
    let report = try test("cql")
    #expect(report.checks.map(\.isGuaranteed) == Array(repeating: true, count: 7))
    #expect(report.totals.unavailableCount > 0)
    #expect(report.totals.timeoutCount > 0)
    #expect(report.totals.unansweredCount > 0)
    let withoutHints = try test("cql hints=off")
    let margin = Effort.size(short: 0, long: 5)
    #expect(withoutHints.totals.divergentCount > 2 * report.totals.divergentCount + margin)
  }

  @Test func `strict quorums of kv keep their guarantees`() throws {
    let report = try test("kv n=3 sloppy=off")
    #expect(report.checks.count { $0.isGuaranteed } == 6)
    #expect(report.totals.unavailableCount > 0)
    #expect(report.totals.timeoutCount > 0)
  }

  /// Each row has a seed that is known to violate its guarantee.
  private static let weakSettings: [(String, Guarantee, UInt64)] = [
    ("cql level=one", .staleness, 0), ("cql skew=2s", .durability, 2),
    ("cql commitlog_sync=periodic", .durability, 12),
    ("cql commitlog_sync=periodic", .linearizability, 12),
    ("cql read_repair=off", .monotonicity, 14), ("kv n=3 r=1 w=1", .staleness, 1),
    ("kv n=3 skew=2s", .durability, 0),
  ]

  @Test(arguments: weakSettings)
  func `a weaker setting violates a guarantee`(subject: String, guarantee: Guarantee, seed: UInt64)
    throws
  {
    let report = try test(subject, seeds: Effort.size(short: seed..<seed + 1, long: 0..<16))
    #expect(report.breaks.map(\.property).contains(guarantee))
  }

  @Test(arguments: [
    ("cql r=1 w=3", [Guarantee.monotonicity]), ("cql r=2 w=1", [.staleness]),
    ("cql level=two rf=4", [.staleness, .monotonicity]), ("cql nodes=1 level=one", []),
    ("cql nodes=6 dcs=2 level=local_quorum", [.staleness, .monotonicity]),
    ("cql nodes=6 dcs=2", []), ("kv n=3", [.staleness, .monotonicity]), ("kv nodes=3", []),
    ("kv nodes=3 merge=crdt", []),
  ])
  func `guarantees follow from the configuration`(subject: String, lacking: [Guarantee]) throws {
    let report = try test(subject, seeds: Effort.seeds(1))
    #expect(report.checks.filter { !$0.isGuaranteed }.map(\.property) == lacking)
  }

  @Test func `a minimized schedule reproduces its violation`() throws {
    let count = Effort.size(short: 1, long: 3)
    let report = try #require(try shake("\(count) cql skew=2s") as? ShakeReport)
    let (schedule, first) = (try #require(report.shortest), try #require(report.breaks.first))
    #expect(schedule.steps.count <= 2)
    let text = schedule.lines.joined(separator: "\n")
    let replayed = try #require(try Shake.replay(text, among: families, budget) as? ShakeReport)
    #expect(replayed.breaks.first { $0.property == first.property }?.witness == report.witness)
    #expect(replayed.breaks.allSatisfy { !$0.isGuaranteed })
  }

  @Test func `the current ring is the default subject, and keeps its data`() throws {
    let bench = try ClusterBench(keyValueFamily, "quorum hints=off")
    _ = bench.run("SET a 1")
    let report = try #require(try shake("1", on: bench.host.engine) as? ShakeReport)
    #expect(report.subject.description == "kv hints=off nodes=3")
    #expect(bench.run("DBSIZE") == "1")
    #expect(try shake("1 quorum small-quorum", on: bench.host.engine) is NemesisReport)
    #expect(try shake("1") is NemesisReport)
    let old = "loupe schedule 1\nprotocol raft\nat 1s stop n1\n"
    #expect(try Shake.replay(old, among: families, budget) is ReplayReport)
  }

  @Test(arguments: [
    ("0 cql", "from 1 to"), ("sql level=one", "no setting"), ("cqk", "no protocol or family"),
    ("cql n=3", "no setting 'n'"), ("kv level=one", "no setting"), ("cql skew=2", "skew= takes"),
    ("cql level=any", "level= takes"), ("cql rf=6", "rf= takes"),
    ("cql nodes=1 level=two", "Cannot achieve"), ("kv workload=bank", "no transactions"),
    ("sql workload=queue", "cannot express"),
    ("kv sharded workload=bank", "no transactions"), ("sql sentinel", "a topology of kv"),
    ("kv merge=siblings workload=set", "omit workload="),
    ("sql membership=1", "on or off"),
  ])
  func `invalid arguments are rejected`(arguments: String, message: String) {
    let error = #expect(throws: EngineError.self) { try shake(arguments) }
    #expect(error?.message.contains(message) == true)
  }

  @Test(arguments: [
    "nodes 9", "clients 50", "at 1s stop n6", "family kv", "at 1s join n2", "at 1s leave",
  ])
  func `invalid schedule files are rejected`(line: String) {
    #expect(throws: EngineError.self) {
      try Shake.replay("loupe schedule 1\nfamily cql\n\(line)", among: families, budget)
    }
  }

  @Test func `a replayed schedule plays its faults, and ends with the report`() throws {
    let text = "loupe schedule 1\nfamily cql\nduration 1s\nat 300ms stop n2"
    let report = try Shake.replay(text, among: families, budget)
    let frames = try #require(report.playback).frames
    let fault = try #require(frames.first { $0.isFault })
    #expect(fault.label == "stop n2" && "\(fault.figure)".contains("t=0.300 s"))
    #expect(frames.last?.figure == report.figure())
  }
}
