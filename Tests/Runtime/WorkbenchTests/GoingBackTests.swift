import EngineAPI
import Rendering
import TestKit
import Testing
import Workbench

@testable import EngineHost
@testable import Shell

/// What going back costs, and what the history does when memory is short.
struct GoingBackTests {
  /// The date stands still, and every measured duration seems long.
  private final class SlowStopwatch: TimeSource {
    let nowMilliseconds: Int64 = 1_700_000_000_000
    private var nanoseconds: UInt64 = 0
    var monotonicNanoseconds: UInt64 {
      nanoseconds += 6_000_000
      return nanoseconds
    }
  }

  private final class Gauge: MemoryGauge {
    var free = Int.max
    var isShort = { false }
    func freeBytes(wanted: Int) -> Int { isShort() ? 0 : free }
  }

  private struct Sitting {
    let output = TextBuffer()
    let memory = Gauge()
    let console: Console

    init(keepsTrail: Bool = true) {
      var options = Workbench.Options(seed: 7)
      options.expectsGoingBack = keepsTrail
      let workbench = Workbench(
        families: FamilyScript.all.map(\.family), disks: .memory,
        clock: WorkbenchClock(SlowStopwatch()),
        budget: StatementBudget(interrupt: InterruptFlag(), memory: memory), options: options)
      console = Console(
        workbench: workbench, presentation: Presentation(), output: output, errors: output,
        files: SessionFiles())
    }

    var host: EngineHost { get throws { try console.workbench.currentSession().host } }

    @discardableResult
    func run(_ lines: String...) -> String {
      for line in lines { _ = console.runText(line) }
      return output.take()
    }
  }

  @Test(
    arguments: [("kv", "sentinel"), ("cql", "cluster"), ("kv", "raft"), ("sql", "patroni")]
      .prefix(Effort.isLong ? 4 : 2))
  func `the trailing copy gives the same cluster as a whole replay`(family: String, kind: String)
    throws
  {
    let script = try #require(FamilyScript.all.first { $0.name == family })
    func put(_ value: String) -> String {
      script.put.replacing("$K", with: "1").replacing("$V", with: value)
    }
    let looks = script.reads + ["\\view cluster", "\\view load", "\\timeline"]
    let start = [family, "\\topology \(kind)"] + script.setup + ["\\load 5/s", "\\advance 25s"]
    let moves = [
      [put("a"), "\\undo"], ["\\stop n2", "\\advance 8s", put("b"), "\\advance 1s", "\\back"],
      ["\\forward", "\\advance 8s", put("c"), "\\advance 1s", "\\back event", "\\advance 2s"],
    ]
    let (quick, slow) = (Sitting(), Sitting(keepsTrail: false))
    for line in start { #expect(quick.run(line) == slow.run(line), "\(line)") }
    for lines in moves {
      while quick.console.workbench.time.hasIdleWork { quick.console.workbench.time.doIdleWork() }
      #expect(try quick.host.trail?.hasCopy == true && slow.host.trail == nil)
      for line in lines + looks { #expect(quick.run(line) == slow.run(line), "\(line)") }
    }
  }

  @Test func `undo passes over time that has played`() {
    let sitting = Sitting()
    sitting.run("kv", "SET a 1", "\\load 5/s", "\\advance 1s played", "DEL a")
    #expect(sitting.run("\\advance 1s played", "\\undo").hasSuffix("undone: DEL a\n"))
    #expect(sitting.run("GET a") == "1\n")
    #expect(sitting.run("\\advance 1s", "\\undo").hasSuffix("undone: \\advance 1s\n"))
  }

  @Test func `a short statement that does much work is followed by an image`() throws {
    let sitting = Sitting()
    sitting.run("sql", "CREATE TABLE t (n int);", "INSERT INTO t VALUES (1);")
    #expect(try sitting.host.journal.imageCount == 1)
    sitting.run("INSERT INTO t SELECT generate_series(1, 40000);")
    #expect(try sitting.host.journal.imageCount == 2)
    #expect(sitting.run("\\undo", "SELECT count(*) + 100 FROM t;").contains("101"))
  }

  @Test func `old history gives way, and then only writes that add data are refused`() throws {
    let sitting = Sitting()
    let put = "produce t \(String(repeating: "x", count: 300_000))"
    sitting.run("stream", "topic create t", put, put, put, put, put)
    #expect(try sitting.host.journal.imageCount > 1)
    sitting.memory.free = 0
    #expect(sitting.run(put).contains("this write is refused"))
    #expect(try sitting.host.journal.imageCount == 1)
    #expect(!sitting.run("topic list", "topic delete t").contains("memory"))
    sitting.memory.free = .max
    #expect(!sitting.run("topic create u", "produce u 1").contains("memory"))
  }

  @Test(arguments: [
    ("cypher", "CREATE (:N);", "MATCH (n) SET n.text = '%';", true),
    ("doc", "db.c.insertOne({})", "db.c.findOneAndUpdate({}, {$set: {text: '%'}})", true),
    ("search", "PUT /i", #"POST /i/_create/1 {"text": "%"}"#, true),
    ("doc", "db.c.insertOne({})", "db.c.aggregate([{$set: {text: '%'}}, {$out: 'd'}])", true),
    ("sql", "\\topology sql raft", "SELECT '%' AS text INTO t;", true),
    ("sql", "\\topology sql raft", "/* insert */ SELECT length('%');", false),
    ("sql", "SELECT 1;", "SET my.text = '%';", false),
  ])
  func `a write that adds data is refused at the limit, however it is spelled`(
    family: String, setup: String, statement: String, isRefused: Bool
  ) {
    let sitting = Sitting()
    let long = statement.replacing("%", with: String(repeating: "x", count: 300_000))
    sitting.run(family, setup, long)
    sitting.memory.free = 0
    #expect(sitting.run(long).contains("this write is refused") == isRefused)
  }

  @Test func `a load goes on if a newer image frees enough memory`() throws {
    let sitting = Sitting()
    sitting.run("sql", "\\load 20/s", "\\advance 2s")
    let host = try sitting.host
    sitting.memory.isShort = { [unowned host] in
      host.journal.segments.contains { $0.requestCount > 0 }
    }
    #expect(!sitting.run("\\advance 2s").contains("memory"))
    sitting.memory.free = 0
    #expect(sitting.run("\\advance 2s").contains("the load cannot go on"))
  }

  @Test func `kv warns once at the user's limit, and goes on`() {
    let sitting = Sitting()
    let put = "SET a \(String(repeating: "x", count: 300_000))"
    sitting.run("kv", "PING")
    sitting.memory.free = 0
    #expect(sitting.run(put).contains("only maxmemory limits its data"))
    #expect(sitting.run(put) == "OK\n")
  }

  @Test func `Left browses kept pictures, and only Enter restores the cluster`() throws {
    let sitting = Sitting()
    sitting.console.printer.presentation.hasPrompt = true
    let screen = Screen(sitting.console, rows: 35, columns: 120)
    for line in ["kv", "\\topology raft", "\\panes", "SET a 1", "SET a 2", "SET a 3", "\\stop n3"] {
      sitting.run(line)
      screen.refresh()
      _ = screen.draw(nil)
    }
    let engine = try sitting.host.engine
    _ = screen.moveFocus(to: 0)
    _ = screen.respond(to: .left, isLineEmpty: true)
    #expect(try screen.keyLine.plain.contains("later picture") && sitting.host.engine === engine)
    _ = screen.moveFocus(to: nil)
    guard case .run(let command, _) = screen.respond(to: .enter, isLineEmpty: true) else {
      throw EngineError.abandoned
    }
    #expect(command == "\\back 1" && sitting.run(command).contains("before: \\stop n3"))
  }
}
