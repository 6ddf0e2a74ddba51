import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import SQLEngine

@Suite struct ItemListTests {
  private static let setup = [
    "CREATE TABLE t (id int PRIMARY KEY, v int)", "CREATE INDEX ON t (v)",
    "CREATE TABLE u (id int, v int)", "INSERT INTO t SELECT n, n FROM generate_series(1, 20) n",
  ]

  private static func statement(_ random: inout SeededRandom) -> String {
    let (id, table) = (random.below(30), random.chance(2, in: 3) ? "t" : "u")
    let statements = [
      "INSERT INTO \(table) VALUES (\(id), 0)", "INSERT INTO u SELECT * FROM t WHERE id < \(id)",
      "INSERT INTO t SELECT n, 1 FROM generate_series(\(id), \(id + 5)) n",
      "INSERT INTO t VALUES (\(id), 1) ON CONFLICT (id) DO UPDATE SET v = t.v + 1",
      "UPDATE \(table) SET v = v + 1 WHERE id = \(id)", "UPDATE \(table) SET v = 2 WHERE v < 5",
      "UPDATE t SET v = 10 / (id - \(id))", "DELETE FROM \(table) WHERE id = \(id)",
      "DELETE FROM \(table) WHERE id > \(id)", "SELECT * FROM t JOIN u USING (id) ORDER BY 1, 2, 3",
      "VACUUM \(table)", "\\compact", "VACUUM FULL \(table)", "TRUNCATE u", "DROP TABLE u",
      "CREATE TABLE u (id int, v int)", "ALTER TABLE t ALTER v TYPE bigint", "BEGIN", "COMMIT",
      "ROLLBACK", "B: UPDATE t SET v = 0 WHERE id = \(id)",
    ]
    return statements[random.below(statements.count)]
  }

  private static func state(_ harness: FamilyHarness) throws -> [ItemID: String] {
    var items: [ItemID: String] = [:]
    for heap in try #require(harness.host.engine as? SQLEngine).database.heaps.values {
      for index in 0..<heap.versionCount where !heap.version(index).isRemoved {
        items[heap.itemID(index)] = "\(heap.version(index).xmax) \(heap.row(index))"
      }
    }
    return items
  }

  @Test(arguments: try GoldenScript.all(in: "Scripts/Items"))
  func `lists and the wait-for graph match the golden scripts`(script: GoldenScript) throws {
    let harness = try FamilyHarness(sqlEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test func `the marked versions are exactly those that a statement wrote`() throws {
    try FamilyHarness.checkMarks(
      sqlEngineFamily, setup: Self.setup, statementCount: 80, statement: Self.statement,
      state: Self.state)
  }

  @Test func `lists cover several pages and leave the last search path alone`() throws {
    for seed in Effort.seeds(1, from: 1) {
      let harness = try FamilyHarness(sqlEngineFamily)
      var random = SeededRandom(seed: seed)
      let load = [
        "COMMIT", "CREATE TABLE IF NOT EXISTS u (id int, v int)",
        "INSERT INTO t SELECT n, n FROM generate_series(100, 300) n",
        "INSERT INTO u SELECT n, n FROM generate_series(1, 3200) n",
        "DELETE FROM u WHERE id BETWEEN 40 AND 3150", "VACUUM",
        "UPDATE t SET v = 0 WHERE id % 50 = 0",
      ]
      for line in Self.setup + (0..<20).map({ _ in Self.statement(&random) }) + load {
        _ = harness.run(line)
      }
      let path = harness.run("\\view sql.btree t_pkey")
      func rows(_ topic: String, _ name: String, _ path: [String] = []) throws -> [ItemList.Row] {
        try FamilyHarness.checkedRows(of: #require(try harness.itemList(topic, [name], path: path)))
      }
      let versions = try rows("sql.mvcc", "t").map(\.key)
      #expect(try versions.count + rows("sql.mvcc", "u").count == Self.state(harness).count)
      #expect(try rows("sql.pages", "u").count > 3)
      let leaves = try rows("sql.btree", "t_pkey").dropFirst()
      let entries: [String] = try leaves.flatMap { try rows("sql.btree", "t_pkey", [$0.key]) }
        .map(\.key)
      // The versions of a HOT chain share one entry.
      #expect(entries == versions.filter(entries.contains))
      #expect(harness.run("\\view sql.btree t_pkey") == path)
      _ = harness.run("VACUUM t")
      let remaining: [String] = try rows("sql.btree", "t_pkey").dropFirst()
        .flatMap { try rows("sql.btree", "t_pkey", [$0.key]) }.map(\.key)
      #expect(try remaining == rows("sql.mvcc", "t").map(\.key))
    }
  }

  @Test func `each kind of scan marks the versions that it returned`() throws {
    let harness = try FamilyHarness(sqlEngineFamily)
    _ = harness.run("CREATE TABLE t (id int, v int)")
    _ = harness.run("INSERT INTO t SELECT n, n FROM generate_series(1, 68000) n")
    _ = harness.run("DELETE FROM t WHERE id IN (1, 67000)")
    _ = harness.run("CREATE TABLE s (id int PRIMARY KEY, v int)")
    _ = harness.run("INSERT INTO s SELECT n, n FROM generate_series(1, 2000) n")
    let engine = try #require(harness.host.engine as? SQLEngine)
    for (query, keys) in [
      ("SELECT v FROM t WHERE id = 5", ["v5"]), ("SELECT v FROM t WHERE id = 67005", ["v67005"]),
      ("SELECT v FROM s WHERE id = 7", ["v7"]),
      ("SELECT id FROM s WHERE id BETWEEN 7 AND 8", ["v7", "v8"]),
      ("SELECT v FROM s WHERE id BETWEEN 7 AND 9 AND v <> 8", ["v7", "v9"]),
      ("SELECT v FROM s WHERE id = 3 OR id > 1999", ["v3", "v2000"]),
      ("SELECT v FROM (VALUES (4), (6)) k (id) JOIN s USING (id)", ["v4", "v6"]),
    ] {
      let recorder = ItemRecorder()
      engine.itemRecorder = recorder
      _ = harness.run(query)
      let list = try #require(try harness.itemList("sql.mvcc"))
      #expect(recorder.keys(in: list.collection, marked: [.read]) == keys, "\(query)")
    }
  }
}
