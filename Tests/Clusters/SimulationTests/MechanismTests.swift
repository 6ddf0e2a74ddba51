import EngineAPI
import TestKit
import Testing

@testable import Simulation

/// The demos `truetime` and `orchestrator`: each verdict fails when its mechanism is broken.
@Suite struct MechanismTests {
  private static let settings = Demonstration.Settings(seed: 1, isQuick: true, families: [])

  private func failures(_ report: DemonstrationReport) -> Set<String> {
    Set(report.verdicts.filter { !$0.isAsExpected }.map(\.property))
  }

  private func play(_ name: String, _ words: String, seed: UInt64 = 1) throws
    -> DemonstrationReport
  {
    try Demonstration.named(name, among: Demonstration.ofClusters)
      .configured(with: words.split(separator: " ").map(String.init)).play(seed: seed)
  }

  @Test func `every verdict of truetime can fail`() throws {
    let defects: [(@Sendable (inout TrueTimeCluster.Options) -> Void, Set<String>)] = [
      (
        { $0.usesCommitWait = false },
        [
          "commit wait: external consistency", "commit wait: strict serializability",
          "latency added by commit wait (2ε)",
        ]
      ),
      (
        { $0.skew = 3 * $0.epsilon },
        ["commit wait: external consistency", "commit wait: strict serializability"]
      ),
      (
        { ($0.skew, $0.faultyClockLag) = (0, nil) },
        ["no wait: external consistency", "clock beyond ε: external consistency"]
      ),
    ]
    for (defect, expected) in defects {
      let report = TrueTimeExperiment(settings: Self.settings, adjust: defect).report()
      #expect(failures(report) == expected)
    }
    let all = try play("truetime", "").verdicts.map(\.property)
    #expect(Set(defects.flatMap(\.1)) == Set(all))
  }

  @Test func `every verdict of orchestrator can fail`() throws {
    let defects: [(@Sendable (inout FleetOptions) -> Void, Set<String>)] = [
      ({ $0.hasStandby = false }, ["orchestrator down too: write outage"]),
      ({ $0.spareCount = 0 }, ["crash: complete copies at the end"]),
      ({ $0.timeout *= 2 }, ["crash: write outage"]),
      (
        { ($0.timeout, $0.lossPercent) = ($0.heartbeatInterval, 40) },
        ["no failure: no reconfiguration"]
      ),
      (
        { ($0.replicationLag, $0.usesFencing) = (Ticks.second / 5, false) },
        ["crash: no write is lost"]
      ),
      ({ $0.usesFencing = false }, ["partition: no write is lost"]),
      (
        { ($0.replicationLag, $0.usesFencing) = (nil, true) },
        ["asynchronous: no write is lost", "no fencing: no write is lost"]
      ),
    ]
    for (defect, expected) in defects {
      let report = FleetExperiment(settings: Self.settings, adjust: defect).report()
      #expect(failures(report).isSuperset(of: expected), "\(expected)")
    }
    let all = try play("orchestrator", "").verdicts.map(\.property)
    #expect(Set(defects.flatMap(\.1)) == Set(all))
  }

  @Test func `false suspicions and lost messages lose no acknowledged write`() {
    var epochCount = 0
    for seed in Effort.seeds(30) {
      let options = FleetOptions(
        replicationFactor: 2 + Int(seed % 3), spareCount: 2,
        heartbeatInterval: 100 * Ticks.millisecond, timeout: 180 * Ticks.millisecond,
        lossPercent: 25, dataMegabytes: 10)
      let run = FleetSimulation(options, seed % 2 == 0 ? .primaryCrash : .partition, seed: seed)
      #expect(run.lostCount == 0, "seed \(seed)")
      epochCount += run.configuration.epoch
    }
    #expect(epochCount > 120)
  }

  @Test(arguments: [
    ("truetime", "nodes=7 skew=7ms"), ("truetime", "nodes=2 skew=0"),
    ("truetime", "epsilon=100ms skew=90ms latency=40ms"),
    ("orchestrator", "copies=2 data=10"), ("orchestrator", "copies=5 heartbeat=20ms timeout=60ms"),
  ])
  func `the verdicts hold for other parameters and seeds`(name: String, words: String) throws {
    for seed: UInt64 in Effort.size(short: [2], long: [2, 3]) {
      #expect(failures(try play(name, words, seed: seed)) == [], "seed \(seed)")
    }
  }

  @Test func `the playbacks show the mechanism`() throws {
    func captions(_ name: String) throws -> [String] {
      try play(name, "").playback?.frames.map(\.caption) ?? []
    }
    let clocks = try captions("truetime")
    #expect(clocks.count { $0.hasSuffix("but has a lower timestamp.") } == 2)
    #expect(clocks.contains("Commit wait: T2 started after T1 ended, and has a higher timestamp."))
    let failover = try captions("orchestrator")
    #expect(failover.contains("The orchestrator is silent; its standby takes over."))
    #expect(failover.contains { $0.hasPrefix("n4 has received") })
  }
}
