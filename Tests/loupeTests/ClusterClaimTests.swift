import EngineAPI
import EngineHost
import TestKit
import Testing
import Topologies

/// Runs the experiments of cluster views after random statements and faults.
@Suite struct ClusterClaimTests {
  private static let faults = [
    "\\stop n1", "\\stop n2", "\\stop n3", "\\start n1", "\\start n2", "\\start n3",
    "\\partition n1 | n2 n3", "\\heal", "\\advance 1s", "\\advance 20s",
  ]

  @Test(arguments: [
    ("kv", "raft"), ("kv", "replicas"), ("kv", "quorum"), ("kv", "sharded"), ("cql", "cluster"),
  ])
  func `the conclusion of a cluster view holds after faults`(name: String, topology: String) throws
  {
    let workload = try #require(TestKit.Workload.all.first { $0.family == name })
    let property = try Self.property(name, topology, workload)
    Fuzzing.onLargeStack {
      forAll(
        seeds: 2,
        generate: { random in
          (0..<1 + random.below(16)).map { _ -> ReplayProperty.Step in
            random.chance(1, in: 3)
              ? .statement(session: ClusterCommand.sessionName, Gen.oneOf(&random, Self.faults))
              : .statement(session: HostedSession.mainName, workload.statement(&random))
          }
        }, holds: { try property.refutation(after: $0) })
    }
  }

  @Test func `one replica's copy of a key does not imply that a read succeeds`() throws {
    let workload = try #require(TestKit.Workload.all.first { $0.family == "kv" })
    let property = try Self.property("kv", "quorum", workload)
    let (cluster, main) = (ClusterCommand.sessionName, HostedSession.mainName)
    let steps: [ReplayProperty.Step] = [
      .statement(session: cluster, "\\partition n1 | n2 n3"), .statement(session: main, "SET a 1"),
      .statement(session: cluster, "\\advance 20s"), .statement(session: main, "XADD x * f v"),
    ]
    Fuzzing.onLargeStack {
      forAll(seeds: 1, generate: { _ in steps }, holds: { try property.refutation(after: $0) })
    }
  }

  @Test func `without a primary, an explanation predicts no later read`() throws {
    let workload = try #require(TestKit.Workload.all.first { $0.family == "kv" })
    let property = try Self.property("kv", "replicas", workload)
    let cluster = ClusterCommand.sessionName
    let steps: [ReplayProperty.Step] = [
      .statement(session: HostedSession.mainName, "ZUNIONSTORE z1 2 z0 z1"),
      .statement(session: cluster, "\\stop n1"), .statement(session: cluster, "\\stop n2"),
    ]
    Fuzzing.onLargeStack {
      forAll(seeds: 1, generate: { _ in steps }, holds: { try property.refutation(after: $0) })
    }
  }

  private static func property(_ name: String, _ topology: String, _ workload: TestKit.Workload)
    throws
    -> ClaimProperty
  {
    let single = try #require(ReplayTests.families.first { $0.name == name })
    let property = ClaimProperty(try Topology(parsing: [topology]).replicating(single), workload)
    // The views of a single node are tested by `ClaimTests`.
    let configuration = EngineHost.Configuration(
      family: single, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: StatementBudget(interrupt: InterruptFlag()), seed: 1)
    let nodeTopics = try EngineHost(configuration, disk: MemoryDisk()).engine.topics.map(\.name)
    property.includesTopic = { !nodeTopics.contains($0) }
    return property
  }
}
