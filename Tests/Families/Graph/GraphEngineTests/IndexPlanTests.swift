import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

/// On a graph of many nodes, a query returns the same rows in the same order with and
/// without indexes.
@Suite struct IndexPlanTests {
  /// Boundary values between types. An index that contains a list or a point has no usable order.
  private static let rare = [
    "null", "null", "true", "false", "''", "0.0 / 0.0", "-0.0", "1.0 / 0.0", "9007199254740993",
    "9007199254740992.0", "9223372036854775807", "9223372036854775808.0", "date('2024-02-29')",
    "datetime('2024-01-01T01:00+01:00')", "datetime('2024-01-01T00:00Z')", "time('12:00Z')",
    "duration('P1M')", "duration('P30D')", "duration('PT720H')",
  ]
  private static let unordered = ["[]", "[1, 2]", "[1.0, 2.0]", "['a']", "point({x: 1, y: 2})"]

  /// `v` holds scalars of all types, `w` also lists, and `k` only a few integers.
  private static func value(of key: String, _ random: inout SeededRandom) -> String {
    let number = random.below(300) - 150
    if key == "k" { return random.chance(1, in: 20) ? "null" : "\(number % 5)" }
    if random.chance(1, in: 6) { return Gen.oneOf(&random, key == "w" ? rare + unordered : rare) }
    return Gen.oneOf(&random, ["\(number)", "\(number)", "\(Double(number) / 2)", "'s\(number)'"])
  }

  private static func condition(on key: String, _ random: inout SeededRandom) -> String {
    let (x, y, name) = (value(of: key, &random), value(of: key, &random), "n." + key)
    return Gen.oneOf(
      &random,
      [
        "\(name) = \(x)", "\(name) IN [\(x), \(y)]", "\(name) > \(x)", "\(x) >= \(name)",
        "\(x) <= \(name) < \(y)", "\(name) >= \(x) AND \(name) > \(y)", "\(name) <> \(x)",
        "\(name) STARTS WITH 's\(random.below(15))'", "\(name) IS NOT NULL", "\(name) IS NULL",
        "(\(name) < \(x) OR \(name) = \(y))", "NOT \(name) < \(x)",
      ])
  }

  /// Each query either has a total order, or returns only its sort keys.
  private static func query(_ random: inout SeededRandom) -> String {
    let key = Gen.oneOf(&random, ["v", "v", "w", "k"])
    let keys = [key, Gen.oneOf(&random, ["v", "w", "k"])].filter { _ in random.chance(1, in: 2) }
    let conditions = keys.map { condition(on: $0, &random) }.joined(separator: " AND ")
    let pattern = Gen.oneOf(
      &random, ["(n:A)", "(n:A)", "(n:A:B)", "(n:A)-[:R]->(:B)", "(:Hub)-[:R]->(n:A)"])
    let order = "n.\(key)" + Gen.oneOf(&random, ["", " DESC"])
    let slice = Gen.oneOf(&random, ["LIMIT 1", "LIMIT 20", "SKIP 150 LIMIT 30", "LIMIT 400"])
    let ending = Gen.oneOf(
      &random,
      [
        "RETURN n.i, n.\(key) ORDER BY \(order), n.i DESC \(slice)",
        "RETURN n.i ORDER BY \(order), n.k, n.i \(slice)",
        "WITH n ORDER BY \(order), n.i \(slice) WHERE n.k > 0 RETURN n.i",
        "RETURN n.k ORDER BY n.k DESC \(slice)", "RETURN count(*), sum(n.i)",
        "WITH min(n.\(key)) AS low, max(n.\(key)) AS high "
          + "RETURN low < 0, low < 's', high > 0, high > 's', high = high, low = high",
        "RETURN min(n.k), max(n.k)",
      ])
    return "MATCH \(pattern) \(keys.isEmpty ? "" : "WHERE " + conditions) \(ending);"
  }

  private static func create(_ ids: Range<Int>, _ random: inout SeededRandom) -> String {
    let rows = ids.map { id in
      "[\(id), \(["v", "w", "k"].map { value(of: $0, &random) }.joined(separator: ", "))]"
    }
    return "MATCH (h:Hub) UNWIND [\(rows.joined(separator: ", "))] AS r "
      + "CREATE (n:A {i: r[0], v: r[1], w: r[2], k: r[3]}) "
      + "FOREACH (x IN CASE r[0] % 3 WHEN 0 THEN [1] ELSE [] END | "
      + "SET n:B CREATE (h)-[:R]->(n)-[:R]->(:B));"
  }

  private static func writes(round: Int, _ random: inout SeededRandom) -> [String] {
    var some: String { "MATCH (n:A) WHERE n.i % 23 = \(random.below(23))" }
    return [
      "\(some) SET n.v = \(value(of: "v", &random)), n.k = n.k + 1;", "\(some) REMOVE n.v, n.w;",
      "\(some) DETACH DELETE n;", "\(some) REMOVE n:A;",
      "MATCH (n:B) WHERE n.i % 2 = \(round % 2) SET n:A;",
      "MATCH (n:A) WHERE 0 <= n.v < 20 SET n.v = n.v + 10;",
      ":begin", "\(some) SET n.v = 7, n.w = 7;", "\(some) DETACH DELETE n;", ":rollback",
      create(3000 + round * 100..<3100 + round * 100, &random),
    ]
  }

  private static func relationshipQuery(_ random: inout SeededRandom) -> String {
    let key = Gen.oneOf(&random, ["v", "w", "k"])
    let pattern = Gen.oneOf(
      &random,
      [
        "(a)-[n:R]->(b)", "(a)<-[n:R]-(b)", "(a)-[n:R]-(b)", "(a)-[n:R]-(a), (b {i: 0})",
        "(a:B)-[n:R]->(b)", "(a)-[n:R {k: 1}]-()-[:R {k: 1}]-(b)", "(a)-[n:R|S]->(b)",
        "p = (a)-[n:R]->(b)", "(a {i: 1}), ()-[n:R {k: a.i}]->(b)",
      ])
    let clause = Gen.oneOf(&random, ["MATCH", "MATCH", "OPTIONAL MATCH"])
    return "\(clause) \(pattern) WHERE \(condition(on: key, &random)) RETURN n.i, a.i, b.i;"
  }

  /// A second database runs the writes without indexes, so seeks in writes are compared too.
  @Test func `relationship index plans agree with expansions`() {
    forAll(seeds: 1) { random in
      let databases = try [true, false].map { usesIndexes in
        let database = try GraphDatabase(
          Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1)
        )
        database.choices = PlannerChoices(usesIndexes: usesIndexes)
        return database
      }
      let sessions = databases.map { GraphSession(name: "main", $0) }
      let rows = (0..<Effort.size(short: 300, long: 1500)).map { id in
        let values = ["v", "w", "k"].map { Self.value(of: $0, &random) }.joined(separator: ", ")
        return "[\(id), \(values), \(random.below(30)), \(random.below(30))]"
      }
      var writes =
        ["v", "w", "k"].map { "CREATE INDEX FOR ()-[n:R]-() ON (n.\($0));" } + [
          "UNWIND range(0, 29) AS i CREATE (:A {i: i});", "MATCH (a:A) WHERE a.i % 3 = 0 SET a:B;",
          "UNWIND [\(rows.joined(separator: ", "))] AS r MATCH (a:A {i: r[4]}), (b:A {i: r[5]}) "
            + "CREATE (a)-[:R {i: r[0], v: r[1], w: r[2], k: r[3]}]->(b), (a)-[:S {k: 1}]->(b);",
        ]
      var seekCount = 0
      for round in 0..<3 {
        for write in writes {
          for session in sessions { _ = try session.execute(write) }
        }
        for _ in 0..<Effort.size(short: 30, long: 60) {
          let query = Self.relationshipQuery(&random)
          let found = try databases.map { try Rows.sorted(query, in: $0) }
          guard found[0] == found[1] else {
            return "\(query)\nA scan returns \(found[1].count) rows, an index \(found[0].count)"
          }
          let lines = databases[0].lastQuery?.plan.lines ?? []
          seekCount += lines.count { $0.operation.contains("RelationshipIndexSeek") }
        }
        writes = [
          "MATCH ()-[n:R]->() WHERE 0 <= n.v < 40 SET n.v = n.v + 10;",
          "MATCH ()-[n:R {k: \(round)}]->() SET n.k = n.k + 1, n.w = null;",
          "MATCH ()-[n:R]-() WHERE n.v < \(round * 10 - 120) DELETE n;",
          "MATCH (a)-[n:R {k: -1}]->(b) CREATE (b)-[:R {i: -n.i, k: -1}]->(a);",
          "MERGE ()-[:R {k: 9}]->();", "MATCH (a {i: \(round + 5)}) DETACH DELETE a;",
          ":begin", "MATCH ()-[n:R {k: -2}]->() SET n.v = 7;",
          "MATCH ()-[n:R {k: 3}]->() DELETE n;",
          ":rollback",
        ]
      }
      return seekCount > 10 ? nil : "only \(seekCount) plans used a relationship index"
    }
  }

  @Test func `index plans agree with a label scan`() {
    forAll(seeds: 1) { random in
      let database = try GraphDatabase(
        Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
      let session = GraphSession(name: "main", database)
      _ = try session.execute("CREATE (:Hub);")
      for key in ["v", "w", "k"] {
        _ = try session.execute("CREATE INDEX FOR (n:A) ON (n.\(key));")
      }
      _ = try session.execute(Self.create(0..<Effort.size(short: 600, long: 2500), &random))
      for round in 0..<3 {
        for _ in 0..<Effort.size(short: 40, long: 60) {
          let query = Self.query(&random)
          database.choices = PlannerChoices(usesIndexes: false)
          let expected = try Rows.all(query, in: GraphSession(name: "scan", database))
          database.choices = PlannerChoices()
          let found = try Rows.all(query, in: GraphSession(name: "index", database))
          guard found == expected else {
            return "\(query)\nA scan returns \(expected.prefix(5)), an index \(found.prefix(5))"
          }
        }
        for write in Self.writes(round: round, &random) { _ = try session.execute(write) }
      }
      let isOrdered = database.store.indexes.allSatisfy { $0.ordered != nil }
      return isOrdered ? nil : "no plan used an index's order"
    }
  }
}
