import EngineAPI
import EngineHost
import Rendering
import ServerKit
import TestKit
import Testing
import WideColumnFamily

@testable import Topologies

/// With five nodes of one token each, the replicas of 'tea' are n2, n3 and n4.
@Suite struct RingViewTests {
  private static func write(_ value: String) -> String {
    "INSERT INTO s.t (k, v) VALUES ('tea', '\(value)');"
  }

  private func makeBench(_ lines: [String], on topology: String = "nodes=5 tokens=1") throws
    -> ClusterBench
  {
    let bench = try ClusterBench(wideColumnFamily, "cluster \(topology)")
    let setup = [
      "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
      "CREATE TABLE s.t (k text PRIMARY KEY, v text);", "CONSISTENCY QUORUM;", Self.write("green"),
      "\\advance 15s",
    ]
    for line in setup + lines { #expect(!bench.run(line).hasPrefix("error usage")) }
    return bench
  }

  private func view<View>(_ line: String, of bench: ClusterBench) throws -> View {
    let words = line.split(separator: " ").map(String.init)
    let viewModel = try bench.host.engine.viewModel(
      of: "cql.\(words[0])", arguments: Array(words.dropFirst()))
    return try #require(viewModel as? View)
  }

  /// Runs the claim's experiment. Returns nil if it has none.
  private func prove(_ claim: Claim?, on bench: ClusterBench) throws -> Proof? {
    guard let claim, case .experiment(let experiment) = claim.basis else { return nil }
    return try bench.host.run(experiment, for: claim.words, brief: Renderer.brief)
  }

  /// Statements, the commit log's state on n2, n3 and n4, and a part of the picture.
  static let journeys: [([String], String, String)] = [
    ([write("a"), write("b")], "unsynced unsynced unsynced", "would lose the write"),
    (
      [write("a"), write("b"), "\\advance 1s"], "synced synced synced",
      "on the disk of n2, n3 and n4"
    ),
    (
      [write("a"), write("b"), "\\stop n3 power", "\\start n3"], "unsynced lost unsynced",
      "lacks it"
    ),
    (
      [write("a"), write("b"), "\\stop n3 kill"], "unsynced synced unsynced", "n3 stopped ◆ synced"
    ),
    ([write("b"), "\\advance 2s", "\\disk n3 wipe"], "synced lost synced", "disk of n2 and n4"),
    (["\\stop n3", write("b"), "\\advance 3s"], "synced absent synced", "a hint waits on n1"),
    (
      ["\\stop n3", write("b"), "\\advance 3s", "\\start n3", "\\advance 9s"],
      "synced synced synced", "by hint"
    ),
    (
      [
        write("a"), write("b"), "\\stop n3 power", "\\start n3", "CONSISTENCY ALL;",
        "SELECT * FROM s.t;", "\\advance 2s",
      ],
      "synced synced synced", "by read repair"
    ),
    (
      ["flush", "DELETE FROM s.t WHERE k = 'tea';", "flush"], "discarded discarded discarded",
      "#1 ◆#2"
    ),
    (["flush", write("b"), "flush", "compact"], "discarded discarded discarded", "◆#3"),
  ]

  @Test(arguments: journeys)
  func `a write is followed to each replica's disk`(lines: [String], logs: String, shown: String)
    throws
  {
    let bench = try makeBench([])
    let tasks: [String: MaintenanceTask] = ["flush": .flush, "compact": .compact(oneStep: false)]
    for line in lines {
      if let task = tasks[line] { _ = try bench.host.perform(task) } else { _ = bench.run(line) }
    }
    let followed: FollowedWriteViewModel = try view("write", of: bench)
    #expect(followed.replicas.map(\.log.rawValue).joined(separator: " ") == logs)
    var figures = [followed.figure()]
    // The smallest form is a table of the replicas.
    if case .panel(let panel) = figures[0] { figures.append(panel.forms[0].body) }
    let text = Renderer(Presentation(width: 200)).lines(of: .stack(figures)).joined(separator: " ")
    #expect(text.split(separator: " ").joined(separator: " ").contains(shown), "\(text)")
    #expect(try prove(followed.claim, on: bench)?.isConfirmed == true)
  }

  static let faults: [[String]] = [
    [], ["\\stop n3"], ["\\stop n3", "\\advance 30s", write("black")],
    ["\\stop n3", "\\advance 30s", write("black"), "\\start n3"],
    ["\\stop n2", "\\advance 30s", "\\stop n3", write("black")],
    ["\\pause n4", write("black")], ["\\partition n1 | n2", "\\advance 30s", write("black")],
    ["\\partition n1 n2 | n3 n4 n5", write("black")],
    ["\\partition n1 n2 | n3 n4 n5", "\\advance 30s", "\\heal"],
    ["\\slow n3 3s"], ["\\join", write("black")], ["\\leave n3", "\\advance 5s"],
  ]

  @Test(arguments: Effort.sample(faults, oneIn: 2))
  func `experiments confirm the conclusions`(faults: [String]) throws {
    let bench = try makeBench(faults)
    var provedCount = 0
    for line in ["ring", "ring tea", "ring tea @n5", "replicas", "gossip", "quorum", "nodes"] {
      let viewModel: any ViewModel = try view(line, of: bench)
      guard let proof = try prove(viewModel.claim, on: bench) else { continue }
      #expect(
        proof.isConfirmed, "\(line): \(proof.words): \(proof.lines.filter { !$0.isAsExpected })")
      provedCount += 1
    }
    #expect(provedCount >= 3)
  }

  @Test(arguments: ["ring tea", "replicas", "gossip", "nodes"])
  func `a conclusion about another state is refuted`(line: String) throws {
    let faulty = try makeBench(["\\stop n3", "\\advance 30s", Self.write("black")])
    if line == "replicas" { _ = faulty.run("\\start n3") }
    let viewModel: any ViewModel = try view(line, of: faulty)
    #expect(try prove(viewModel.claim, on: try makeBench([]))?.isConfirmed == false)
  }

  @Test func `a dead replica causes a timeout until gossip marks it down`() throws {
    let bench = try makeBench(["\\stop n3"])
    var ring: RingViewModel = try view("ring tea", of: bench)
    #expect(ring.key?.token == -6_969_332_301_657_313_152)
    #expect(ring.key?.replicas.map(\.name) == ["n2", "n3", "n4"])
    #expect(ring.key?.reads.map(\.outcome) == [.success, .success, .timeout])
    #expect(ring.nodes.map(\.partitionCount) == [0, 1, nil, 1, 0])
    _ = bench.run("\\advance 30s")
    ring = try view("ring tea", of: bench)
    #expect(ring.key?.reads.map(\.outcome) == [.success, .success, .unavailable])
  }

  @Test func `the default panes work before a keyspace exists`() throws {
    let bench = try ClusterBench(wideColumnFamily, "cluster nodes=5")
    _ = bench.run("\\stop n5")
    let panes = bench.host.engine.topics.filter { $0.pane != nil }.map(\.name)
    #expect(panes == ["cql.cluster", "cql.ring", "cql.quorum"])
    let pictures = try panes.map { name in
      Renderer(Presentation()).lines(
        of: try bench.host.engine.viewModel(of: name, arguments: []).figure())
    }
    #expect(pictures[1].prefix(10).contains { $0.contains(/n5 +○ stopped/) })
  }

  @Test func `a conditional write that is unavailable at its commit still takes effect`() throws {
    let bench = try makeBench(["\\stop n4", "\\advance 30s", "CONSISTENCY ALL;"])
    let output = bench.run("UPDATE s.t SET v = 'chosen' WHERE k = 'tea' IF EXISTS;")
    #expect(output.contains("Cannot achieve consistency level ALL"))
    _ = bench.run("CONSISTENCY SERIAL;")
    #expect(bench.run("SELECT v FROM s.t WHERE k = 'tea';").contains("chosen"))
  }

  @Test func `the ring follows the key that was used last`() throws {
    let bench = try makeBench([])
    var ring: RingViewModel = try view("ring", of: bench)
    #expect(ring.key == nil && ring.lastKey?.text == "'tea'")
    _ = bench.run("SELECT * FROM s.t WHERE k = 'milk';")
    ring = try view("ring", of: bench)
    #expect(ring.lastKey?.text == "'milk'")
    for line in ["SELECT * FROM s.t;", "\\partition n3"] { _ = bench.run(line) }
    ring = try view("ring", of: bench)
    #expect(ring.lastKey?.text == "'tea'")
    #expect(ring.nodes.filter(\.isCutOff).map(\.name) == ["n3"])
  }

  @Test func `a large table is scanned only if the view names it`() throws {
    let bench = try makeBench([Self.write(String(repeating: "x", count: 50_000))])
    var ring: RingViewModel = try view("ring", of: bench)
    #expect(ring.nodes.allSatisfy { $0.partitionCount == nil })
    #expect(ring.nodes.map { ($0.sizeBytes ?? 0) > 50_000 } == [false, true, true, true, false])
    ring = try view("ring s.t", of: bench)
    #expect(ring.nodes.map(\.partitionCount) == [0, 1, 1, 1, 0])
  }

  @Test func `the timeline draws a request to a stopped replica as lost`() throws {
    let bench = try makeBench(["\\stop n3", Self.write("black")])
    let lanes = QuorumTimeline(try view("quorum", of: bench)).lanes
    let shapes = ["n2", "n3"].map { name in lanes.first { $0.name == name }?.marks.first?.shape }
    #expect(shapes == [.arrow, .lost])
  }

  @Test func `a stale replica is shown until a read repairs it`() throws {
    let bench = try makeBench(["\\stop n3", "\\advance 30s", Self.write("black"), "\\start n3"])
    let replicas: DivergenceViewModel = try view("replicas tea", of: bench)
    let values = replicas.partitions.flatMap(\.versions).map { $0.value?.prefix(9) }
    #expect(values == ["v='black'", "v='green'", "v='black'"])
    var nodes: ReplicaSetsViewModel = try view("nodes", of: bench)
    #expect(nodes.rows.last?.has == [false, true, false, true, false])
    #expect(nodes.missingCount == 1)

    for line in ["CONSISTENCY ALL;", "SELECT * FROM s.t WHERE k = 'tea';"] { _ = bench.run(line) }
    let session = try bench.host.hostedSession(named: HostedSession.mainName).session
    let timeline = try #require(session.why() as? QuorumViewModel)
    #expect(timeline.operations.map(\.repaired) == [["n3"]])
    #expect(timeline.overlap?.shared == ["n2", "n4"])
    nodes = try view("nodes", of: bench)
    #expect(nodes.missingCount == 0)
  }

  @Test func `a join shows the partitions that the new node received`() throws {
    let writes = (0..<40).map { "INSERT INTO s.t (k, v) VALUES ('k\($0)', 'v');" }
    let bench = try makeBench(writes + ["\\join", "\\advance 5s"], on: "nodes=4")
    let ring: RingViewModel = try view("ring", of: bench)
    let movedCount = try #require(ring.movement).transfers.reduce(0) { $0 + $1.partitionCount }
    #expect(movedCount > 0)
    #expect(ring.nodes.last?.partitionCount == movedCount)
  }
}
