import EngineAPI
import Experiments
import EngineHost
import Foundation
import TestKit
import Testing
import Topologies
import Workbench

/// `\load` in every family and on every topology.
struct LoadTests {
  /// A family, and a topology or nothing.
  private static let setups: [[String]] = FamilyScript.all.flatMap { script in
    ([""] + script.topologies).map { [script.name, $0] }
  }
  private static let weakSetups = [
    ["sql", "patroni async"], ["doc", "replicas async"], ["stream", "replicas async"],
    ["cql", "replicas async"],
  ]

  private let run = TimelineTests.Prompt()

  private func view() throws -> LoadViewModel { try #require(run.workbench.loads.viewModel()) }

  @Test(arguments: Effort.sample(setups, oneIn: 3))
  func `the default load succeeds and can be replayed`(setup: [String]) throws {
    run(setup[0])
    if !setup[1].isEmpty { run(#"\topology \#(setup[1])"#) }
    run(#"\load 20/s keys=5"#, #"\advance 1s"#)
    let first = try view()
    #expect(
      first.sent == 20 && first.acknowledged == 20 && first.lost == 0,
      Comment(rawValue: first.lastError ?? ""))
    run(#"\advance 500ms"#, #"\undo"#)
    #expect(try view() == first)
  }

  @Test(arguments: [
    ("(:n, ':key')", "(3, '7')"), ("a::key v:{n}x", "a:7 v3x"),
    ("a:key :name :{n", "a:key :name :{n"),
  ])
  func `placeholders are whole words`(template: String, text: String) {
    #expect(LoadDefinition.filling(template, with: [("n", 3), ("key", 7)]) == Array(text.utf8))
  }

  @Test(arguments: ["50", "0/s", "5/s keys=0", "5/s clients=999", "5/s skew=x", "5/s speed=1"])
  func `a bad option starts nothing`(arguments: String) {
    run("kv", #"\load \#(arguments)"#)
    #expect(!run.workbench.loads.hasLoad)
  }

  @Test(arguments: [false, true])
  func `a flow that finds no change keeps the redo`(isStalled: Bool) throws {
    run(
      "sql", "CREATE TABLE t (id int PRIMARY KEY);", #"\topology raft"#,
      #"\flow sql t to kv"#, isStalled ? #"kv \fork other"# : "kv", "sql")
    run(#"\load 500/s keys=4 clients=2"#, #"\advance 20ms"#, #"\load off"#)
    let before = try view()
    run(#"\undo"#)
    #expect(try view().acknowledged > before.acknowledged, "no request ended during the poll")
    run(#"\redo"#, #"\view load"#)
    #expect(try view().sent == before.sent)
  }

  @Test func `the conclusion keeps a new load apart from earlier ones`() throws {
    run("kv", #"\load 10/s GET a b"#, #"\advance 1s"#, #"\load off"#)
    #expect(try view().latest == nil)
    run(#"\load 20/s GET a"#, #"\advance 1s"#)
    #expect(try view().failed == 10 && view().latest?.acknowledged == 20)
    #expect(
      try view().claim?.words.hasPrefix("in the latest load, 0 of 20 requests failed") == true)
  }

  @Test func `a new load is apart from a request that is still in flight`() throws {
    run(
      "kv", #"\topology raft regions=a,b,c rtt=200ms"#, #"\load 10/s SET a :n"#, #"\advance 1s"#,
      #"\load off"#)
    #expect(try view().waiting > 0)
    run(#"\load 10/s GET a b"#, #"\advance 2s"#)
    #expect(try view().latest?.acknowledged == 0 && view().loads.count == 1)
  }

  @Test func `slices of time are one step`() throws {
    run("kv", #"\load 100/s INCR a"#, #"\advance 1s"#)
    try run.workbench.timekeeper.advance(by: 50_000_000, stopsAtEvent: false)
    for _ in 1..<20 {
      let step = run.workbench.timeline.pastSteps(countMax: 1).steps.first
      try run.workbench.timekeeper.advance(by: 50_000_000, after: step, stopsAtEvent: false)
    }
    #expect(run("GET a") == "200")
    #expect(run(#"\undo"#, #"\advance 100ms"#, "GET a") == "110")
  }

  @Test func `a load continues from an image`() {
    run("kv", #"\load 17000/s INCRBY a :key"#, #"\advance 1s"#)
    let sum = run(#"\advance 10ms"#, "GET a")
    #expect(run(#"\undo"#, #"\advance 10ms"#, "GET a") == sum)
  }

  @Test func `clients share settings, but no temporary table or generator`() {
    run(
      "sql", "CREATE TABLE t (id uuid);", "CREATE TEMP TABLE x (n int);", "SET a.b = 'on';",
      "PREPARE p AS INSERT INTO t SELECT gen_random_uuid() WHERE current_setting('a.b')::bool;",
      #"\load 10/s EXECUTE p;"#, #"\load 10/s EXECUTE p;"#, "INSERT INTO x VALUES (7);",
      #"\advance 1s"#, #"\advance 1s"#, #"\undo"#)
    #expect(run("SELECT count(DISTINCT id) FROM t;") == "count\n20")
    #expect(run("TABLE x;") == "n\n7")
  }

  @Test func `requests queue behind a lock`() throws {
    run(
      "sql", "CREATE TABLE t (n int);", #"\load 1100/s clients=1 SELECT n FROM t;"#, "BEGIN;",
      "LOCK t;", #"\advance 1s"#)
    #expect(try [view().waiting, view().failed] == [1001, 99])
    run("COMMIT;", #"\load off"#, #"\advance 1s"#)
    #expect(try view().acknowledged == 1001)
    #expect(try (500...600).contains(view().p50Milliseconds))
  }

  @Test func `a crash loses the unsynced increments`() throws {
    let kept = run("kv", #"\load 100/s INCR a"#, #"\advance 2500ms"#, #"\crash"#, "GET a")
    let lost = try view().lost
    #expect(lost > 0 && kept == "\(250 - lost)")
  }

  /// A family, a setup statement, a write and faults.
  private static let untrackedLosses: [[String]] = [
    [
      "sql", "CREATE UNLOGGED TABLE t (n int);", "INSERT INTO t VALUES (:n);", #"\stop n1 kill"#,
      #"\start n1"#,
    ],
    ["cypher", "RETURN 1;", "CREATE ();", #"\disk n1 wipe"#],
    ["queue", "queue.declare q", "basic.publish :n routing_key=q", #"\crash"#, #"\load 1/s"#],
  ].filter { lines in FamilyScript.all.contains { $0.name == lines[0] } }

  @Test(arguments: untrackedLosses)
  func `a count that may miss losses says so`(lines: [String]) throws {
    run(
      lines[0], #"\topology cluster"#, lines[1], #"\load 4/s \#(lines[2])"#, #"\advance 1s"#,
      #"\load off"#)
    #expect(try view().isLostExact)
    for line in lines.dropFirst(3) { run(line) }
    let after = try view()
    #expect(!after.isLostExact && after.untracked != nil)
  }

  @Test func `a failed setup is reported, and a repeated one is not`() {
    let load = #"\load 1/s"#
    #expect(run("sql", #"\topology cluster"#, #"\stop n1"#, load).contains("setup"))
    #expect(!run(#"\start n1"#, #"\settle"#, load, load).contains("setup"))
  }

  @Test(arguments: ["", " COMMIT;"], ["cluster", "sharded"])
  func `a request must end its transaction`(end: String, topology: String) throws {
    run("sql", #"\topology \#(topology)"#)
    run(
      "sql", "CREATE TABLE t (n int);", #"\load 4/s BEGIN; INSERT INTO t VALUES (:n);"# + end,
      #"\advance 1s"#)
    #expect(try view().acknowledged == (end.isEmpty ? 0 : 4))
  }

  @Test(arguments: Effort.sample(setups, oneIn: 5) + weakSetups)
  func `lost writes are those that a final read lacks`(setup: [String]) throws {
    let script = try #require(FamilyScript.all.first { $0.name == setup[0] })
    // A long run has at least 100 schedules.
    forAll(seeds: Effort.size(short: 1, long: 99 / Effort.times(1) + 1)) { random in
      try Self.failure(of: script, on: setup[1], &random)
    }
  }

  private static func failure(
    of script: FamilyScript, on topology: String, _ random: inout SeededRandom
  ) throws -> String? {
    let run = TimelineTests.Prompt()
    var lines = [script.name] + (script.name == "kv" ? [] : script.setup)
    if !topology.isEmpty {
      lines.append(#"\topology \#(topology.replacing("quorum", with: "quorum r=3"))"#)
    }
    let insert = script.put.replacing("$K", with: ":{n}").replacing("$V", with: "zq:{n}")
    lines.append(#"\load 4/s "# + insert.replacing(" acks=all", with: ""))
    for line in lines { run(line) }
    var acknowledged = Set<Int>()
    let runner = try #require(try run.workbench.currentSession().host.load as? LoadRunner)
    runner.didAcknowledge = { acknowledged.insert($0) }
    let faults = schedule(isCluster: !topology.isEmpty, &random)
    for line in faults { run(line) }
    let reads: [String] =
      switch script.name {
      case "kv": acknowledged.sorted().map { "GET k\($0)" }
      case "cql": ["CONSISTENCY ALL;", script.reads[0]]
      case "search": ["POST /i/_refresh", script.reads[0].replacing("99", with: "9999")]
      default: [script.reads[0].replacing("99", with: "9999")]
      }
    let words = reads.flatMap {
      run("\(script.name)/R \($0)").split { !$0.isLetter && !$0.isNumber }
    }
    let found = words.filter { $0.hasPrefix("zq") }.compactMap { Int($0.dropFirst(2)) }
    let (missing, lost) = (
      acknowledged.subtracting(found), run.workbench.loads.viewModel()?.lost ?? -1
    )
    guard acknowledged.isEmpty || missing.count != lost else { return nil }
    let summary = "\(lost) of \(acknowledged.count) reported lost, but missing: \(missing.sorted())"
    return ([summary] + lines + faults).joined(separator: "\n")
  }

  private static func schedule(isCluster: Bool, _ random: inout SeededRandom) -> [String] {
    var lines: [String] = []
    for node in [1, 1 + random.below(3)] {
      let pause = "advance \(500 + random.below(2000))ms"
      let others = (1...3).filter { $0 != node }.map { "n\($0)" }.joined(separator: " ")
      lines.append(pause)
      guard isCluster else {
        lines.append(random.choice(["crash", "crash", "restart"]))
        continue
      }
      if random.chance(3, in: 4) { lines += ["partition n\(node) | \(others)", pause] }
      let fault = random.choice(["stop n$", "stop n$ kill", "stop n$ power", "pause n$"])
      lines += [
        fault.replacing("$", with: "\(node)"), random.choice([pause, "advance 35s"]), "heal",
        "start n\(node)",
      ]
    }
    return (lines + ["advance 1s", "load off", "advance 70s", "settle"]).map { "\\" + $0 }
  }
}
