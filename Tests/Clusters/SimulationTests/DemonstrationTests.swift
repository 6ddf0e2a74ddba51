import EngineAPI
import SQLFamily
import TestKit
import Testing

@testable import Simulation

@Suite struct DemonstrationTests {
  private func configured(_ line: String) throws(EngineError) -> Demonstration {
    let words = line.split(separator: " ").map(String.init)
    return try Demonstration.named(words[0], among: Demonstration.ofClusters)
      .configured(with: Array(words.dropFirst()))
  }

  private func check(_ line: String, seed: UInt64) throws -> DemonstrationReport {
    let report = try configured(line).play(seed: seed, isQuick: true, families: [sqlFamily])
    for verdict in report.verdicts where !verdict.isAsExpected {
      Issue.record(
        Comment(
          rawValue: "seed \(seed), \(verdict.property): \(verdict.measured), "
            + "expected \(verdict.expected)"))
    }
    return report
  }

  /// A short run skips the slow `membership` demo, which the SWIM test below covers.
  @Test(
    arguments: Demonstration.ofClusters.map(\.name).filter { Effort.isLong || $0 != "membership" })
  func `a demo has its expected results, and its playback ends with them`(name: String) throws {
    try checkPlayback(of: try check(name, seed: 1))
  }

  private func checkPlayback(of report: DemonstrationReport) throws {
    let frames = try #require(report.playback).frames
    // The scenes of `cap` need engines, so DemosTests checks them.
    #expect(frames.count > 3 || report.name == "cap")
    #expect(frames.last?.figure == report.figure())
  }

  private static let variants = [
    "cap nodes=3 r=2 w=2", "raft nodes=3 timeout=300ms", "quorum n=2 r=2", "2pc nodes=3",
    "multimaster nodes=2 skew=0", "clocks skew=1ms", "migrate latency=2ms",
    "membership nodes=8 loss=0",
  ]

  @Test(arguments: Effort.sample(variants, oneIn: 3))
  func `expectations follow from the parameters`(line: String) throws {
    #expect(try check(line, seed: 2).parameters.count > 1)
  }

  @Test func `a false positive of SWIM is not an unexpected result`() throws {
    try checkPlayback(of: try check("membership", seed: 3))
  }

  @Test(arguments: [
    ("raft nodes=2", "nodes must be a whole number from 3 to 9, not '2'"),
    ("raft timeout=200", "timeout must be a duration from 100ms to 1s, not '200'"),
    ("gossip loss=", "loss must be a whole percentage from 0% to 50%, not ''"),
    ("raft nodes=3 NODES=5", "nodes is given twice"),
    ("raft w=2", "demo raft has no parameter 'w'"),
    ("quorum r=4", "r and w must not exceed n"),
  ])
  func `an invalid parameter is rejected`(line: String, message: String) {
    let error = #expect(throws: EngineError.self) { try configured(line) }
    #expect(error?.message == message)
  }

  @Test func `an expected violation has readable wording and unchanged JSON`() {
    let verdict = Verdict("linearizable", holds: false, expected: false)
    #expect(verdict.cells.map(\.plain).prefix(3) == ["✓", "linearizable", "violated, as expected"])
    #expect(JSON(reflecting: verdict)["measured"]?.stringValue == "FAIL")
  }

  @Test(arguments: ["raft", "quorum"])
  func `a replay plays every fault, and recording does not change the run`(name: String) throws {
    let text = "\(Schedule.heading)\nprotocol \(name)\nduration 1s\nat 300ms stop n2\nat 600ms heal"
    let schedule = try Schedule(parsing: text)
    #expect(schedule.run { _ in } == schedule.run())
    let faults = try #require(try Nemesis.replay(text).playback).frames.filter(\.isFault)
    #expect(faults.prefix(2).map(\.caption) == ["stop n2", "heal"])
  }
}
