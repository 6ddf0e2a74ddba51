import EngineAPI
import Experiments
import Foundation
import Rendering
import Shell
import TestKit
import Testing

@testable import EngineHost
@testable import Workbench

/// Undo, forks and folders where they meet clusters, flows and scripts.
struct TimelineTests {
  final class Prompt {
    let files = SessionFiles()
    let workbench: Workbench
    private let console: Console
    private let output = TextBuffer()

    init(_ families: [Family] = FamilyScript.all.map(\.family)) {
      workbench = Workbench(
        families: families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
        interrupt: InterruptFlag())
      console = Console(
        workbench: workbench, presentation: Presentation(format: .tsv), output: output,
        errors: output, files: files)
    }

    /// Returns the output of the last line. The others must succeed.
    @discardableResult
    func callAsFunction(_ lines: String..., at location: SourceLocation = #_sourceLocation)
      -> String
    {
      for line in lines.dropLast() {
        let (status, text) = (console.runText(line), output.take())
        #expect(status == .ok, "\(line): \(text)", sourceLocation: location)
      }
      _ = console.runText(lines.last ?? "")
      return output.take().trimmingCharacters(in: .newlines)
    }
  }

  private let run = Prompt()

  private func startFlow(to targets: String = "kv") {
    run(
      "sql", "CREATE TABLE t (id int PRIMARY KEY, v text);", "INSERT INTO t VALUES (1, 'a');",
      #"\flow sql t to "# + targets)
  }

  @Test(arguments: [
    ("kv", #"\sample shop"#), ("search", #"\sample shop"#), ("queue", #"\sample shop"#),
    ("search", #"\export parts to a.csv"#), ("doc", #"\export parts to a.csv"#),
    ("sql", #"\export parts to a.sql"#), ("sql", #"\copy parts to a.csv"#), ("sql", #"\encoding"#),
    ("sql", #"\sf now"#), ("sql", #"\set AUTOCOMMIT off"#),
  ])
  func `a command is one step, under its own name`(family: String, command: String) {
    run(family, #"\import parts.csv"#, command)
    let steps = run.workbench.timeline.pastSteps(countMax: 9).steps.map(\.text)
    #expect(steps == [command, #"\import parts.csv"#])
  }

  @Test func `in a comparison, undo and redo take a number of steps`() {
    run("kv", #"\compare default vs default"#, "INCRBY a 1", "INCRBY a 20", "INCRBY a 300")
    #expect(run(#"\undo 2"#).contains("went back 2 steps"))
    #expect(run(#"\redo 2"#, "GET a").contains("321"))
    #expect(run(#"\compare off"#, #"\undo 2"#).contains(#"\rewind 2"#))
  }

  @Test func `a repeated delivery keeps the redo`() {
    run("kv", "CONFIG SET appendfsync always", #"\topology sharded"#)
    startFlow()
    run(#"\disk n1 full"#, "INSERT INTO t VALUES (3, 'c');", #"\advance 1s"#, #"\undo"#)
    #expect(run(#"\redo"#, #"\flow"#).contains("delivery to kv has stopped"))
  }

  @Test(arguments: [0, 5000])
  func `a producer keeps its state on each shard across a save`(linger: Int) {
    run("stream", "topic create e partitions=2", #"\topology sharded"#, "set linger.ms=\(linger)")
    run("produce e partition=0 a", "produce e partition=1 b", #"\save data"#)
    let rows = run("produce e partition=0 c", "flush", "consume e from=beginning")
    #expect(rows.split(separator: "\n").dropFirst().compactMap(\.last) == ["a", "c", "b"])
  }

  private static let shardChanges = [
    [#"\split n1"#, #"\advance 1s"#], [#"\stop n1"#, #"\start n1"#],
    [#"\merge n1 n2"#, #"\advance 1s"#],
  ]

  @Test(arguments: shardChanges, ["flush", #"\advance 61s"#])
  func `buffered records outlive a change of shards`(change: [String], send: String) {
    run("stream", "topic create e partitions=4", #"\topology sharded"#, "set linger.ms=60000")
    run("produce e partition=1 a", "produce e partition=3 b", change[0], change[1], send)
    let rows = run("consume e from=beginning").split(separator: "\n").dropFirst()
    #expect(rows.compactMap(\.last).sorted() == ["a", "b"])
  }

  @Test(arguments: shardChanges)
  func `a consumer keeps its positions across a change of shards`(change: [String]) {
    run("stream", "topic create e partitions=4", #"\topology sharded"#)
    run("subscribe e group=g auto.offset.reset=latest enable.auto.commit=false", "poll")
    run("produce e partition=3 old", "poll", "produce e partition=3 new", change[0], change[1])
    let polled = run("produce e partition=1 new", "poll")
    #expect(polled.ranges(of: "new").count == 2 && !polled.contains("old"))
    #expect(run("commit", "committed e").contains(#"{"0": 0, "1": 1, "2": 0, "3": 2}"#))
  }

  @Test(arguments: shardChanges)
  func `a consumer times out on all shards at once`(change: [String]) {
    run("stream", "topic create e partitions=4", #"\topology sharded"#)
    run("subscribe e group=g enable.auto.commit=false max.poll.interval.ms=10000", "poll")
    run(#"\advance 6s"#, change[0].replacing("stop n1", with: "stop n2"))
    run(change[1].replacing("start n1", with: "start n2"), #"\advance 5s"#)
    #expect(run("commit").contains("CommitFailedException"))
    #expect(run("committed e") == #"{"offsets": {}}"#)
  }

  @Test func `a clock move before the first statement is a step`() {
    let start = run(#"\clock"#)
    let moved = run(#"\clock +1h"#)
    #expect(run(#"\back"#, #"\clock"#) == start)
    #expect(run(#"\forward"#, #"\clock"#) == moved)
  }

  @Test func `a split that fails on a full disk keeps the buffered records`() {
    run("stream", "topic create e partitions=4", #"\topology sharded"#, "set linger.ms=60000")
    run("produce e partition=0 kept", #"\disk n1 full"#, #"\split n1"#, #"\advance 1s"#)
    #expect(run(#"\disk n1 ok"#, "flush", "consume e from=beginning").contains("kept"))
  }

  @Test func `a merge keeps the position of a partition that two shards assign differently`() {
    let subscribe =
      "subscribe e group=g auto.offset.reset=latest enable.auto.commit=false "
      + "partition.assignment.strategy=cooperative-sticky"
    run("stream", "topic create e partitions=4", #"\topology sharded"#)
    run(#"\session Z"#, subscribe, #"\session A"#, subscribe, "poll", #"\session Z"#, "poll")
    run(#"\stop n2"#, #"\start n2"#, "produce e partition=1 new")
    run(#"\merge n1 n2"#, #"\advance 1s"#)
    #expect((run("poll") + run(#"\session A"#, "poll")).ranges(of: "new").count == 1)
  }

  @Test func `a producer's settings reach a shard that starts after a save`() {
    run("stream", "topic create e partitions=4", #"\topology sharded"#, "set linger.ms=60000")
    run(#"\save data"#, #"\split n1"#, #"\advance 1s"#)
    #expect(run("produce e partition=3 a").contains(#""offset": null"#))
  }

  @Test func `topologies are steps`() {
    run("kv", "SET k single", #"\topology raft"#, "SET k first")
    #expect(run(#"\topology quorum"#).contains("discarded the writes"))
    #expect(run("GET k") == "single")
    #expect(run(#"\undo"#) == #"undone: \topology kv quorum"#)
    #expect(run("GET k") == "first")
    #expect(run(#"\undo"#, #"\undo"#, #"\nodes"#).contains("runs on one node"))
    #expect(run(#"\redo"#, #"\redo"#, "GET k") == "first")
    #expect(run(#"\topology standalone"#, "SET k last", #"\back 99"#, "DBSIZE") == "0")
    #expect(run(#"\forward 99"#, "GET k") == "last")
    #expect(run(#"\undo"#, #"\undo"#, "SET k other", #"\redo"#).contains("can't redo"))
  }

  @Test func `in a folder, undo stops at a topology`() {
    run("kv", #"\save data"#, "sql CREATE TABLE t ();", #"\topology raft"#)
    #expect(run(#"\undo"#).contains("in a data folder"))
    #expect(run(#"\undo sql"#) == "undone: sql CREATE TABLE t ();")
  }

  @Test func `a flow ignores forks`() {
    startFlow()
    #expect(run(#"\fork try"#, "DELETE FROM t;", "kv HGET t:1 v") == "a")
    #expect(run(#"\flow"#).contains("waits until sql returns"))
    #expect(run(#"\fork main"#, "UPDATE t SET v = 'b';", "kv HGET t:1 v") == "b")
    #expect(run(#"kv \fork try"#, #"\undo sql"#).contains("another fork of kv"))
  }

  @Test func `a flow goes back with its source`() {
    startFlow()
    run("UPDATE t SET v = 'b';", "UPDATE t SET v = 'c';")
    #expect(run(#"\rewind 1"#, "kv HGET t:1 v") == "b")
    #expect(run(#"\undo"#, #"\undo"#, "kv DBSIZE") == "0")
    #expect(run(#"\flow"#).contains("no flow is running"))
    #expect(run(#"\redo"#, #"\redo"#, #"\redo"#, "kv HGET t:1 v") == "c")
    #expect(run("kv SET own 1", #"\undo sql"#).contains("which has changed since"))
    #expect(run(#"\flow off"#, #"\undo"#, "DELETE FROM t;", "kv EXISTS t:1") == "0")
  }

  @Test func `a flow starts over when its source is replaced`() {
    startFlow(to: "kv search")
    run(#"\topology raft"#, "UPDATE t SET v = 'b';", "UPDATE t SET v = 'c';")
    #expect(run("INSERT INTO t VALUES (2, 'd');", "kv HGET t:1 v") == "c")
    #expect(run(#"\topology standalone"#, "kv EXISTS t:2") == "0")
    #expect(run("search GET /t/_source/1").contains(#""a""#))
  }

  @Test func `a flow that restarts on older data sends all rows again`() {
    startFlow()
    run(#"\topology raft"#, "INSERT INTO t VALUES (2, 'b');", #"\flow off"#)
    #expect(run("kv EXISTS t:2") == "1")
    #expect(run(#"\topology standalone"#, #"\flow sql t to kv"#, "kv EXISTS t:2") == "0")
  }

  @Test func `a flow refuses a fork that holds an undone change`() {
    startFlow()
    run("INSERT INTO t VALUES (2, 'b');", #"kv \fork x"#, #"kv \fork main"#, #"\undo"#)
    run("INSERT INTO t VALUES (3, 'c');", #"kv \fork x"#)
    #expect(run(#"\flow sql t to kv"#).contains("that stream no longer has"))
  }

  @Test func `a script is undone back to the baseline that it restored`() {
    run.files.texts["s"] = "SET k 2\n\\baseline restore\nINCR k\nINCR k\n"
    #expect(run("kv", "SET k 1", #"\baseline save"#, #"\run s"#, #"\undo"#, "GET k") == "1")
  }

  @Test func `the timeline hides a password that a driver sent`() throws {
    run("kv")
    let request = Array("*2\r\n$4\r\nAUTH\r\n$5\r\ntulip\r\n".utf8)
    _ = try? run.workbench.execute(request.span, in: run.workbench.currentSession())
    let timeline = run(#"\close main"#, #"\timeline"#)
    #expect(timeline.contains("a statement with a password") && !timeline.contains("tulip"))
  }

  @Test func `a flow continues when its source is sharded`() {
    startFlow()
    #expect(run(#"\topology sharded"#, "UPDATE t SET v = 'c';", "kv HGET t:1 v") == "c")
    #expect(run(#"\undo"#, #"\undo"#, "UPDATE t SET v = 'b';", "kv HGET t:1 v") == "b")
  }

  @Test func `a flow stops when its topic is deleted`() {
    startFlow()
    run("stream topic delete t", "UPDATE t SET v = 'b';")
    #expect(run(#"\flow"#).contains("its topic has lost changes"))
    #expect(run(#"\undo"#, #"\undo"#, "UPDATE t SET v = 'c';", "kv HGET t:1 v") == "c")
    #expect(
      run("stream topic delete t", #"\reset kv"#, #"\flow sql t to kv"#, "kv HGET t:1 v") == "c")
  }

  @Test func `a flow continues when its target's cluster has recovered`() {
    startFlow()
    run(#"\topology kv raft"#, #"\stop n1"#, #"\stop n2"#, "sql UPDATE t SET v = 'b';", "PING")
    #expect(run(#"\start n1"#, #"\start n2"#, #"\settle"#, "HGET t:1 v") == "b")
  }

  @Test func `a pause holds back only later changes`() {
    startFlow()
    run("UPDATE t SET v = 'b';", #"\flow pause"#, "UPDATE t SET v = 'c';")
    #expect(run("kv HGET t:1 v") == "b")
  }

  @Test func `a flow does not share a user's session`() {
    startFlow()
    #expect(run("kv/flow SELECT 3", "sql/flow UPDATE t SET v = 'b';", "kv HGET t:1 v") == "b")
    #expect(run(#"\undo"#, "kv HGET t:1 v") == "a")
  }

  @Test func `flows cannot be chained`() {
    startFlow(to: "doc")
    #expect(run(#"\flow doc t to kv"#).contains("under the same names"))
  }

  @Test func `a flow that ends on a cluster leaves no slot behind`() {
    startFlow()
    let slots = "SELECT count(*) FROM pg_replication_slots;"
    #expect(run(#"\topology raft"#, #"\flow off"#, #"\topology standalone"#, slots) == "count\n0")
    #expect(run(#"\undo"#, #"\undo"#, #"\undo"#, "UPDATE t SET v = 'b';", "kv HGET t:1 v") == "b")
  }

  @Test func `the end of a flow is undone from another fork`() {
    startFlow()
    run(#"\fork x"#, "UPDATE t SET v = 'x';", #"\flow off"#)
    #expect(run(#"\undo"#, "SELECT v FROM t;") == "v\nx")
    #expect(run(#"\fork main"#, "UPDATE t SET v = 'b';", "kv HGET t:1 v") == "b")
  }

  @Test(arguments: [#"\redo"#, #"\forward 9"#], ["SET k 2", "PING"])
  func `a script is undone in every fork that it changed`(redo: String, first: String) {
    run.files.texts["s"] = "\(first)\n\\fork x\nSET k 3\n\\fork main\n"
    #expect(run("kv", "SET k 1", #"\run s"#, #"\undo"#).contains("also undone in the fork x"))
    #expect(run("GET k") == "1")
    #expect(run(#"\fork x"#, "GET k") == "1")
    #expect(run(#"\fork main"#, redo, #"\fork x"#, "GET k") == "3")
  }

  @Test func `undoing a script spares forks that it did not use or that changed since`() {
    run.files.texts["s"] = "INCR k\n\\fork x\nINCR k\n"
    run("kv", #"\run s"#, #"\fork y"#, #"\undo"#)
    #expect(run(#"\fork x"#, "INCR k") == "3")
    #expect(run(#"\fork main"#, #"\undo"#).contains("the fork x of kv keeps its changes"))
    #expect(run(#"\fork x"#, "GET k") == "3")
  }

  @Test(arguments: [[#"\save data"#, #"\flow off"#], [#"\flow off"#, #"\save data"#]])
  func `a flow that ends on a saved cluster leaves no slot behind`(lines: [String]) {
    startFlow()
    run(#"\topology raft"#, lines[0], lines[1], #"\open other"#, #"\open data"#)
    #expect(
      run(#"\topology standalone"#, "SELECT count(*) FROM pg_replication_slots;") == "count\n0")
  }

  @Test func `a failed import into an existing topic is a step`() {
    let rows = String(repeating: "1,x\n", count: 4096)
    run.files.texts["f.csv"] = "a,b\n\(rows)2,\(String(repeating: "y", count: 1_100_000))\n"
    run("stream", "topic create t", #"\import parts.csv into t"#)
    #expect(run(#"\import f.csv into t"#).contains("remain in the log"))
    #expect(run(#"\undo"#, "kafka-get-offsets.sh --topic t") == "t:0:3")
  }

  @Test func `the images of a load have a bounded total size`() {
    struct IdleLoad: SavedLoad {
      let requestCount = 0

      func resumed(on engine: any Engine, clock: StatementClock, budget: StatementBudget)
        -> any HostedLoad
      { preconditionFailure("the test opens no image") }
    }
    var (journal, log) = (UndoHistory(), BlockedBytes())
    log.resize(to: 1 << 20)
    let files = Dictionary(uniqueKeysWithValues: (0..<32).map { ("\($0)", log) })
    for _ in 0..<40 {
      journal.begin(
        .init(image: DiskImage(files: files), seed: 0, nowMilliseconds: 0, load: IdleLoad()))
    }
    #expect(journal.imageCount == 8)
    #expect(journal.segments.count == 40)
  }

  @Test func `a driver's request keeps its words on the timeline`() throws {
    let family = try #require(run.workbench.families.first { $0.name == "kv" })
    let step = UndoHistory.StepStart(
      text: "*3\r\n$3\r\nSET\r\n$4\r\na\r\nb\r\n$1\r\n1\r\n", session: "A", isIdle: false)
    #expect(step.typedText(in: family) == #"SET "a\r\nb" 1"#)
  }

  @Test func `a large copy that fails halfway is a step`() {
    let value = String(repeating: "a", count: 100_000)
    run.files.texts["f"] = (1...11).map { "\($0),\(value)\n" }.joined() + "x,y\n"
    run(
      "cql",
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
      "CREATE TABLE k.t (id int PRIMARY KEY, v text);", "INSERT INTO k.t (id) VALUES (0);")
    #expect(run("COPY k.t FROM 'f';").contains("the 11 rows before it"))
    #expect(run(#"\undo"#, "SELECT id FROM k.t;") == "id\n0")
  }

  @Test(arguments: [#"\undo"#, #"\fork main"#, #"\baseline restore"#])
  func `a load leaves tables alone that only look like a sample`(command: String) {
    run("sql", #"\fork x"#, #"\baseline save"#, #"\sample shop"#, #"\undo"#, #"\redo"#)
    #expect(run.workbench.samples.load() != nil)
    run(
      command, "CREATE TABLE products (id int, name text, category text, price int, stock int);",
      "INSERT INTO products VALUES (1, 'a', 'b', 1, 1);")
    #expect(run.workbench.samples.load() == nil)
  }

  @Test func `a load quotes variables in its family's language, and keeps its own`() {
    run("kv", #"\set v "it's""#, #"\set n 2"#, #"\load :n/s SET :n :'v'"#, #"\advance 1s"#)
    #expect(run("MGET 1 2") == "it's\nit's")
    #expect(run(#"\save data"#).contains("the kv load has stopped"))
  }

  @Test(arguments: [#"\undo"#, #"\restart"#])
  func `autocommit follows its variable`(command: String) {
    run("sql", "CREATE TABLE t (n int);", "CREATE TABLE u ();", #"\set AUTOCOMMIT off"#, command)
    run("INSERT INTO t VALUES (1);", #"\set AUTOCOMMIT on"#, "ROLLBACK;")
    #expect(run("INSERT INTO t VALUES (2);", "sql/B TABLE t;") == "n\n2")
  }

  @Test func `a flow stops when its stream is reset`() {
    startFlow()
    #expect(run(#"\reset stream"#).contains("has stopped, because stream was reset"))
    #expect(!run(#"\flow"#).contains("received every"))
    #expect(run(#"\flow sql t to kv"#).contains("that stream no longer has"))
    #expect(run(#"\reset kv"#, #"\flow sql t to kv"#, "kv HGET t:1 v") == "a")
  }

  @Test func `a script's statements are steps, and one undo reverts them all`() {
    run.files.texts["s"] = "SET k 1\nSET k oops\n\\undo\nINCR k\n"
    #expect(run("kv", #"\run s"#, #"\back"#, "GET k") == "1")
    #expect(run(#"\forward"#, #"\undo"#) == #"undone: \run s"#)
    #expect(run("DBSIZE") == "0")
  }

  @Test(arguments: [#"\restart"#, #"\crash"#, #"\baseline restore"#])
  func `open keeps unsaved data`(command: String) {
    run("sql", "CREATE TABLE t ();", #"\baseline save"#, command)
    #expect(run(#"\open other"#).contains("exist only in memory"))
    #expect(run(#"\reset"#, #"\open other"#).hasPrefix("now in other"))
  }

  @Test func `a replay that writes other data is refused in all families`() {
    var unsteady = FamilyScript.sql.family
    unsteady.open = { (environment) throws(EngineError) in
      try FamilyScript.sql.family.open(
        Environment(
          time: environment.time, disk: environment.disk, budget: environment.budget,
          seed: environment.budget.writeDigest, fibers: environment.fibers))
    }
    let run = Prompt([FamilyScript.kv.family, unsteady])
    run.files.texts["s"] = "kv SET k 1\nINSERT INTO t VALUES (NULL);\n"
    let rows = run("sql", "CREATE TABLE t AS SELECT gen_random_uuid();", #"\run s"#, "TABLE t;")
    #expect(run(#"\undo"#).contains("wrote different data"))
    #expect(run("TABLE t;") == rows)
    #expect(run("kv GET k") == "1")
    #expect(run("DELETE FROM t;", #"\undo"#, "TABLE t;") == rows)
  }

  @Test(arguments: ["sql", #"\topology sql cluster"#])
  func `an undo does not repeat a slow query`(first: String) {
    run(first, "CREATE TABLE t (n int);")
    let start = run.workbench.budget.pollCount
    run("SELECT count(*) FROM generate_series(1, 400000);", "INSERT INTO t VALUES (1);")
    let end = run.workbench.budget.pollCount
    #expect(run(#"\undo"#, "TABLE t;") == "n")
    #expect(run.workbench.budget.pollCount - end < (end - start) / 10)
  }

  @Test func `a cluster's long history stays bounded and usable`() throws {
    run("kv", #"\topology raft"#, "SET k 0")
    let host = try run.workbench.clusters.host()
    let words = [Array("EXISTS".utf8), [UInt8](repeating: 0x61, count: 1 << 20)]
    for _ in 0..<17 { _ = try host.execute(.words(words), in: run.workbench.currentSession()) }
    for _ in 0..<40 { run("INCR k") }
    #expect(host.journal.segments.map(\.sizeBytes).reduce(0, +) < UndoHistory.sizeBytesMax)
    #expect(run(#"\undo"#).contains("restarts from its files"))
    #expect(run(#"\redo"#, "GET k") == "40")
    #expect(run("INCR k", #"\undo"#) == "undone: INCR k")
    #expect(run(#"\undo"#, #"\undo"#, #"\fork try"#, "GET k") == "38")
  }
}
