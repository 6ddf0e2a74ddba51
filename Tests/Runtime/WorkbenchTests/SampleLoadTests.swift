import EngineAPI
import Samples
import TestKit
import Testing
import Topologies
import Workbench

/// The samples' own loads, and their effects on storage.
struct SampleLoadTests {
  private static let samples: [[String]] = FamilyScript.all.flatMap { script in
    Sample.allCases.map { [script.name, $0.rawValue] }
  }
  /// A family, one of its gauges, and the gauge's behavior.
  private static let effects: [[String]] = [
    ["sql", "dead rows", "falls"], ["kv", "evicted", "grows"], ["cql", "memtable", "falls"],
    ["cql", "SSTables", "falls"], ["search", "segments", "falls"],
    ["stream", "consumer lag", "grows"], ["queue", "queue depth", "grows"],
  ].filter { effect in FamilyScript.all.contains { $0.name == effect[0] } }

  private let run = TimelineTests.Prompt()

  @Test(arguments: samples)
  func `every sample has a load whose requests succeed and are checked`(words: [String]) throws {
    run(words[0])
    #expect(run.workbench.samples.load() == nil)
    run(#"\sample \#(words[1])"#)
    #expect(run.workbench.samples.load() != nil)
    run(#"\load 20/s"#, #"\advance 1s"#)
    let view = try #require(run.workbench.loads.viewModel())
    #expect(view.failed == 0 && view.acknowledged >= 18)
    let rows = try JSON(parsing: Array(run(#"\view load --json"#).utf8)).values(at: "verdicts")
    #expect(rows.count > 1 && rows.allSatisfy { $0["judgment"]?["verdict"] == "holds" })
  }

  @Test(arguments: effects)
  func `storage reacts within 30 seconds`(effect: [String]) throws {
    run(effect[0], #"\sample shop"#, #"\load 50/s"#)
    var values: [Int] = []
    for _ in 0..<30 {
      run(#"\advance 1s"#)
      let value = try #require(
        run.workbench.loads.readGauges().first { $0.gauge.label == effect[1] }
      )
      .value
      values.append(value)
      if effect[2] == "grows" ? value > values[0] + 50 : values.contains(where: { $0 > value }) {
        return
      }
    }
    Issue.record("\(effect) did not happen: \(values)")
  }

  @Test func `data with all of a sample's names gets no sample load`() {
    run("stream", #"\sample shop"#, #"\reset"#, "topic create orders")
    #expect(run.workbench.samples.load() == nil)
    run(#"\sample chat"#)
    #expect(run(#"\load 1/s"#).contains("new messages"))
  }

  @Test(arguments: [
    ["stream", "topic delete orders", "topic create orders"],
    ["kv", "FLUSHALL", "ZADD shop:sold 1 a"],
    ["sql", "ALTER TABLE products RENAME TO p;", "CREATE TABLE products AS TABLE p;"],
  ])
  func `a sample that a statement has removed gets no load`(lines: [String]) {
    run(lines[0], #"\sample shop"#, lines[1], lines[2])
    #expect(run.workbench.samples.load() == nil)
    run(#"\undo"#, #"\undo"#)
    #expect(run.workbench.samples.load() != nil)
  }

  @Test func `a sample that a transaction has replaced gets no load`() {
    run("sql", #"\sample shop"#, "BEGIN;", "ALTER TABLE products RENAME TO p;")
    run("CREATE TABLE products AS TABLE p;", "COMMIT;")
    #expect(run.workbench.samples.load() == nil)
  }

  @Test func `a table that only shares a sample's name gets no sample load`() {
    run("sql", "CREATE TABLE products (id integer PRIMARY KEY, stock integer);")
    #expect(run.workbench.samples.load() == nil)
  }
}
