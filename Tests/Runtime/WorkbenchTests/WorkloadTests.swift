import EngineAPI
import Experiments
import TestKit
import Testing
import Topologies
import Workbench

/// The verdicts of named workloads and of custom statements, against the data itself.
struct WorkloadTests {
  private let run = TimelineTests.Prompt()

  private func view() throws -> JSON { try JSON(parsing: Array(run(#"\view load --json"#).utf8)) }

  /// The verdicts in short, such as `✓ lost update ?`.
  private func marks() throws -> String {
    try view().values(at: "verdicts").flatMap { row -> [String] in
      let names = row.values(at: "judgment.anomalies").compactMap { $0["name"]?.stringValue }
      return names.isEmpty ? [row["judgment"]?["verdict"] == "holds" ? "✓" : "?"] : names
    }.joined(separator: " ")
  }

  private static let counter =
    "CREATE TABLE c (id int PRIMARY KEY, v int); INSERT INTO c VALUES (1, 5);"
  private static let far = #"\topology cluster semi regions=a,b,c rtt=60ms"#
  private static let snapshot = "SET default_transaction_isolation = 'repeatable read';"
  private static let ring = #"\topology quorum r=1 w=1"#
  private static let split = #"\partition n1 | n2 n3"#
  private static let read = #"SELECT v FROM c \gset; "#
  private static let total = #"total="SELECT v FROM c" "#

  /// The lines before a load, its arguments, the lines after its start, and its verdicts.
  private static let table: [(setup: [String], load: String, faults: [String], marks: String)] = [
    (["sql"], "counter rmw keys=1", [], "lost update"),
    (["sql", snapshot], "counter rmw keys=1", [], "✓"),
    (["sql"], "bank", [], "✓ read skew"), (["sql", snapshot], "bank", [], "✓ ✓"),
    (["doc"], "bank", [], "✓ ✓"), (["kv"], "bank", [], "✓ ✓"),
    (["cypher"], "counter rmw", [], "lost update"), (["search"], "set", [], "✓ ✓"),
    (["kv", ring], "counter keys=1", [split], "lost update stale read"),
    (["kv", ring + " merge=crdt"], "counter keys=1", [split], "✓ stale read"),
    (["kv", #"\load counter"#, #"\advance 1s"#, #"\load off"#, "FLUSHALL"], "counter", [], "✓ ✓"),
    (
      ["sql", #"\topology cluster async"#], "keys=1 reads=replicas",
      [#"\slow n2 1s"#, #"\slow n3 1s"#],
      "✓ stale read stale read"
    ),
    // A read that misses a lost write is not stale.
    (["kv"], "set", [#"\crash"#], "lost write ?"),
    (["kv"], "counter", [#"\crash"#], "lost write ?"),
    (["kv"], "keys=2", [#"\crash"#], "lost write ✓ lost write"),
    (
      ["doc", #"\topology replicaset async election_timeout=1s"#], "keys=1 reads=replicas set",
      [split, #"\advance 3s"#, #"\heal"#, #"\advance 2s"#, #"\slow n1 300ms"#, #"\advance 2s"#],
      "lost write stale read"
    ),
    (
      ["kv", #"\topology quorum r=3 w=3 sloppy=off"#, #"\slow n2 200ms"#], "keys=1 counter",
      [#"\advance 1s"#], "lost update ?"
    ),
    // A standby that never catches up does not hide the data on the primary.
    (
      ["sql", #"\topology patroni async"#], "keys=1 reads=replicas counter",
      ["sql@n2 SELECT pg_wal_replay_pause();"], "✓ stale read"
    ),
    // A user's total.
    (["sql", counter], total + "UPDATE c SET v = v + 1;", [], "✓"),
    (["sql", counter], total + read + "UPDATE c SET v = :v + 1;", [], "lost update"),
    (["sql", counter], total + "UPDATE c SET v = v + 1;", ["UPDATE c SET v = 0;"], "?"),
    (["search", "PUT /t"], #"total="GET /t/_count" POST /t/_doc {}"#, [], "✓"),
    // A total that a serial replay derives.
    (["sql", counter], "UPDATE c SET v = v + 1;", [], "?"),
    (["sql", counter], read + "UPDATE c SET v = :v - 1;", [], "lost update"),
    (
      ["sql", counter, far], "BEGIN; " + read + "UPDATE c SET v = :v + 1; COMMIT;", [],
      "lost update"
    ),
    (
      ["sql", counter, far], "BEGIN; " + read + "UPDATE c SET v = :v + 1 WHERE v = :v; COMMIT;", [],
      "?"
    ),
    (["kv", ring], "INCR :{key}x", [], "?"), (["kv", ring], "INCR a", [split], "lost update"),
    (["kv", ring], "SADD a :n", [split], "lost update"), (["kv", ring], "SET a :n", [split], "?"),
    (["kv", ring], "SET :n a PX 500", [], "?"),
    (["kv", ring], "INCR a", [#"\advance 1s"#, "SET a 0"], "?"),
    (
      ["doc", "db.c.insertOne({_id: 1, v: 0})", #"\topology multileader"#],
      "db.c.updateOne({_id: 1}, {$inc: {v: 1}})", [split], "lost update"
    ),
    (
      ["cypher", "CREATE (:C {v: 0});", #"\topology cluster regions=a,b,c rtt=60ms"#],
      #"MATCH (c) RETURN c.v AS v \gset; MATCH (c) SET c.v = :v + 1;"#, [], "lost update"
    ),
    (
      ["cypher", "CREATE (:C {v: 0});", #"\topology cluster regions=a,b,c rtt=60ms"#],
      #"MATCH (c) RETURN c.v AS v \gset; MATCH (c {v: :v}) SET c.v = :v + 1;"#, [], "?"
    ),
    (["stream", "topic create t"], "produce t a", [], "✓"),
    (["queue", "queue.declare q durable"], "publish nowhere a", [], "?"),
    (["queue", "queue.declare q durable x-max-length=9"], "publish q a", [], "?"),
    (
      ["queue", "queue.declare q durable", #"\topology cluster"#], "publish q a persistent",
      [#"\stop n1"#], "lost message"
    ),
    (
      ["queue", "queue.declare q durable x-queue-type=quorum", #"\topology cluster"#],
      "publish q a persistent", [#"\stop n1"#], "✓"
    ),
  ]

  @Test(arguments: table.indices)
  func `a verdict is the one that theory gives`(index: Int) throws {
    let (setup, load, faults, expected) = Self.table[index]
    for line in setup + [#"\load 20/s \#(load)"#, #"\advance 200ms"#] + faults { run(line, "") }
    run(#"\advance 1s"#, #"\load off"#, #"\advance 500ms"#, "")
    #expect(try marks() == expected, "\(setup) \(load): \(run(#"\view load"#))")
  }

  @Test(arguments: [
    ("cql", "bank", "It has register, counter, counter rmw and set."),
    ("stream", "5/s register", "It has queue."), ("sql", "bank keys=9", "5 accounts"),
    ("sql", "counter SELECT 1;", "has its own statements"),
    ("sql", "banks", "begins with its rate"),
    ("sql", "5/s reads=replicas", "one node"), ("sql", "counter rmw reads=leader", "only read"),
    ("sql", #"5/s total="SELECT 1""#, "a statement of your own"),
    ("sql", #"5/s total="SELECT 1 SELECT 2;"#, "no closing"),
    ("sql", #"5/s total="SELECT 1, 2" SELECT 2;"#, "one number"),
    ("kv", #"5/s total="GET c" INCRBY c 2"#, "changed it by 2"),
    ("kv", #"5/s total="SCARD s" SADD s :key"#, "request 2 changed it by 0"),
    ("sql", #"5/s total="TABLE x" SELECT 2;"#, "does not exist"),
  ])
  func `a load that cannot be checked as asked is refused`(
    family: String, arguments: String, message: String
  ) {
    let output = run(family, #"\load \#(arguments)"#)
    #expect(output.contains(message) && !run.workbench.loads.hasLoad, "\(output)")
  }

  @Test func `a statement may begin with a workload's name`() {
    #expect(run("kv", #"\load 10/s set a :n"#, #"\advance 1s"#, "GET a") == "10")
  }

  @Test func `deadlocks are in the headline, and survive an undo`() throws {
    run("sql", #"\load bank"#, #"\advance 1s"#)
    let first = try #require(run.workbench.loads.viewModel())
    #expect(first.deadlockCount > 0 && first.claim?.words.contains("deadlock") == true)
    run(#"\advance 1s"#, #"\undo"#, "")
    #expect(run.workbench.loads.viewModel() == first)
  }

  @Test func `a set has lost, stale, dirty and unknown elements`() {
    var history = WorkloadHistory(.set(schema: [], add: "", read: [""]))
    func send(_ index: Int, returning values: [Int]?, at time: Int) {
      var request = history.begin(history.workload.operations[index], key: 1, at: time)
      _ = request.nextStatement()
      guard let values else { return }
      history.take(.multiset(values.map { .scalar("\($0)") }), for: &request, at: time)
      history.finish(request, at: time)
    }
    send(0, returning: [], at: 1)
    send(0, returning: nil, at: 2)
    send(1, returning: [2, 9], at: 3)
    #expect(history.verdicts[0].judgment.reason != nil)
    history.readFinal(by: [{ _ in [.multiset([])] }])
    #expect(
      history.verdicts.flatMap(\.judgment.anomalies).map(\.summary)
        == ["1 lost write", "1 stale read", "1 dirty read", "unknown element"])
  }

  @Test func `generated experiments report every loss, and accuse no safe setting`() {
    forAll(seeds: 6) { random in try GeneratedLoad(&random).failure() }
  }
}

/// A setup, a named workload and a fault. It counts the healed data with typed statements.
private struct GeneratedLoad {
  /// A family and its lines. Theory says that a `durable` one loses no acknowledged write, that a
  /// `fresh` one serves no stale read, and that an `isolated` one loses no update.
  private static let setups: [(lines: String, facts: String)] = [
    (#"sql|\topology patroni async failover_after=2s"#, ""),
    (#"sql|\topology patroni semi failover_after=2s"#, "durable"),
    (
      #"sql|\topology raft|SET default_transaction_isolation = serializable;"#,
      "durable fresh isolated"
    ),
    (#"sql|\topology spanner"#, "durable fresh"), (#"sql|\topology sharded"#, "durable fresh"),
    (#"doc|\topology replicaset async failover_after=2s"#, ""),
    (#"doc|\topology replicaset majority failover_after=2s"#, "durable"),
    (#"doc|\topology multileader"#, ""), (#"doc|\topology raft"#, "durable fresh"),
    (#"kv|\topology sentinel failover_after=2s"#, ""), (#"kv|\topology raft"#, "durable fresh"),
    (#"kv|\topology quorum r=1 w=1"#, ""), (#"cql|\topology replicas async"#, ""),
    (#"cql|\topology cluster commitlog_sync=batch|CONSISTENCY QUORUM;"#, "durable"),
    (#"cypher|\topology cluster failover_after=2s"#, "durable"),
    (#"cypher|\topology replicas async"#, ""), (#"search|\topology raft"#, "durable"),
    (#"search|\topology cluster failover_after=2s"#, "durable"),
    (#"stream|\topology cluster async failover_after=2s"#, ""),
    (#"stream|\topology raft"#, "durable"), (#"queue|\topology raft"#, "durable"),
    (#"queue|\topology cluster failover_after=2s"#, "durable"),
  ]
  private static let faults = [
    [], ["stop n1"], ["stop n2 power"], ["crash"], ["partition n1 | n2 n3"], ["slow n3 200ms"],
    ["partition n1 | n2 n3", "advance 1s", "stop n1"], ["partition clients n1 | n2 n3"],
  ]
  /// By family and workload: the statements that count the writes that it has kept. For a bank,
  /// they add up the balances.
  private static let counts: [String: [String]] = [
    "sql register": ["SELECT count(*) FROM load_items;"],
    "sql counter": ["SELECT n FROM load_counters;"], "sql set": ["SELECT count(*) FROM load_sets;"],
    "sql bank": ["SELECT sum(n) FROM load_accounts;"],
    "doc register": ["db.load_items.countDocuments({})"],
    "doc counter": ["db.load_counters.findOne({_id: 1}).n"],
    "doc set": ["db.load_sets.countDocuments({})"],
    "doc bank": ["db.load_accounts.find().toArray().reduce((sum, a) => sum + a.n, 0)"],
    "kv counter": ["GET load_counters:1"], "kv set": ["SCARD load_sets:1"],
    "cql register": ["SELECT count(*) FROM load.items;"],
    "cql counter": ["SELECT n FROM load.counters;"], "cql set": ["SELECT count(*) FROM load.sets;"],
    "cql counter rmw": ["SELECT n FROM load.totals;"],
    "cypher register": ["MATCH (i:LoadItem) RETURN count(i);"],
    "cypher counter": ["MATCH (c:LoadCounter) RETURN c.n;"],
    "cypher set": ["MATCH (e:LoadElement) RETURN count(e);"],
    "cypher bank": ["MATCH (a:LoadAccount) RETURN sum(a.n);"],
    "search register": ["POST /_refresh", "GET /load_items/_count?filter_path=count"],
    "search counter": ["GET /load_counters/_source/1"],
    "search set": ["POST /_refresh", "GET /load_sets/_count?filter_path=count"],
    "stream queue": ["consume load_items from=beginning"],
  ]

  private let (family, facts): (String, String)
  private let name: Topologies.Workload.Name
  private let lines: [String]

  init(_ random: inout SeededRandom) {
    let setup = random.choice(Self.setups)
    let first = setup.lines.split(separator: "|").map(String.init)
    family = first[0]
    facts = setup.facts
    let support = FamilyScript.all.first { $0.name == first[0] }?.family.support(LoadSupport.self)
    name = random.choice(support?.names ?? [])
    // With so many keys, no register is written twice.
    let keys = [.register: "keys=1000000000", .bank: "", .queue: ""][name] ?? "keys=1"
    let commands =
      ["load 8/s arrivals=random \(name.rawValue) \(keys)", "advance 1s"]
      + random.choice(Self.faults)
      + ["advance 4s", "heal", "start n1", "start n2", "load off", "advance 70s", "settle"]
    lines = first + commands.map { "\\" + $0 }
  }

  func failure() throws -> String? {
    let run = TimelineTests.Prompt()
    for line in lines { run(line) }
    let view = try JSON(parsing: Array(run(#"\view load --json"#).utf8))
    let rows = view.values(at: "verdicts")
    func anomalies(_ row: Int) -> [JSON] {
      rows.dropFirst(row).first?.values(at: "judgment.anomalies") ?? []
    }
    let (done, failed) = (
      view.integers(at: "writes.acknowledged")[0], view.integers(at: "writes.failed")[0]
    )
    let lost = anomalies(0).flatMap { $0.integers(at: "count") }.reduce(0, +)
    var problems: [String] = []
    if done > 0, rows[0]["judgment"]?["verdict"] == "unchecked" { problems.append("no verdict") }
    if let kept = kept(run) {
      if name == .bank {
        let isReported = anomalies(1).contains { $0["name"] == "wrong total" }
        if isReported != (kept != 0) { problems.append("the balances add up to \(kept)") }
      } else if !(done - kept...max(0, done + failed - kept)).contains(lost) {
        problems.append("\(kept) of \(done) writes are kept, but \(lost) reported lost")
      }
    } else if Self.counts["\(family) \(name.rawValue)"] != nil {
      problems.append("the data could not be counted")
    }
    let mayLoseUpdates = name == .readModifyWrite && !facts.contains("isolated")
    if facts.contains("durable"), !mayLoseUpdates, lost > 0 { problems.append("accused of a loss") }
    let maySkew = name == .bank && !facts.contains("isolated")
    if facts.contains("fresh"), !maySkew, !(anomalies(1) + anomalies(2)).isEmpty {
      problems.append("accused of a wrong read")
    }
    return problems.isEmpty
      ? nil : (problems + lines + [run(#"\view load"#)]).joined(separator: "\n")
  }

  private func kept(_ run: TimelineTests.Prompt) -> Int? {
    let shared = name == .readModifyWrite ? Self.counts["\(family) counter"] : nil
    guard let statements = Self.counts["\(family) \(name.rawValue)"] ?? shared else { return nil }
    // Replicas that merge their values may each have a part of them.
    let nodes = lines[1].contains("quorum") ? ["@n1", "@n2", "@n3"] : [""]
    return nodes.compactMap { node -> Int? in
      let output = statements.map { run("\(family)\(node) \($0)") }.last ?? ""
      guard !output.contains("ERROR") else { return nil }
      let rows = output.split(separator: "\n")
      guard family != "stream" else { return max(0, rows.count - 1) }
      return output.matches(of: /-?\d+/).last.flatMap { Int($0.output) } ?? 0
    }.max()
  }
}
