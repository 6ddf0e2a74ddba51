import EngineAPI
import Testing

@testable import KeyValueEngine

@Suite struct KeyspaceDumpTests {
  private func dump(_ harness: Harness) throws -> [String] {
    guard case .rows(let rows)? = try harness.session().listing("dump", pattern: nil, isLong: false)
    else { return [] }
    var lines: [String] = []
    while let batch = try rows.nextBatch() {
      for row in 0..<batch.rowCount {
        lines.append(String(decoding: batch.cell(row: row, column: 0) ?? [], as: UTF8.self))
      }
    }
    return lines
  }

  @Test func `loading a dump recreates the keyspace`() throws {
    let harness = try Harness()
    for line in [
      "SET text \"two words\"", "SET bytes \"\\x00\\xff\\n\"", "SET number 12", "APPEND empty \"\"",
      "RPUSH list a b \"\" c", "SADD numbers 3 1 2", "SADD names x", "HSET hash f v",
      "ZADD scores 1.5 a inf b", "XADD stream 1-1 f v", "XGROUP CREATE stream g 0",
      "HSETEX timed PX 9000 FIELDS 1 f v", "SET short v PX 100000", "SET gone v PX 1", "SELECT 3",
      "SET elsewhere 1",
    ] { _ = harness.run(line) }
    _ = harness.run("advance 5")
    let lines = try dump(harness)
    #expect(lines.contains("SET text \"two words\"") && lines.contains("SELECT 3"), "\(lines)")
    #expect(!lines.contains { $0.contains("gone") })
    let copy = try Harness()
    for line in lines { _ = copy.run(line) }
    #expect(try dump(copy) == lines)
  }

  /// A message stays pending for its consumer until it is acknowledged, even if it is deleted.
  @Test(arguments: [
    ["XREADGROUP GROUP g ann STREAMS s >"],
    ["XREADGROUP GROUP g ann STREAMS s >", "advance 70", "XREADGROUP GROUP g ann STREAMS s >"],
    ["XGROUP CREATECONSUMER s g ann"],
  ])
  func `RESTORE keeps the idle times of consumers`(lines: [String]) throws {
    let harness = try Harness()
    for line in ["XADD s 1-1 f v", "XGROUP CREATE s g 0"] + lines + ["advance 500"] {
      _ = harness.run(line)
    }
    let stream = try #require(harness.engine.keyspace.databases[0].pointee.table.entries.first)
    let payload = QuotedBytes.text(of: ValueDump.payload(of: stream))
    #expect(harness.run("RESTORE t 0 \(payload)") == "OK")
    #expect(harness.run("XINFO CONSUMERS t g") == harness.run("XINFO CONSUMERS s g"))
  }

  @Test func `RESTORE estimates the entries read by a group from before Redis 7`() throws {
    let harness = try Harness()
    _ = harness.run("XADD s 1-1 f v")
    let stream = try #require(harness.engine.keyspace.databases[0].pointee.table.entries.first)
    // Type 15 lacks the first ID, the highest deleted ID and the entries added.
    var payload: [UInt8] = [15]
    payload += ValueDump.payload(of: stream).dropFirst().dropLast(DumpWriter.footerSizeBytes + 6)
    // One group, `g`, at 1-1, without pending entries or consumers.
    payload += [1, 1, UInt8(ascii: "g"), 1, 1, 0, 0]
    DumpWriter.appendFooter(&payload, version: 9)
    #expect(harness.run("RESTORE t 0 \(QuotedBytes.text(of: payload))") == "OK")
    _ = harness.run("XGROUP CREATE s g 1-1 ENTRIESREAD 1")
    #expect(harness.run("XINFO GROUPS t") == harness.run("XINFO GROUPS s"))
  }

  @Test func `a deleted message stays in its consumer's pending list`() throws {
    let harness = try Harness()
    for line in [
      "XADD s 1-1 f v", "XADD s 2-1 f v", "XADD s 3-1 f v", "XGROUP CREATE s g 0",
      "XREADGROUP GROUP g c COUNT 2 STREAMS s >", "XDEL s 1-1",
    ] { _ = harness.run(line) }
    let questions = ["XPENDING s g - + 9", "XRANGE s - +", "XINFO GROUPS s", "XINFO STREAM s"]
    let expected = questions.map(harness.run)
    #expect(expected[0].contains("1-1"))
    guard case .reply(.bulk(let payload)) = try harness.session().execute("DUMP s") else {
      Issue.record("DUMP returned no payload")
      return
    }
    let lines = try dump(harness)
    _ = harness.run("RESTORE s 0 \(QuotedBytes.text(of: payload)) REPLACE")
    #expect(questions.map(harness.run) == expected)
    _ = harness.run("FLUSHALL")
    for line in lines { _ = harness.run(line) }
    #expect(questions.map(harness.run) == expected)
  }
}
