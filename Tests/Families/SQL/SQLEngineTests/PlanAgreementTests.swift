import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Generated queries over indexed, analyzed tables return the same rows in the same order under
/// every join and scan method. The reference plan uses no index, so it always sorts explicitly.
@Suite struct PlanAgreementTests {
  private static let reference = ["indexscan", "indexonlyscan", "bitmapscan", "mergejoin"]

  /// Sets of planner methods to disable together.
  private static let variants = [
    [], ["hashjoin", "mergejoin", "seqscan", "bitmapscan", "hashagg"],
    ["hashjoin", "nestloop", "seqscan", "bitmapscan", "sort"],
    ["mergejoin", "nestloop", "seqscan", "indexscan", "indexonlyscan", "hashagg"],
  ]

  private static let columns = #"id int NOT NULL, k int, d int, name text COLLATE "und-x-icu""#

  private static func definitions(_ random: inout SeededRandom) -> [String] {
    let step = [7, 11, 13, 17][random.below(4)]
    let name = "(ARRAY['a', 'B', 'é', 'Z'])[g % 4 + 1] || g % 400"
    let indexes = ["(k, d DESC)", "(d DESC NULLS LAST)", "(name)", "((k % 300), id)"]
    var statements: [String] = [
      "CREATE TABLE plain (\(columns), PRIMARY KEY (id))",
      "CREATE TABLE parts (\(columns), PRIMARY KEY (id)) PARTITION BY HASH (id)",
      "CREATE TABLE part0 PARTITION OF parts FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
      "CREATE TABLE part1 PARTITION OF parts FOR VALUES WITH (MODULUS 2, REMAINDER 1)",
      "CREATE TABLE one (oid int PRIMARY KEY, v int, name text)",
      "CREATE TABLE many (oid bigint, v int, name text)",
      "INSERT INTO plain SELECT g, nullif(g / 5, g % 97), nullif(g * \(step) % 700, g % 90),"
        + " nullif(\(name), 'a0') FROM generate_series(1, 2500) g",
      "INSERT INTO parts SELECT * FROM plain",
      "INSERT INTO one SELECT g, g % 500, \(name) FROM generate_series(3, 4000, 3) g",
      "INSERT INTO many SELECT nullif(g / 3 * 2, g % 50), g * \(step) % 600, \(name)"
        + " FROM generate_series(1, 2500) g",
      "CREATE INDEX ON many (oid)", "CREATE INDEX ON many (v DESC, oid)",
      #"CREATE INDEX ON many (name COLLATE "und-x-icu")"#, "CREATE INDEX ON one (v)",
      "CREATE INDEX ON plain (id DESC) WHERE k = ANY ('{3, 4, 5}')",
    ]
    for table in ["plain", "parts"] {
      statements += indexes.map { "CREATE INDEX ON \(table) \($0)" }
      statements += [
        "ANALYZE \(table)", "DELETE FROM \(table) WHERE id % 31 = \(step)",
        "UPDATE \(table) SET k = k + 2, d = d / 2 WHERE id % 19 = \(step)",
      ]
    }
    return statements + [
      "ANALYZE one, many", "UPDATE many SET oid = oid + 1 WHERE v % 23 = 0",
      "DELETE FROM one WHERE oid % 29 = 0",
    ]
  }

  @Test func `every plan returns the same rows in the same order`() {
    forAll(seeds: 1, from: 1) { random in
      let harness = try Harness()
      for statement in Self.definitions(&random) {
        let failure = harness.rows(statement)
        guard failure.isEmpty else { return "\(statement): \(failure)" }
      }
      for (number, names) in ([Self.reference] + Self.variants).enumerated() {
        for name in names { _ = harness.rows("SET enable_\(name) = off", in: "s\(number)") }
      }
      var generator = QueryGenerator(random: random)
      for _ in 0..<Effort.size(short: 20, long: 50) {
        let query = generator.query()
        let expected = query.normalized(harness.rows(query.text, in: "s0"))
        if expected.first?.contains(": ") == true { return "\(query.text): \(expected)" }
        for (number, names) in Self.variants.enumerated() {
          let found = query.normalized(harness.rows(query.text, in: "s\(number + 1)"))
          guard found != expected else { continue }
          return "without \(names): \(query.text)\n\(found.prefix(20))\n\(expected.prefix(20))"
        }
      }
      return nil
    }
  }

  @Test(arguments: [RowCheck.Property.sorted, .unique])
  func `a debug build detects rows that are wrongly assumed sorted or unique`(
    property: RowCheck.Property
  ) throws {
    let harness = try Harness()
    let session = try #require(harness.session() as? SQLSession)
    let planner = session.plainPlanner()
    let rows = Batch(columns: [ColumnVector(.ints([1, 2, 1]))], count: 3)
    let node = PlanNode("Result", [1], running: FixedRows(rows: rows))
    let key = BoundExpression.column(1, .int4)
    node.facts.order = [SortTerm(ascending: key)]
    if property == .sorted {
      #expect(planner.isSorted(node, by: node.facts.order))
    } else {
      planner.expectUnique([key], of: node)
    }
    let error = #expect(throws: EngineError.self) { try node.open(session.plainContext()).next() }
    #expect(error?.message.contains("not \(property)") == true)
  }
}

private struct GeneratedQuery {
  let text: String
  /// The first columns of the result are its sort keys.
  let keyCount: Int

  /// Sorts each run of rows with equal keys, because SQL leaves their order unspecified.
  func normalized(_ rows: [String]) -> [String] {
    var runs: [(key: [Substring], rows: [String])] = []
    for row in rows {
      let key = Array(row.split(separator: "|").prefix(keyCount))
      if runs.last?.key != key { runs.append((key, [])) }
      runs[runs.count - 1].rows.append(row)
    }
    return runs.flatMap { $0.rows.sorted() }
  }
}

/// Generates queries. Most request the order of the index that serves their filter, so that the
/// planner can omit a sort.
private struct QueryGenerator {
  var random: SeededRandom

  private mutating func pick<Item>(_ items: [Item]) -> Item { items[random.below(items.count)] }

  /// A condition on `o`, and the keys of the index that serves it.
  private mutating func access() -> (filter: String, order: [String]) {
    let n = random.below(450)
    return pick([
      ("o.id BETWEEN \(n) AND \(n + 40)", ["o.id"]), ("o.id > \(2460 + n % 30)", ["o.id"]),
      ("o.k BETWEEN \(n) AND \(n + 6)", ["o.k", "o.d DESC"]), ("o.k = \(n)", ["o.k", "o.d DESC"]),
      ("o.k = \(n)", ["o.d DESC"]), ("o.k IN (\(n + 9), \(n))", ["o.k", "o.d DESC"]),
      ("(o.k, o.d) > (\(492 + n % 6), 300)", ["o.k"]),
      ("o.d BETWEEN \(n) AND \(n + 9)", ["o.d DESC NULLS LAST"]),
      ("(o.d IS NULL AND o.id < 900 OR o.d = \(n))", ["o.d DESC NULLS LAST"]),
      ("o.name BETWEEN 'a9' AND 'B1\(n % 10)'", ["o.name"]),
      ("o.k % 300 = \(n % 300)", ["o.id"]), ("o.k % 300 < \(n % 5)", ["o.k % 300", "o.id"]),
      ("o.k \(pick(["= ANY", "> ANY", "<= ALL"])) ('{3, 4, 5}') AND o.id < 60", ["o.id DESC"]),
    ])
  }

  /// Returns the FROM and WHERE clauses, and a column to aggregate.
  private mutating func source(_ filter: String) -> (text: String, value: String) {
    let (table, other) = (pick(["plain", "plain", "plain", "parts"]), pick(["one", "many"]))
    let on = pick([
      "r.oid = o.id", "r.oid = o.id", "r.oid = o.id AND r.v % 3 > 0", "r.v = o.d", "r.v = o.k",
      "r.v = o.d AND r.oid > o.id", "r.name = o.name",
    ])
    let matches = "FROM \(other) r WHERE \(on)"
    switch random.below(8) {
    case 0: return ("\(table) o WHERE \(filter)", "o.id")
    case 1:
      let test = pick([
        "EXISTS (SELECT \(matches))", "NOT EXISTS (SELECT \(matches))",
        "o.d IN (SELECT v FROM \(other) WHERE oid < 20)", "1 > (SELECT count(*) \(matches))",
      ])
      return ("\(table) o WHERE \(filter) AND \(test)", "o.id")
    case 2:
      let inner = "(SELECT r.v \(matches) ORDER BY r.v LIMIT 2) r"
      return (
        "\(table) o \(pick(["", "LEFT"])) JOIN LATERAL \(inner) ON true WHERE \(filter)", "r.v"
      )
    case 3:
      let sides = [
        "(SELECT * FROM \(table) o WHERE \(filter)) o",
        "(SELECT * FROM \(other) WHERE oid < 300) r",
      ]
      return ("\(sides[0]) \(pick(["RIGHT", "FULL"])) JOIN \(sides[1]) ON \(on)", "r.v")
    default:
      let join = "\(table) o \(pick(["", "LEFT", "LEFT"])) JOIN \(other) r ON \(on)"
      let third = pick(["", "", " LEFT JOIN one s ON s.oid = o.d", " JOIN many s ON s.oid = o.k"])
      return ("\(join)\(third) WHERE \(filter)", "r.v")
    }
  }

  private static func reversed(_ term: String) -> String {
    let key = expression(of: term)
    return term.hasSuffix("LAST") ? key + " NULLS FIRST" : term == key ? key + " DESC" : key
  }

  private static func expression(of term: String) -> String {
    String(term.split(separator: " DESC")[0].split(separator: " NULLS")[0])
  }

  mutating func query() -> GeneratedQuery {
    var (filter, terms) = access()
    if random.below(6) == 0 { terms = access().order }
    if random.below(5) == 0 { terms = terms.map(Self.reversed) }
    var (from, value) = source(filter)
    if random.below(25) == 0 {
      // The outer side of this join spans several batches.
      let join = "plain o LEFT JOIN many r ON r.oid = o.id WHERE o.id > 1200"
      (from, value, terms) = (join, "r.v", ["o.id"])
    }
    let (keys, order) = (
      terms.map(Self.expression).joined(separator: ", "), terms.joined(separator: ", ")
    )
    let first = Self.expression(of: terms[0])
    let limit = "LIMIT \(1 + random.below(9)) OFFSET \(random.below(3))"
    let window =
      "sum(\(value)) OVER (ORDER BY \(order)), rank() OVER (PARTITION BY \(first) ORDER BY o.id)"
    return pick(
      [
        ("SELECT \(keys), \(value) FROM \(from) ORDER BY \(order)", terms.count),
        ("SELECT \(keys) FROM \(from) ORDER BY \(order) \(limit)", terms.count),
        (
          "SELECT \(keys) FROM \(pick(["plain", "parts"])) o ORDER BY \(order) \(limit)",
          terms.count
        ),
        ("SELECT \(first), count(*), sum(\(value)) FROM \(from) GROUP BY 1", 0),
        ("SELECT \(keys), count(*) FROM \(from) GROUP BY \(keys) ORDER BY \(order)", terms.count),
        ("SELECT DISTINCT ON (\(first)) \(keys) FROM \(from) ORDER BY \(order)", terms.count),
        ("SELECT \(keys), \(window) FROM \(from) ORDER BY \(order)", terms.count),
        ("SELECT min(\(first)), max(\(first)) FROM \(from)", 0),
      ].map { GeneratedQuery(text: $0.0, keyCount: $0.1) })
  }
}
