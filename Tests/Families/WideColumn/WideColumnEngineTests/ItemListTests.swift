import EngineAPI
import EngineHost
import Storage
import TestKit
import Testing

@testable import WideColumnEngine

@Suite struct ItemListTests {
  private static let setup = [
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
    "CREATE TABLE k.t (p int, c int, v int, w text, s int static, l list<int>, "
      + "PRIMARY KEY (p, c));",
    "CREATE INDEX ON k.t (v);",
    "CREATE TABLE k.u (p int PRIMARY KEY, w text) "
      + "WITH compaction = {'class': 'LeveledCompactionStrategy'};",
  ]

  private static func write(_ random: inout SeededRandom) -> String {
    let (p, c, v) = (random.below(3), random.below(8), random.below(100))
    let insert = "INSERT INTO k.t (p, c, v, w) VALUES (\(p), \(c), \(v), 'text \(v)')"
    let statements = [
      "\(insert);", "\(insert) USING TTL 5;", "\(insert) IF NOT EXISTS;",
      "BEGIN BATCH \(insert); DELETE FROM k.t WHERE p = \(p) AND c < \(c); APPLY BATCH;",
      "UPDATE k.t SET l = [\(v)], s = \(v) WHERE p = \(p) AND c = \(c);",
      "DELETE FROM k.t WHERE p = \(p) AND c = \(c);", "DELETE FROM k.t WHERE p = \(p);",
      "DELETE FROM k.t WHERE p = \(p) AND c > \(c);",
      "DELETE v FROM k.t WHERE p = \(p) AND c = \(c);",
    ]
    return statements[random.below(statements.count)]
  }

  /// Reads the trees through the accessors of the printed views, not through the lists.
  private static func state(of harness: FamilyHarness) throws -> [ItemID: String] {
    var state: [ItemID: String] = [:]
    for tree in try #require(harness.host.engine as? WideColumnEngine).store.sortedTrees {
      let items = TableItems(table: tree.table)
      for entry in tree.tree.newestEntries(countMax: .max) {
        if case .value(let cell) = entry.content { state[items.id(of: entry)] = "\(cell.count)" }
      }
      for entry in tree.tree.memtableFragments(from: [], to: [0xFF]) {
        if case .rangeDelete(let range) = entry.content {
          state[items.id(of: entry)] = "\(range.end)"
        }
      }
      for (level, numbers) in tree.tree.tableNumbers.enumerated() {
        for number in numbers { state[items.id(ofTable: number)] = "\(level)" }
      }
    }
    return state
  }

  @Test func `marks equal the difference between the states`() throws {
    let others = [
      "\\flush", "\\compact", "nodetool flush k t", "nodetool compact", "TRUNCATE k.t;",
      "\\advance 3000", "SELECT * FROM k.t;", "INSERT INTO k.t (p) VALUES ('x');",
      "INSERT INTO k.u (p, w) VALUES (1, 'x');",
    ]
    try FamilyHarness.checkMarks(
      wideColumnEngineFamily, setup: Self.setup,
      statement: { $0.below(3) == 0 ? others[$0.below(others.count)] : Self.write(&$0) },
      state: Self.state)
  }

  @Test func `a write that starts a flush removes the entries of the full memtable`() throws {
    let large = String(repeating: "x", count: CellStore.memtableSizeBytesMax / 2)
    try FamilyHarness.checkMarks(
      wideColumnEngineFamily, setup: Self.setup, seeds: 1, statementCount: 4,
      statement: { "INSERT INTO k.u (p, w) VALUES (\($0.below(9)), '\(large)');" },
      state: Self.state)
  }

  @Test func `lists contain every entry, and reading them changes no statistic`() throws {
    let harness = try FamilyHarness(wideColumnEngineFamily)
    var random = SeededRandom(seed: 1)
    for line in Self.setup { _ = harness.run(line) }
    for round in 0..<3 {
      if round > 0 { _ = harness.run("\\flush") }
      for _ in 0..<25 { _ = harness.run(Self.write(&random)) }
      for c in 0..<50 {
        _ = harness.run("INSERT INTO k.t (p, c, w) VALUES (\(3 + c % 5), \(c), '\(UInt64.max)');")
      }
    }
    _ = harness.run("SELECT * FROM k.t WHERE p = 4;")
    let engine = try #require(harness.host.engine as? WideColumnEngine)
    let tree = try #require(engine.inspector.lastUsedTree).tree
    let before = tree.viewModel(subject: "")
    func keys(_ topic: String, _ path: String...) throws -> [String] {
      let list = try #require(try harness.itemList(topic, path: path))
      return try FamilyHarness.checkedRows(of: list).map(\.key)
    }
    let stored = try Self.state(of: harness).keys.filter { $0.collection == "memtable:k.t" }
    #expect(try keys("cql.memtable").sorted() == stored.map(\.key).sorted())
    #expect(try keys("cql.lsm").count == 2)
    for table in tree.tableSummaries {
      let parts = try keys("cql.lsm", "\(table.number)")
      var cellCount = 0
      for part in parts {
        let count = try keys("cql.lsm", "\(table.number)", part).count
        if Int(part) != nil { cellCount += count }
      }
      #expect(parts.starts(with: ["filter", "ranges", "0", "1"]))
      #expect(cellCount == table.properties.entryCount)
    }
    #expect(tree.viewModel(subject: "") == before)
  }

  @Test(arguments: try GoldenScript.all(in: "Scripts/Items"))
  func `lists and drawings match the golden script`(script: GoldenScript) throws {
    let harness = try FamilyHarness(wideColumnEngineFamily)
    try script.check(beforeBlock: { try harness.reset() }, harness.run)
  }
}
