import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import KeyValueEngine

@Suite struct ItemListTests {
  private static let statements = [
    "SET K N", "SET K N PX 150", "MSET K N K N", "GET K", "DEL K K", "INCR K", "APPEND K x",
    "PEXPIRE K 250", "PERSIST K", "RENAME K K", "MOVE K D", "COPY K K DB D REPLACE", "SELECT D",
    "RPUSH K N", "LMOVE K K LEFT RIGHT", "BLPOP K K 0.1", "SADD K N mN", "SUNIONSTORE K K K",
    "HSET K fN N", "HPEXPIRE K 150 FIELDS 1 fN", "ZADD K N mN", "ZPOPMIN K", "XADD K * f N",
    "PFADD K N", "PFCOUNT K", "SORT K ALPHA STORE K", "SWAPDB 0 1", "FLUSHDB", "\\advance 100",
    "\\advance 100", "MULTI", "EXEC", "EXEC", "DEBUG POPULATE 3 pN", "B: RPUSH K N",
    "EVAL \"redis.call('set', 'kN', N) redis.call('del', 'kN')\" 0",
    "CONFIG SET maxmemory 1500 maxmemory-policy allkeys-random", "CONFIG SET maxmemory 0",
  ]

  /// Replaces the placeholders for keys, numbers and databases in a random statement.
  private static func statement(_ random: inout SeededRandom) -> String {
    statements[random.below(statements.count)].split(separator: " ").map { word in
      if word == "K" { return ["k0", "k1", "k2", "\"k 3\""][random.below(4)] }
      if word == "D" { return "\(random.below(2))" }
      guard word == "N" || word.contains(where: \.isLowercase) || word == "N)" else {
        return String(word)
      }
      return word.map { $0 == "N" ? "\(random.below(3))" : String($0) }.joined()
    }.joined(separator: " ")
  }

  private static func engine(_ harness: FamilyHarness) throws -> KeyValueEngine {
    try #require(harness.host.engine as? KeyValueEngine)
  }

  private static func state(_ harness: FamilyHarness) throws -> [ItemID: String] {
    let keyspace = try engine(harness).keyspace
    var state: [ItemID: String] = [:]
    for index in 0..<2 {
      for entry in keyspace.databases[index].pointee.table.entries {
        var bytes: [UInt8] = []
        keyspace.codec.encode(entry, into: &bytes)
        var (content, times) = ("\(bytes)", [Int64]())
        if [.tableSet, .tableHash, .expiringHash].contains(entry.kind) {
          let members = TableValue(payload: entry.payload).table.pointee.entries
          let texts = members.map {
            "\($0.key.text) \(entry.isHash ? HashValue.value($0).text : "") \($0.expiry ?? 0)"
          }
          (content, times) = ("\(texts.sorted())", members.compactMap(\.expiry))
        }
        let (key, expiry) = (QuotedBytes.plain(entry.key.copied), entry.expiry ?? 0)
        state[ItemID("keyspace:\(index)", key)] = "\(content) \(expiry)"
        if let next = (times + [entry.expiry].compactMap { $0 }).min() {
          state[ItemID("expiry:\(index)", key)] = "\(next) \(expiry) \(times.count)"
        }
      }
    }
    return state
  }

  @Test func `the marked keys are those that a statement changed`() throws {
    try FamilyHarness.checkMarks(
      keyValueEngineFamily, setup: ["HSET k0 f0 0 f1 1 f2 2", "SADD k1 a b"], seeds: 6,
      statementCount: 120, statement: Self.statement, state: Self.state)
  }

  @Test func `a write marks only the large value that it modifies`() throws {
    let harness = try FamilyHarness(keyValueEngineFamily)
    _ = (harness.run("SETRANGE a 40000 x"), harness.run("SETRANGE b 40000 y"))
    let recorder = ItemRecorder()
    try Self.engine(harness).itemRecorder = recorder
    _ = harness.run("BITOP NOT b a")
    #expect(recorder.writeMarks == [ItemID("keyspace:0", "b"): .changed])
    #expect(recorder.mark(of: ItemID("keyspace:0", "a")) == .read)
  }

  @Test func `a script that is rolled back leaves no marks`() throws {
    let harness = try Harness()
    _ = (harness.run("SET a 1 EX 60"), harness.run("SET b 1"))
    let (recorder, changeCount) = (ItemRecorder(), harness.engine.keyspace.changeCount)
    harness.engine.itemRecorder = recorder
    harness.engine.transactionRecord = []
    for line in ["DEL a", "INCR b", "SET c 1 EX 5"] { _ = harness.run(line) }
    #expect(recorder.writeMarks.count == 5)
    try harness.engine.rollBackScript(since: changeCount)
    #expect(recorder.writeMarks.isEmpty)
  }

  @Test func `the lists hold every key, also during a rehash`() throws {
    let harness = try FamilyHarness(keyValueEngineFamily)
    let engine = try Self.engine(harness)
    var random = SeededRandom(seed: 1)
    _ = harness.run("DEBUG POPULATE 94")
    for number in 0..<40 { _ = harness.run("PEXPIRE key:\(number) \(1000 + random.below(30))") }
    for key in ["h0", "h1", "h2", "\"\\xff h\""] {
      _ = harness.run("HSET \(key) f 1 g 2")
      _ = harness.run("HPEXPIRE \(key) \(1000 + random.below(30)) FIELDS 1 f")
    }
    _ = harness.run("PEXPIRE h0 5000")
    let table = engine.keyspace.databases[0].pointee.table
    #expect(table.old != nil)
    let keys = try FamilyHarness.checkedRows(of: try #require(try harness.itemList("kv.keyspace")))
    #expect(keys.map(\.key) == table.entriesByHash.map { QuotedBytes.plain($0.key.copied) })
    var rows = KeyRows(engine, databaseIndex: 0)
    let sorted = try FamilyHarness.checkedRows(of: try #require(rows.expiryList()))
    let times = sorted.map { $0.content.cells[2] }
    #expect(times.count == 44 && times == times.sorted())
    (rows.sortedCountMax, rows.soonestCount) = (10, 5)
    let partial = try FamilyHarness.checkedRows(of: try #require(rows.expiryList()))
    #expect(Set(partial.map(\.key)) == Set(sorted.map(\.key)))
    #expect(partial.prefix(5).map { $0.content.cells[2] } == Array(times.prefix(5)))
  }

  @Test(arguments: [
    "'rpush', 'k', i .. string.rep('x', 100)", "'sadd', 'k', i", "'sadd', 'k', 'm ' .. i",
    "'hset', 'k', 'f' .. i, i", "'hset', 'k', 'f' .. i, string.rep('x', 300)",
    "'zadd', 'k', i % 7, 'm' .. i", "'xadd', 'k', '*', 'f', i",
    "'append', 'k', string.rep('x', 32)",
  ])
  func `an opened key lists all of its contents`(arguments: String) throws {
    for count in [3, 140] {
      let harness = try FamilyHarness(keyValueEngineFamily)
      _ = harness.run("EVAL \"for i = 1, \(count) do redis.call(\(arguments)) end\" 0")
      let list = try #require(try harness.itemList("kv.keyspace", path: ["k"]))
      #expect(try FamilyHarness.checkedRows(of: list).count == count)
    }
  }
}
