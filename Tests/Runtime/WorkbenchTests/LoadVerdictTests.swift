import EngineAPI
import Experiments
import TestKit
import Testing
import Workbench

@testable import Topologies

/// The default load must catch each weak setting, and accuse no strong one.
struct LoadVerdictTests {
  private static let failover = "partition n1; advance 40s; heal; advance 3s"
  private static let quickFailover = "partition n1; advance 2s; stop n1; advance 2s"
  private static let split = "partition n1; advance 3s"
  private static let lag = "slow n2 300ms; slow n3 300ms; advance 3s"
  private static let skew = "skew n1 +60s; advance 1s; skew n1 -60s; advance 3s"

  /// A setting, its faults, and what theory predicts: `lost` writes, `stale` reads, or neither.
  private static let table: [(setting: String, faults: String, expected: String?)] = [
    ("sql patroni async", "partition n1; advance 2s; stop n1; advance 40s", "lost"),
    ("sql patroni majority", "partition n1; advance 2s; stop n1; advance 40s", nil),
    ("sql spanner", "partition n1; advance 15s", nil),
    ("sql sharded", "stop n2; advance 2s; start n2; advance 2s", nil),
    ("doc replicaset w:1", "partition n1; advance 14s", "lost"),
    ("doc replicaset w:majority", "stop n1; advance 14s", nil),
    ("doc replicaset w:1 readPreference:secondary", lag, "stale"),
    ("doc replicaset w:1", lag, nil),
    ("doc multileader", split, "stale"),
    ("kv sentinel", failover, "lost"),
    ("kv sentinel", "stop n2; advance 3s", nil),
    ("kv raft", quickFailover, nil),
    ("kv replicas async", "partition n1; advance 2s; stop n1; advance 40s", "lost"),
    ("kv quorum r=1 w=1", split, "stale"),
    ("kv quorum r=2 w=2", "stop n1; advance 3s", nil),
    ("kv appendfsync no", "crash; advance 2s", "lost"),
    ("kv appendfsync always", "crash; advance 2s", nil),
    ("cql cluster; ONE", split, "stale"),
    ("cql cluster; QUORUM", split, nil),
    ("cql cluster; QUORUM", "lose 10%; advance 3s", nil),
    ("cql cluster; ALL", skew, "lost"),
    ("cypher cluster", "stop n1; advance 15s", nil),
    ("cypher replicas async", quickFailover, "lost"),
    ("search cluster", "stop n1; advance 10s", nil),
    ("search cluster", "partition n1; advance 15s", nil),
    ("stream cluster acks=1", "partition n1; advance 15s", "lost"),
    ("stream cluster acks=all", "partition n1; advance 15s", nil),
    ("queue cluster", "stop n1; advance 10s", nil),
    ("queue raft", quickFailover, nil),
    ("queue default", "crash; advance 1s", nil),
  ]

  private let run = TimelineTests.Prompt()

  private func json(_ line: String) throws -> JSON { try JSON(parsing: Array(run(line).utf8)) }

  @Test(arguments: table.indices)
  func `a verdict is the one that theory gives`(index: Int) throws {
    let (setting, faults, expected) = Self.table[index]
    let family = setting.prefix { $0 != " " }
    run(
      String(family), #"\compare "\#(setting)" vs standalone"#, #"\load 10/s keys=6"#,
      #"\advance 2s"#)
    for fault in faults.split(separator: "; ") { run("\\" + fault) }
    run(#"\format json"#)
    let verdict = try #require(try json(#"\compare off"#).values(at: "data.verdicts").first)
    func count(_ name: String) -> Int { verdict.integers(at: name).first ?? 0 }
    let found = [
      ("lost", count("lostCount") + count("missingWrites")), ("stale", count("staleReads")),
    ]
    // After a loss, reads can be stale too.
    #expect(found.first { $0.1 > 0 }?.0 == expected, "\(setting): \(verdict.serialized())")
    #expect(
      (verdict["anomaly"]?.stringValue == nil) == (expected == nil), "\(verdict.serialized())")
    #expect(!verdict.integers(at: "missingWrites").isEmpty, "\(setting) had no final read")
  }

  @Test func `the final read leaves the run undisturbed`() throws {
    run("cql", #"\topology cluster"#, #"\load 10/s keys=5"#, #"\partition n1"#, #"\advance 2s"#)
    let (before, nodes) = (run.workbench.loads.viewModel(), run(#"\nodes"#))
    #expect(try json(#"\view load --json"#)["missingWrites"] == 0)
    #expect(run.workbench.loads.viewModel() == before && run(#"\nodes"#) == nodes)
  }

  @Test(arguments: ["stream", "queue"])
  func `an earlier load's messages are not counted as repeated`(family: String) throws {
    run(
      family, #"\load 10/s"#, #"\advance 1150ms"#, #"\topology raft"#, #"\load 10/s"#,
      #"\advance 2s"#)
    let findings = try json(#"\view load --json"#)["findings"]
    #expect(findings?["missingWrites"] == 0 && findings?["repeatedMessages"] == 0)
  }

  @Test func `a producer's retries repeat messages`() throws {
    run(
      "stream", #"\topology cluster"#, #"\slow n2 200ms"#, #"\load 4/s timeout=100ms retries=2"#,
      #"\advance 2s"#, "")
    #expect(
      try json(#"\view load --json"#).integers(at: "findings.repeatedMessages").first ?? 0 > 0)
  }

  @Test func `the history orders only operations that did not overlap`() {
    var history = WorkloadHistory(.register(schema: [], write: "", read: ""))
    func isStale(_ value: Int, from start: Int) -> Bool {
      let count = history.findings.staleReads
      history.read(value, at: start)
      return history.findings.staleReads > count
    }
    let (first, second) = (history.beginWrite(at: 0), history.beginWrite(at: 5))
    history.finish(first, at: 10)
    history.finish(second, at: 11)
    #expect(!isStale(1, from: 20))
    // That read has shown which of the concurrent writes came last.
    #expect(!isStale(2, from: 30) && history.findings.nonMonotonicReads == 1)
    let third = history.beginWrite(at: 40)
    #expect(!isStale(1, from: 45))
    history.finish(third, at: 50)
    #expect(!isStale(1, from: 49) && isStale(1, from: 51) && !isStale(3, from: 52))
  }

  @Test func `a queue's history finds repeated and reordered messages`() {
    var history = WorkloadHistory(
      Topologies.Workload(.queue, "", operations: [.write([""]), .read([""])]))
    for time in [10, 20, 30] {
      let request = history.beginWrite(at: time)
      history.finish(request, at: time + 1)
    }
    for (index, value) in [2, 1, 2, 3].enumerated() { history.read(value, at: 50 + 2 * index) }
    #expect([history.findings.repeatedMessages, history.findings.reorderedMessages] == [1, 1])
  }

  /// M/D/1: the mean wait is 0.2 service times at 30 % utilization, and 4.5 at 90 %.
  @Test func `random arrivals queue below capacity`() throws {
    let medians = try [6, 18].map { rate in
      run(
        "kv", #"\topology sentinel capacity=20/s"#, #"\load \#(rate)/s arrivals=random GET a"#,
        #"\advance 60s"#)
      return try #require(run.workbench.loads.viewModel()).p50Milliseconds
    }
    #expect(medians[0] == 50 && medians[1] > 100, "\(medians)")
  }

  @Test(arguments: [("", true), ("retries=3", false), ("retries=3 backoff=60s", true)])
  func `immediate retries keep a server overloaded`(options: String, recovers: Bool) throws {
    run(
      "kv", #"\topology sentinel capacity=20/s"#, #"\load 16/s timeout=1s \#(options) GET a"#,
      #"\pause n1"#, #"\advance 2s"#, #"\start n1"#, #"\advance 20s"#)
    let last = try #require(run.workbench.loads.viewModel()).intervals.suffix(20)
    #expect(last.contains { $0.acknowledged > 0 } == recovers)
  }

  @Test func `reads are spread over the secondaries`() throws {
    run(
      "doc", #"\topology replicaset capacity=20/s"#,
      #"\load 25/s db.t.find().readPref('secondary').toArray()"#, #"\advance 4s"#)
    #expect(try #require(run.workbench.loads.viewModel()).acknowledged > 90)
  }

  @Test func `a ring's clients leave an isolated coordinator`() throws {
    run(
      "cql", #"\topology cluster"#, "CONSISTENCY QUORUM;", #"\load 4/s"#, #"\partition n1"#,
      #"\advance 30s"#)
    let failed = try #require(run.workbench.loads.viewModel()).failed
    run(#"\advance 10s"#)
    #expect(failed > 0 && failed < 40 && run.workbench.loads.viewModel()?.failed == failed)
  }

  /// A topology, its fault, and the bounds of the share of requests that succeed in time.
  @Test(arguments: [
    ("sql cluster sync", "lose 5%", 0.95...1.0, false),
    ("sql sharded", "stop n2", 0.5...0.8, false),
    ("kv cluster", "stop n2", 0.5...0.8, false), ("sql cluster", "stop n1", 0.0...0.0, true),
  ])
  func `availability counts requests, and an outage needs all of them`(
    topology: String, fault: String, share: ClosedRange<Double>, isOutage: Bool
  ) throws {
    run(
      String(topology.prefix { $0 != " " }), #"\topology \#(topology)"#, #"\load 20/s"#,
      "\\" + fault, #"\advance 6s"#)
    let requests = try #require(run.workbench.loads.viewModel()).requests
    #expect(share.contains(requests.availability ?? -1), "\(requests)")
    #expect((requests.outageMilliseconds > 1000) == isOutage, "\(requests)")
  }

  @Test func `the pool grows, unless it is fixed`() throws {
    for (option, isLimit) in [("", false), ("clients=2", true)] {
      run(
        "kv", #"\topology raft regions=a,b,c"#, #"\load 100/s \#(option) SET a :n"#, #"\advance 1s"#
      )
      let view = try #require(run.workbench.loads.viewModel())
      #expect((view.poolLimit != nil) == isLimit && (view.p50Milliseconds > 100) == isLimit)
    }
  }

  @Test(arguments: [("w: 1", true), ("w: 'majority'", false)])
  func `the picture calls only acknowledged writes lost`(concern: String, isLost: Bool) {
    run("doc", #"\topology replicaset"#, #"\partition n1"#)
    run("doc/A db.t.insertOne({}, {writeConcern: {\(concern), wtimeout: 100}})")
    let picture = run(#"\advance 15s"#, #"\view cluster"#)
    #expect(picture.contains("data lost") == isLost && picture.contains("lacks"), "\(picture)")
  }

  @Test func `a load counts the transient messages that a classic queue loses`() {
    run("queue", "queue.declare q durable", #"\topology cluster"#)
    run(#"\load 10/s basic.publish a routing_key=q"#, #"\advance 2s"#, #"\load off"#)
    let view = run(#"\stop n1"#, #"\start n1"#, #"\settle"#, #"\view load"#)
    #expect(view.contains("20 acknowledged"), "\(view)")
  }

  @Test func `a load counts the writes that an async translog loses`() throws {
    run(
      "search", #"PUT /t {"settings": {"translog.durability": "async", "number_of_replicas": 0}}"#)
    run(#"\topology cluster"#, #"\load 10/s POST /t/_doc {}"#, #"\advance 2s"#, #"\load off"#)
    run(#"\stop n1 power"#, #"\start n1"#, #"\settle"#, "POST /t/_refresh")
    let (view, kept) = (run(#"\view load"#), run("GET /t/_count"))
    #expect(view.contains("20 acknowledged") && kept.contains(/count": ?0/), "\(view) \(kept)")
  }

  @Test func `faults accept the data centers of a ring`() {
    #expect(
      run("cql", #"\topology cluster nodes=4 dcs=2"#, #"\stop datacenter2"#, #"\nodes"#).ranges(
        of: "stopped"
      ).count == 2)
  }
}

extension WorkloadHistory {
  fileprivate mutating func beginWrite(at time: Int) -> WorkloadRequest {
    begin(workload.operations[0], key: 1, at: time)
  }

  fileprivate mutating func read(_ value: Int, at time: Int) {
    var request = begin(workload.operations[1], key: 1, at: time)
    _ = request.nextStatement()
    take(.scalar("\(value)"), for: &request, at: time + 1)
    finish(request, at: time + 1)
  }
}
