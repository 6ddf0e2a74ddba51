import EngineAPI
import Testing

@testable import KeyValueEngine

/// Commands that interact with the log or a snapshot in unusual ways.
@Suite struct CommandLogTests {
  private static let damagedHyperLogLog =
    #"HYLL\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x80\x7f\x00"#

  @Test(arguments: [
    ["XADD s LIMIT 10 MAXLEN ~ 5 * f v", "XADD s LIMIT 9 NOMKSTREAM MINID ~ 1 LIMIT 8 * f v"],
    ["XADD s 1 f v", "XTRIM s LIMIT 10 MAXLEN ~ 0"],
    ["MULTI", "INCR a", "BGSAVE", "INCR a", "EXEC"],
    ["MULTI", "RPUSH a 1", "BGREWRITEAOF", "EXEC"],
    ["MULTI", "INCR a", "DEBUG RELOAD", "INCR a", "EXEC"],
    [
      "CONFIG SET maxmemory-policy allkeys-random", "MULTI", "INCR a", "CONFIG SET maxmemory 1",
      "CONFIG SET maxmemory 0", "INCR a", "EXEC",
    ],
    [
      "XADD s 1-1 f v", "XADD s 2-1 f v", "XGROUP CREATE s g 1-1 ENTRIESREAD \(Int64.max)",
      "XREADGROUP GROUP g ann STREAMS s >", "SAVE",
    ],
    [
      "XGROUP CREATE s g 0 MKSTREAM", "XCLAIM s g ann 0 1-1", "advance 50",
      "XAUTOCLAIM s g ann 0 0",
    ],
    [
      "SET h \"\(damagedHyperLogLog)\"",
      "PFADD h " + (0..<1000).map { String($0) }.joined(separator: " "),
    ],
  ])
  func `recovery rebuilds the same keyspace`(lines: [String]) throws {
    let harness = try Harness()
    for line in ["CONFIG SET appendfsync always"] + lines { _ = harness.run(line) }
    let before = harness.contents
    _ = harness.run("crash")
    #expect(!before.isEmpty && harness.contents == before)
  }

  @Test func `BGSAVE in a transaction writes its snapshot afterward`() throws {
    let harness = try Harness()
    for line in ["MULTI", "BGSAVE", "INCR a"] { _ = harness.run(line) }
    #expect(harness.run("EXEC") == "1) Background saving scheduled\n2) (integer) 1")
    _ = harness.run("crash")
    #expect(harness.engine.recoveryReport.snapshotKeyCount == 1)
  }

  @Test func `CONFIG SET logs its evictions but not itself`() throws {
    let harness = try Harness()
    for line in [
      "CONFIG SET appendfsync always", "SET a 1",
      "CONFIG SET maxmemory-policy allkeys-random maxmemory 1", "crash",
    ] { _ = harness.run(line) }
    #expect(harness.engine.recoveryReport.newestRecords.map(\.text) == ["SET a 1", "DEL a"])
  }
}
