import EngineAPI
import EngineHost
import Experiments
import ServerKit
import Testing

@testable import Simulation
@testable import Topologies

/// Requirements for every family's native cluster. The statements come from its `\shake` workload.
@Suite struct NativeClusterTests {
  static let names = ReplicationScriptTests.families.filter {
    $0.support(ClusterSupport.self) != nil
  }.map(\.name)

  private struct Subject {
    let family: Family
    let workload: Topologies.Workload
    /// A cluster kind whose workload also runs on a single engine. It is `replicas` if that is a
    /// native cluster.
    let kind: String

    init(_ name: String) throws {
      family = try #require(ReplicationScriptTests.families.first { $0.name == name })
      let support = try #require(family.support(ClusterSupport.self))
      kind = support.servesReplicas ? "replicas" : "cluster"
      let target = try ShakeTarget(
        [name, kind], among: [family], StatementBudget(interrupt: InterruptFlag()))
      guard case .named(var set, let profile, _) = target.plan else {
        throw EngineError.cluster(name)
      }
      set.sessionSetup += profile.sessionSetup
      workload = set
    }

    func add(_ number: Int) -> [String] { filled(workload.write, n: number) }

    private func filled(_ operation: Topologies.Workload.Operation?, n: Int = 0) -> [String] {
      (operation?.statements ?? []).map {
        Topologies.Workload.filling($0, with: [("key", 1), ("n", n)])
      }
    }

    /// A cluster with the workload's schema and the numbers 1 and 2.
    func filledCluster(on disk: any Disk = MemoryDisk()) throws -> ClusterBench {
      let bench = try ClusterBench(family, kind, disk: disk)
      try fill(bench)
      return bench
    }

    func fill(_ bench: ClusterBench) throws {
      try run(workload.schemaStatements() + workload.sessionSetup + add(1) + add(2), bench)
    }

    @discardableResult
    func run(_ statements: [String], _ bench: ClusterBench, in name: String = "main") throws
      -> Outcome?
    {
      let session = try bench.host.hostedSession(named: name)
      var last: Outcome?
      for statement in statements {
        let bytes = Array(statement.utf8)
        last = try bench.host.execute(bytes.span, in: session)
      }
      return last
    }

    func numbers(in bench: ClusterBench) throws -> [Int] {
      let last = try run(workload.sessionSetup + filled(workload.finalRead), bench, in: "reader")
      let result = RecordedResult(.success(try #require(last)), family.outcomeSupport)
      var numbers = ReadNumbers()
      numbers.add(result.value, in: workload.format)
      return numbers.values.sorted()
    }
  }

  @Test(arguments: names)
  func `a cluster is freed after use`(name: String) throws {
    weak var cluster: Cluster?
    weak var model: AnyObject?
    weak var disk: MemoryDisk?
    do {
      let (subject, memory) = (try Subject(name), MemoryDisk())
      let bench = try subject.filledCluster(on: memory)
      for line in ["\\stop n3", "\\start n3", "\\advance 2s"] { _ = bench.run(line) }
      _ = try subject.numbers(in: bench)
      let engine = try #require(bench.host.engine as? ClusterEngine)
      (cluster, model, disk) = (engine.cluster, engine.model, memory)
      bench.host.dropSessions()
    }
    #expect(cluster == nil)
    #expect(model == nil)
    #expect(disk == nil, "a node or its engine is still alive")
  }

  @Test(arguments: names)
  func `the same seed gives the same events and files`(name: String) throws {
    let subject = try Subject(name)
    func play() throws -> (output: [String], image: DiskImage) {
      let disk = MemoryDisk()
      let bench = try subject.filledCluster(on: disk)
      let lines =
        ["\\duplicate 10%", "\\stop n1", "\\advance 30s"] + subject.add(3)
        + ["\\start n1", "\\step 50"]
      return (lines.map(bench.run), try disk.image())
    }
    let (first, second) = (try play(), try play())
    #expect(first.output == second.output)
    #expect(first.image.files.filter { second.image.files[$0.key] != $0.value }.keys.sorted() == [])
  }

  @Test(arguments: names)
  func `undo reverts a fault and a write`(name: String) throws {
    let subject = try Subject(name)
    let bench = try subject.filledCluster()
    try subject.run(subject.add(3), bench)
    _ = bench.run("\\stop n1")
    try bench.undo(stepCount: 1, skipsIdle: true)
    #expect((bench.host.engine as? ClusterEngine)?.cluster.isRunning(0) == true)
    try bench.undo(stepCount: 1, skipsIdle: true)
    _ = bench.run("\\advance 2s")
    #expect(try subject.numbers(in: bench) == [1, 2])
  }

  /// Earlier releases saved `replicas` as a single engine's files, with a list of the members if
  /// that had changed.
  @Test(arguments: names, [nil, "[1,3,4]"])
  func `a single engine's data is loaded and survives a crash`(name: String, members: String?)
    throws
  {
    let (subject, disk) = (try Subject(name), MemoryDisk())
    let single = try ClusterBench(subject.family, nil, disk: disk)
    try subject.fill(single)
    try single.host.closeEngine()
    if let members { try disk.replace(LogShippingCluster.membersName, with: Array(members.utf8)) }
    let bench = try ClusterBench(subject.family, subject.kind, disk: MemoryDisk(try disk.image()))
    try bench.host.crash()
    #expect(try subject.numbers(in: bench) == [1, 2])
  }
}
