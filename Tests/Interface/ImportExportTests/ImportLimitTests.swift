import EngineAPI
import Shell
import Testing

@testable import ImportExport

/// An import that does not fit is refused, and leaves the data as it was.
@Suite struct ImportLimitTests {
  private final class Gauge: MemoryGauge {
    var free = Int.max

    func freeBytes(wanted: Int) -> Int { free }
  }

  private static let families =
    LargeImportTests.families + [
      ("stream", "topic list", "consume before from=beginning"),
      ("queue", "peek big", "peek before"),
    ]

  /// The memory that is left is less than the host keeps free for reads and deletions.
  @Test(arguments: families.indices)
  func `an import that runs out of memory is rolled back`(index: Int) {
    let (family, query, earlier) = Self.families[index]
    let gauge = Gauge()
    let harness = ImportHarness(memory: gauge)
    _ = harness.reply("file before.csv id,x\\n1,2\\n")
    let rows = (0..<2000).map { "\($0),\(String(repeating: "x", count: 200))\n" }
    harness.files.contents["big.csv"] = Array(("id,text\n" + rows.joined()).utf8)
    _ = harness.reply("\(family)\n\\import before.csv")
    let before = [query, earlier].map(harness.reply)
    harness.console.hooks.refreshPanes = { gauge.free = 4 << 20 }
    let reply = harness.reply("\\import big.csv")
    #expect(reply.contains("the import does not fit") && !reply.contains("rolled back"), "\(reply)")
    #expect([query, earlier].map(harness.reply) == before)
  }

  @Test(arguments: [
    ["t.csv", String(repeating: "1,2\n", count: 30), "x", ""], ["t.csv", "", "x", ""],
    ["t.jsonl", "{\"a\": \"", "x", "\"}"], ["t.json", "{\"a\": [", "1,", "1]}"],
    ["t.json", "[/*", "x", "*/]"],
  ])
  func `a row that does not fit in memory is refused while it is read`(words: [String]) {
    let gauge = Gauge()
    gauge.free = 3 << 20
    let harness = ImportHarness(memory: gauge)
    let filler = String(repeating: words[2], count: 4 << 20)
    harness.files.contents[words[0]] = Array((words[1] + filler + words[3]).utf8)
    #expect(harness.reply("kv \\import \(words[0])").contains("out of memory: cannot allocate"))
  }

  @Test func `a row has a size limit`() throws {
    let limit = RowLimit(budget: StatementBudget(interrupt: InterruptFlag()))
    try limit.check(200 << 20, line: 2)
    let error = #expect(throws: EngineError.self) { try limit.check(256 << 20, line: 2) }
    #expect(error?.message == "line 2: a row or value is longer than 256 MiB")
  }
}
