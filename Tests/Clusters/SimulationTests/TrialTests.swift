import EngineAPI
import TestKit
import Testing

@testable import Simulation

/// Under random fault schedules, protocols keep their guarantees, and checkers detect those that do
/// not.
@Suite struct TrialTests {
  @Test(arguments: ["raft", "quorum", "sync", "semi"])
  func `no schedule violates a protocol's guarantees`(name: String) throws {
    let subject = try SimulationSubject(parsing: name[...])
    let report = try Nemesis.shake(
      subject, seeds: Effort.seeds(10), duration: Ticks.second, InterruptFlag())
    if let shortest = report.shortest {
      Issue.record(Comment(rawValue: "\(report.witness ?? "")\n\(shortest.text)"))
    }
    // Require these events, since a batch without faults would prove nothing.
    let expected =
      name == "quorum"
      ? ["a node restarted", "too few replicas responded"]
      : ["the leader changed", "a snapshot was taken", "at least one request went unanswered"]
        + (name == "raft" ? ["a membership change used joint consensus"] : [])
    var missing = Set(expected).subtracting(report.occurrences.keys)
    // A short batch can miss a rare event, so the search continues until each has occurred.
    for seed in 10..<250 as Range<UInt64> where !missing.isEmpty {
      let result = Schedule.random(subject, seed: seed, duration: Ticks.second).run()
      if let broken = result.broken { Issue.record("seed \(seed): \(broken)") }
      missing.subtract(result.occurrences)
    }
    for occurrence in missing.sorted() { Issue.record("\(name): in no run \(occurrence)") }
  }

  /// Regression schedules, each minimized while it still reproduced its bug.
  @Test(arguments: [
    """
    loupe schedule 1
    protocol raft
    seed 10758
    nodes 5
    clients 4
    duration 3s
    at 501ms duplicate 49%
    """,
    // Two writes get the same timestamp from one coordinator.
    """
    loupe schedule 1
    protocol quorum
    seed 159
    clients 0
    duration 1305ms
    at 1103600us pause n1
    at 1103700us write n1
    at 1103800us write n1
    """,
  ])
  func `bugs found by schedules stay fixed`(text: String) throws {
    if let broken = try Schedule(parsing: text).run().broken {
      Issue.record(Comment(rawValue: broken))
    }
  }

  static let defects = SimulationSubject.Replication.allCases.flatMap { replication in
    SimulationSubject.defects(of: replication).map { "\(replication.rawValue) \($0)" }
  }

  @Test(arguments: defects)
  func `the default schedules expose each defect that is not refused`(name: String) throws {
    let subject = try SimulationSubject(parsing: name[...])
    guard subject.reasonForNoEffect == nil else {
      #expect(throws: EngineError.self) { try Nemesis.shake([name], seed: 0, InterruptFlag()) }
      return
    }
    let found = (1..<200).lazy.map { Schedule.generated(subject, seed: $0, duration: Ticks.second) }
      .first { schedule in
        Nemesis.violatedProperty(in: schedule.run()).map { Nemesis.isDueToDefect($0, in: schedule) }
          ?? false
      }
    let schedule = try #require(found)
    #expect(try Schedule(parsing: schedule.text) == schedule)
  }

  @Test func `asynchronous replication loses acknowledged writes`() throws {
    let report = try Nemesis.shake(["5", "async"], seed: 0, InterruptFlag())
    #expect(report.witness?.hasPrefix("durability") == true)
  }

  @Test func `a failing schedule is minimized`() {
    let subject = SimulationSubject(replication: .quorum, defect: "no-repair")
    let schedule = (30..<80 as Range<UInt64>).lazy.map { Schedule.random(subject, seed: $0) }
      .first { $0.run().broken != nil }
    guard let schedule else {
      Issue.record("nothing is broken")
      return
    }
    let (shortest, _) = Shrinking.shortest(schedule) { $0.run().broken != nil }
    if shortest.steps.count > 3 || shortest.run().broken == nil {
      Issue.record(Comment(rawValue: shortest.text))
    }
  }
}
