import EngineAPI
import SQLFamily
import TestKit
import Testing

@testable import Demos
@testable import Simulation

/// The demos `shardkey` and `index`: each verdict fails when its mechanism is broken.
@Suite struct ShardingDemonstrationTests {
  private static let settings = Demonstration.Settings(
    seed: 1, isQuick: true, families: [sqlFamily])

  private func failures(_ report: DemonstrationReport) -> Set<String> {
    Set(report.verdicts.filter { !$0.isAsExpected }.map(\.property))
  }

  @Test func `every verdict of shardkey can fail`() throws {
    let defects: [(@Sendable (inout TicketOffice.Options) -> Void, Set<String>)] = [
      (
        { $0.key = $0.key == "train" ? "customer" : "train" },
        [
          "by train: shards per train query", "by customer: shards per train query",
          "by day: no shard is hot", "by train: the seat is sold once",
          "by customer: the seat is sold once",
        ]
      ),
      (
        { if $0.key == "train" { ($0.key, $0.requestsUniqueIndex) = ("day", false) } },
        ["by train: no shard is hot", "by train: the seat is sold once"]
      ),
    ]
    for (defect, expected) in Effort.sample(defects, oneIn: 2) {
      let report = try ShardKeyExperiment(settings: Self.settings, adjust: defect).report()
      #expect(failures(report) == expected)
      #expect(report.verdicts.count == Set(defects.flatMap(\.1)).count)
    }
  }

  @Test func `every verdict of index can fail`() throws {
    let defects: [(@Sendable (inout UserDirectory.Options) -> Void, Set<String>)] = [
      (
        { ($0.usesTransaction, $0.lag) = (false, 0) },
        [
          "global: share of writes with 2PC", "global: matches the table after an outage",
          "asynchronous: lookups find every user",
        ]
      ),
      (
        { if $0.index == .local { $0.index = .global } else { $0.keys = "users.id,emails.id" } },
        ["local: shards per lookup", "global: most shards in a lookup"]
      ),
      (
        { if $0.index == .global { $0.index = .asynchronous } },
        ["global: email addresses are unique", "global: lookups find every user"]
      ),
    ]
    for (defect, expected) in Effort.sample(defects, oneIn: 3) {
      let report = try IndexExperiment(settings: Self.settings, adjust: defect).report()
      #expect(failures(report).isSuperset(of: expected), "\(report.conclusion)")
      #expect(report.verdicts.count == defects.flatMap(\.1).count)
    }
  }

  @Test(arguments: [
    ("shardkey", "customers=8", "Sharded by train: Ben's INSERT contacts 1 of 4 shards and fails."),
    ("index", "users=20", "Index (local): app's SELECT contacts 4 of 4 shards."),
  ])
  func `the verdicts hold, and the playback shows each route`(
    name: String, smallSize: String, caption: String
  ) throws {
    let report = try Demonstration.named(name, among: Demonstration.all)
      .configured(with: Effort.size(short: [smallSize], long: [])).play(
        seed: 2, families: [sqlFamily])
    #expect(failures(report) == [])
    #expect(report.playback?.frames.contains { $0.caption == caption } == true)
  }
}
