import EngineAPI
import StreamEngine
import TestKit
import Testing

/// User-level tests of the stream engine.
@Suite struct FamilyTests {
  /// Every block starts from an empty broker.
  @Test(arguments: try GoldenScript.all())
  func `command output matches the golden scripts`(script: GoldenScript) throws {
    let harness = try FamilyHarness(streamEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test func `no acknowledged write is lost after any disk fault`() throws {
    for seed in Effort.seeds(1, from: 1) {
      let count = try FamilyHarness.checkFaults(
        streamEngineFamily, .durable, seed: seed, oneIn: 8,
        ignoringBackgroundWork: Self.ignoringCompaction)
      #expect(count > Effort.size(short: 11, long: 100), "seed \(seed)")
    }
  }

  /// Reduces the compacted topic to its guarantee: the latest record of each key that is not
  /// deleted, at its original offset.
  private static func ignoringCompaction(_ query: String, _ result: String) -> String {
    if query == "log offsets c/0" { return "" }
    guard query == "consume c", result.contains("timestamp") else { return result }
    let records = result.split(separator: "\n").dropFirst(2).map { row in
      row.filter { $0 != " " }.split(separator: "|").map(String.init)
    }
    let (key, value) = (3, 4)
    let latest = Dictionary(records.filter { $0.count == 5 }.map { ($0[key], $0) }) { $1 }
    return latest.values.filter { $0[value] != "NULL" }.map { $0.joined(separator: " ") }.sorted()
      .joined(separator: "\n")
  }

  @Test func `a query that failed to read the disk retries after the next statement`() throws {
    let setup = Workload.durable.setup + ["produce t key=a 1", "\\restart"]
    var retryCount = 0
    for delay in 0..<10 {
      let disk = FaultyDisk(MemoryDisk())
      let harness = try FamilyHarness(streamEngineFamily, disk: disk)
      for line in setup { _ = harness.run(line) }
      disk.fault = .failing(at: disk.operationCount + delay)
      guard !harness.run("produce t key=a 2").contains("ERROR"), disk.hasTriggered else { continue }
      if harness.run("SHOW QUERIES;").contains("ERROR") { retryCount += 1 }
      #expect(harness.run("SELECT c FROM n;").contains(" 2\n"), "operation \(delay)")
    }
    #expect(retryCount > 0)
  }
}
