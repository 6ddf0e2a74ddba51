import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

/// DELETE, SET and REMOVE change exactly the nodes that a naive evaluation of their filter selects.
@Suite struct DestructiveQueryTests {
  private struct Node {
    var values: [String: Int] = [:]
    var isMarked = false
    /// The target nodes of this node's relationships. They all have higher numbers.
    var targets: [Int] = []
  }

  /// A condition on `n` in Cypher, and the same in Swift; nil is unknown.
  private struct Condition {
    var text: String
    var holds: (Int, [Node]) -> Bool?
  }

  private static func comparison(_ random: inout SeededRandom) -> Condition {
    let (key, number) = (Gen.oneOf(&random, ["v", "w"]), random.below(4))
    let tests: [(String, (Int, Int) -> Bool)] = [
      ("=", { $0 == $1 }), ("=", { $0 == $1 }), ("<>", { $0 != $1 }), ("<", { $0 < $1 }),
      (">=", { $0 >= $1 }),
    ]
    let (sign, test) = Gen.oneOf(&random, tests)
    switch random.below(6) {
    case 0:
      return Condition(text: "n.v \(sign) n.w") { n, nodes in
        nodes[n].values["v"].flatMap { v in nodes[n].values["w"].map { test(v, $0) } }
      }
    case 1:
      return Condition(text: "n.\(key) IN [\(number), 3]") { n, nodes in
        nodes[n].values[key].map { $0 == number || $0 == 3 }
      }
    case 2: return Condition(text: "n.\(key) IS NULL") { n, nodes in nodes[n].values[key] == nil }
    case 3:
      return Condition(text: "id(n) = n.\(key)") { n, nodes in nodes[n].values[key].map { $0 == n }
      }
    default:
      return Condition(text: "n.\(key) \(sign) \(number)") { n, nodes in
        nodes[n].values[key].map { test($0, number) }
      }
    }
  }

  private static func pattern(_ random: inout SeededRandom) -> Condition {
    let number = random.below(4)
    // A relationship's weight is its end node's number modulo 4.
    func reaches(_ n: Int, _ nodes: [Node], through isOpen: (Int) -> Bool) -> [Int] {
      nodes[n].targets.filter(isOpen).flatMap { [$0] + reaches($0, nodes, through: isOpen) }
    }
    switch random.below(5) {
    case 0: return Condition(text: "n:M") { n, nodes in nodes[n].isMarked }
    case 1:
      return Condition(text: "EXISTS { WITH \(number) AS k MATCH (n)-->(m) WHERE m.v = k }") {
        n, nodes in
        nodes[n].targets.contains { nodes[$0].values["v"] == number }
      }
    case 2:
      return Condition(
        text: "COUNT { UNWIND [1, 2] AS k WITH count(k) AS c MATCH (n)-->() } = \(number)"
      ) { n, nodes in nodes[n].targets.count == number }
    case 3:
      return Condition(
        text: "EXISTS { MATCH (n) (()-[r]->())+ (:M) WHERE all(s IN r WHERE s.k <> \(number)) }"
      ) { n, nodes in
        reaches(n, nodes) { $0 % 4 != number }.contains { nodes[$0].isMarked }
      }
    default:
      return Condition(text: "EXISTS { MATCH (n)-[r WHERE r.k >= m.v]->+(m) }") { n, nodes in
        nodes.indices.contains { m in
          guard let least = nodes[m].values["v"] else { return false }
          return reaches(n, nodes) { $0 % 4 >= least }.contains(m)
        }
      }
    }
  }

  private static func condition(_ random: inout SeededRandom, depth: Int = 0) -> Condition {
    let kind = random.below(depth < 2 ? 7 : 4)
    if kind < 4 {
      return kind < 2 ? comparison(&random) : kind == 2 ? pattern(&random) : comparison(&random)
    }
    let (a, b) = (condition(&random, depth: depth + 1), condition(&random, depth: depth + 1))
    if kind == 4 { return Condition(text: "NOT (\(a.text))") { a.holds($0, $1).map { !$0 } } }
    let isOr = kind == 5
    return Condition(text: "(\(a.text) \(isOr ? "OR" : "AND") \(b.text))") { n, nodes in
      let truths = [a.holds(n, nodes), b.holds(n, nodes)]
      return truths.contains(isOr) ? isOr : truths.contains(nil) ? nil : !isOr
    }
  }

  /// Generates one of several statement forms that apply `action` to each `n` matching `filter`.
  private static func statement(_ filter: String, _ action: String, _ random: inout SeededRandom)
    -> String
  {
    let match = "MATCH (n:A) WHERE \(filter)"
    return Gen.oneOf(
      &random,
      [
        "\(match) \(action)",
        "MATCH (n:A WHERE \(filter)) \(action)",
        "MATCH (p:A), (n:A) WITH DISTINCT p AS n, n AS p WHERE id(p) = 0 AND \(filter) \(action)",
        "\(match) CALL (n) { WITH 1 AS one MATCH (n) \(action) }",
        "\(match) CALL (*) { UNWIND [2, 1] AS k WITH DISTINCT k ORDER BY k LIMIT 1 MATCH (n) \(action) }",
        "\(match) CALL (n) { MATCH (n)-->(x) WITH count(x) AS c MATCH (n) \(action) }",
        "\(match) CALL (n) { WITH 1 AS a CALL (n) { WITH 2 AS b MATCH (n) \(action) } }",
        "\(match) CALL { WITH n \(action) }",
        "\(match) WITH n ORDER BY n.i CALL (n) { WITH 1 AS one MATCH (n) \(action) } IN TRANSACTIONS OF 2 ROWS",
        "\(match) WITH collect(n) AS found FOREACH (n IN found | \(action))",
        "MATCH (o:A) OPTIONAL MATCH (n:A) WHERE n = o AND \(filter) WITH n MATCH (n) \(action)",
      ]) + ";"
  }

  private static func load(_ random: inout SeededRandom, into session: GraphSession) throws
    -> [Node]
  {
    var nodes = [Node](repeating: Node(), count: 4 + random.below(6))
    var patterns: [String] = []
    for n in nodes.indices {
      for key in ["v", "w"] where random.chance(4, in: 5) { nodes[n].values[key] = random.below(4) }
      nodes[n].isMarked = random.chance(1, in: 2)
      nodes[n].targets = nodes.indices.filter { $0 > n && random.chance(1, in: 3) }
      let values = nodes[n].values.sorted { $0.key < $1.key }.map { ", \($0.key): \($0.value)" }
      patterns.append("(n\(n):A\(nodes[n].isMarked ? ":M" : "") {i: \(n)\(values.joined())})")
    }
    for n in nodes.indices {
      patterns += nodes[n].targets.map { "(n\(n))-[:R {k: \($0 % 4)}]->(n\($0))" }
    }
    _ = try session.execute("CREATE \(patterns.joined(separator: ", "));")
    for key in ["v", "w"] where random.chance(1, in: 2) {
      _ = try session.execute("CREATE INDEX FOR (n:A) ON (n.\(key));")
    }
    return nodes
  }

  @Test func `a statement changes exactly the nodes that its filter selects`() {
    forAll(seeds: 100) { random in
      let database = try GraphDatabase(
        Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
      let session = GraphSession(name: "main", database)
      var nodes = try Self.load(&random, into: session)
      let condition = Self.condition(&random)
      let selected = nodes.indices.filter { condition.holds($0, nodes) == true }
      var deleted: [Int] = []
      let actions: [(String, (Int) -> Void)] = [
        ("DETACH DELETE n", { deleted.append($0) }),
        ("SET n.v = 9", { nodes[$0].values["v"] = 9 }),
        ("SET n = {i: n.i}", { nodes[$0].values = [:] }),
        ("REMOVE n.w", { nodes[$0].values["w"] = nil }),
        ("REMOVE n:M", { nodes[$0].isMarked = false }),
        ("FOREACH (r IN [(n)-[out]->() | out] | DELETE r)", { nodes[$0].targets = [] }),
      ]
      let (action, apply) = Gen.oneOf(&random, actions)
      for n in selected { apply(n) }
      let statement = Self.statement(condition.text, action, &random)
      do { _ = try session.execute(statement) } catch { return "\(statement)\n\(error)" }
      let expected = nodes.indices.filter { !deleted.contains($0) }.map { n in
        let values = ["v", "w"].map { nodes[n].values[$0].map(String.init) ?? "null" }
        let degree = nodes[n].targets.count { !deleted.contains($0) }
        return "\(n) \(values[0]) \(values[1]) \(nodes[n].isMarked) \(degree)"
      }
      let found = try Rows.all(
        "MATCH (n) RETURN n.i, n.v, n.w, n:M, COUNT { (n)-->() } ORDER BY n.i;", in: session)
      return found == expected ? nil : "\(statement)\n\(found)\nexpected \(expected)"
    }
  }
}
