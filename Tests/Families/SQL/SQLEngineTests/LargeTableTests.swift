import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Optimizations for large tables give the same results as the general code.
@Suite struct LargeTableTests {
  private static let tables = [
    "CREATE TABLE few (k int, j int, v int)", "CREATE TABLE middle (j int PRIMARY KEY, t text)",
    "CREATE TABLE many (id int, k int, j int, v numeric(9, 2), t text)",
    "INSERT INTO few SELECT i * 997 % 9000, i % 40, i FROM generate_series(1, 30) AS i",
    "INSERT INTO few VALUES (NULL, 1, 31), (-5, NULL, 32), (997, 2, 33)",
    "INSERT INTO middle SELECT i, 'a text too long for a word ' || i FROM generate_series(1, 30) i",
    "INSERT INTO many SELECT i, CASE WHEN i % 5003 > 0 THEN i * 7 % 9000 END, i % 37, i % 100,"
      + " 't' || i % 11 FROM generate_series(1, 45000) AS i",
    "DELETE FROM many WHERE id % 4099 = 0", "ANALYZE",
  ]

  /// Join queries, each with whether the join keys are pushed down into the scan of `many`.
  private static let joins: [(query: String, isSieved: Bool)] = [
    ("SELECT * FROM many JOIN few USING (k) WHERE many.v < 70", true),
    ("SELECT * FROM many JOIN few USING (k, j)", true),
    ("SELECT * FROM many LEFT JOIN middle USING (j) JOIN few USING (k)", true),
    ("SELECT * FROM few LEFT JOIN many ON many.k = few.k AND many.t > 't3'", true),
    ("SELECT * FROM few WHERE NOT EXISTS (SELECT FROM many m WHERE m.k = few.k AND v > 90)", true),
    ("SELECT * FROM few JOIN (SELECT k, sum(v) FROM many GROUP BY k) AS g USING (k)", true),
    ("SELECT count(*), count(few.v) FROM many LEFT JOIN few USING (k)", false),
    ("SELECT * FROM few JOIN (SELECT k FROM many ORDER BY id LIMIT 9000) m USING (k)", false),
    ("SELECT * FROM few JOIN (SELECT k, count(*) OVER () FROM many) m USING (k)", false),
    ("SELECT * FROM few JOIN (SELECT k + 1 AS k FROM many) m USING (k)", false),
    ("SELECT * FROM few JOIN (SELECT k FROM many WHERE random() < 2) m USING (k)", false),
    (
      "SELECT * FROM few JOIN (SELECT k, count(*) FROM many GROUP BY ROLLUP (k)) m USING (k)", false
    ),
  ]

  private func filled() throws -> Harness {
    let harness = try Harness()
    for statement in Self.tables { _ = harness.run(statement) }
    return harness
  }

  @Test func `a scan filtered by pushed-down join keys misses no row`() throws {
    let harness = try filled()
    for (query, isSieved) in Self.joins {
      let found = harness.rows(query).sorted()
      let work = harness.engine.sessions.compactMap(\.recorder.lastPlan).last?.work
      #expect(((work?.sieved ?? 0) > 0) == isSieved, "\(query)")
      _ = harness.run("probe: SET enable_hashjoin = off")
      #expect(!found.isEmpty && harness.rows(query).sorted() == found, "\(query)")
      _ = harness.run("probe: RESET enable_hashjoin")
    }
  }

  @Test func `an error in prefetched rows is raised only if those rows are needed`() throws {
    let harness = try filled()
    let query = "SELECT id FROM many WHERE 1000 / (id - 42000) < 5000 AND id % 1000 = 1"
    #expect(harness.rows("\(query) LIMIT 41").last == "40001")
    #expect(harness.run(query).hasPrefix("22012"))
  }

  @Test func `a subquery's removed rows are not counted in the parent node`() throws {
    let harness = try filled()
    let plan = harness.rows(
      "EXPLAIN ANALYZE SELECT * FROM middle WHERE j > (SELECT min(j) FROM many WHERE j > 9)")
    #expect(plan.first { $0.contains("Rows Removed") }?.hasSuffix(": 10") == true, "\(plan)")
  }

  /// Covers integer keys that become dense and then sparse, and long keys that an integer column
  /// identifies until an exception appears.
  @Test(arguments: Effort.seeds(6))
  func `keys keep their numbers when the key table changes representation`(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    let types: [TypeID] = seed % 2 == 0 ? [.int8] : [.text, .int8, .text]
    var (table, model) = (KeyTable(types: types), [String: Int]())
    var centre = Int64(random.below(1000))
    for batch in 0..<14 {
      centre += Int64(random.below(4000)) - 2000
      var numbers: [Int64?] = (0..<700).map { _ in centre + Int64(random.below(900)) }
      var texts = numbers.map { "a text that fits no word: \($0 ?? 0)" }
      if batch == 10 {
        numbers[5] = [nil, .max, .min, 1 << 40, numbers[4]][random.below(5)]
        texts[5] = "another"
      }
      let integers = ColumnVector(numbers.map { $0.map { .int($0) } ?? .null }, type: .int8)
      let words = ColumnVector(texts.map { .text($0) }, type: .text)
      let columns = types.map { $0 == .text ? words : integers }
      let keys = numbers.indices.map {
        "\(numbers[$0].map(String.init) ?? "null") \(types.count > 1 ? texts[$0] : "")"
      }
      let expected = keys.indices.map { numbers[$0] == nil ? -1 : model[keys[$0]] ?? -1 }
      #expect(table.find(columns, count: keys.count) == expected, "seed \(seed), batch \(batch)")
      for key in keys where model[key] == nil { model[key] = model.count }
      #expect(table.insert(columns, count: keys.count) == keys.map { model[$0] ?? -1 })
    }
    #expect(table.columns.allSatisfy { $0.count == model.count })
  }

  @Test func `gathering text by runs and row versions by page returns the right values`() {
    var random = SeededRandom(seed: 1)
    let texts = ColumnVector(
      (0..<300).map { .text(String(repeating: "x", count: $0 % 19) + "\($0)") }, type: .text)
    let few = (0..<300).filter { _ in random.below(40) > 0 }
    for rows in [few, few.reversed(), [-1] + few.dropFirst(), [few[1]] + few.dropFirst()] {
      let picked = texts.gathering(rows)
      #expect(
        rows.indices.map { picked.isNull(at: $0) ? [] : picked[$0].bytes }
          == rows.map { $0 < 0 ? [] : texts[$0].bytes })
    }
    let (heap, count) = (Heap(id: 1), 257 * HeapPage.rowCountMax)
    heap.insert(
      [ColumnVector(.ints((0..<Int64(count)).map { -$0 }))], count: count, by: 3, command: 0)
    let versions = (0..<900).map { _ in random.below(count) }
    let reader = HeapReader(heap, [TableScan.Output(id: 1, attribute: 0)], 1, oid: 1)
    #expect(reader.columns(at: [0], of: versions)[0].integers == versions.map { -Int64($0) })
  }

  @Test func `rows are encoded identically from columns and from values`() {
    let rows: [[SQLValue]] = (0..<40).map { (row: Int) in
      [
        .int(row % 2 == 0 ? Int64.min + Int64(row) : Int64(row)),
        .numeric(.small(Numeric.smallMagnitudeMax - Int64(row), scale: 18)),
        .text(String(repeating: "é", count: row * 9)), row % 3 == 0 ? .null : .int(row),
        .double(Double(row)),
      ]
    }
    let columns = (0..<5).map { column in ColumnVector(rows.map { $0[column] }, type: .text) }
    var (byColumns, byValues): ([UInt8], [UInt8]) = ([], [])
    ValueCodec.append(rows: 3..<37, of: columns, to: &byColumns)
    for value in rows[3..<37].joined() { ValueCodec.append(value, to: &byValues) }
    #expect(byColumns == byValues)
  }

  @Test func `a bulk insert of unordered keys detects duplicates`() throws {
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t (id int PRIMARY KEY)")
    let insert = "INSERT INTO t SELECT i * 37 % 1009"
    #expect(harness.run("\(insert) FROM generate_series(1, 1010) i").hasPrefix("23505"))
    #expect(harness.run("\(insert) FROM generate_series(1, 900) i") == "INSERT 0 900")
    #expect(harness.run("\(insert) FROM generate_series(900, 1000) i").hasPrefix("23505"))
    #expect(try harness.engine.checkInvariants() == nil)
  }

  @Test func `every system table can be found by name and by OID`() {
    let catalog = Catalog(system: BuiltinObjects.self)
    for table in SystemTables.all {
      #expect(catalog.find(.relation, table.name, in: table.schema)?.id == table.id)
      #expect(catalog.relation(table.id)?.columns.isEmpty == false, "\(table.name)")
    }
  }
}
