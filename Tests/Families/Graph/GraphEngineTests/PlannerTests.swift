import EngineAPI
import Foundation
import TestKit
import Testing

@testable import GraphEngine

/// A query returns the same rows whichever plan is chosen.
@Suite struct PlannerTests {
  private static func pattern(_ random: inout SeededRandom) -> String {
    var names = ["a"]
    var text = node("a", &random)
    for _ in 0..<random.below(4) {
      // Some patterns reuse a variable, which forms a cycle.
      let isKnown = names.count > 2 && random.chance(1, in: 5)
      let name =
        isKnown ? Gen.oneOf(&random, names) : String(UnicodeScalar(UInt8(97 + names.count)))
      if !isKnown { names.append(name) }
      // A second clause may use a relationship again.
      if random.chance(1, in: 3) { text += " MATCH (\(names[0]))" }
      let link = Gen.oneOf(
        &random, ["-[:R]->", "<-[:S]-", "--", "-[:R|S]-", "-[:R*1..2]->", "-[:S {v: 1}]->"])
      text += link + (isKnown ? "(\(name))" : node(name, &random))
    }
    let conditions = names.filter { _ in random.chance(1, in: 3) }.map { name in
      Gen.oneOf(
        &random,
        [
          "\(name).v = \(random.below(4))", "\(name).v > 1", "\(name).v IN [0, 2]", "\(name):B",
          "(\(name))-[:R]->()", "(\(name).v = 1 OR \(name).v IN [3, null] OR a.i = \(name).v)",
          "(\(name).v = 2 OR \(name).v IN range(0, 1))", "\(name):A",
        ])
    }
    let filter = conditions.isEmpty ? "" : " WHERE " + conditions.joined(separator: " AND ")
    return "MATCH " + text + filter + " RETURN " + names.map { "id(\($0))" }.joined(separator: ", ")
      + ";"
  }

  /// Replaces the RETURN clause with an aggregation or DISTINCT, since those operators also process
  /// batches.
  private static func summary(_ pattern: String, _ random: inout SeededRandom) -> String {
    guard let end = pattern.range(of: " RETURN ") else { return pattern }
    return pattern[..<end.lowerBound]
      + Gen.oneOf(
        &random,
        [
          " RETURN count(*);", " RETURN a.v, count(*), sum(a.i), avg(a.v);",
          " RETURN a, count(DISTINCT a.v), max(a.i);", " RETURN DISTINCT a.v;",
          " RETURN a.v + 1, collect(a.i)[0] IS NULL;",
        ])
  }

  private static func node(_ name: String, _ random: inout SeededRandom) -> String {
    "(" + name + Gen.oneOf(&random, ["", ":A", ":B", ":A {v: \(random.below(4))}"]) + ")"
  }

  private static func parts() throws -> GraphSession {
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1)
    let session = GraphSession(name: "main", try GraphDatabase(environment))
    _ = try session.execute("CREATE INDEX FOR (p:Part) ON (p.code);")
    _ = try session.execute("UNWIND range(1, 50) AS n CREATE (:Part {code: n})<-[:HAS]-(:Box);")
    return session
  }

  @Test(arguments: [
    ("MATCH (b:Box) MATCH (b)-[:HAS]->(p:Part {code: 7})", 1),
    ("MATCH (b:Box)-->(p) MATCH (p:Part) WHERE p.code = 7", 1),
    ("MATCH (p:Part) MATCH (b:Box) MATCH (b)-->(p) WHERE 7 = p.code", 1),
    ("MATCH (b)-[:HAS]->(p) MATCH (p:Part {code: 7})<-[:HAS]-(same)", 1),
    ("MATCH (p:Part) WHERE p.code = 7 OR 9 = p.code OR p.code = 7.0", 2),
    ("MATCH (p:Part) WHERE p.code IN [1, 2] OR p.code IN range(2, 4) OR p.code IN null", 4),
    ("MATCH (b)-->(p) WHERE p:Part AND p.code < 3", 2),
    ("MATCH (b:Box)-->(p) WHERE 0 = id(p)", 1),
    ("MATCH (b:Box) MATCH (b)-->(p:Part {code: 7}) WHERE p.code % 2 = 1", 1),
  ])
  func `every spelling of a lookup starts at a seek`(match: String, count: Int) throws {
    let session = try Self.parts()
    #expect(try Rows.all(match + " RETURN count(*);", in: session) == ["\(count)"])
    let operations = session.last?.plan?.lines.map(\.operation) ?? []
    #expect(operations.first?.contains("Seek") == true, "\(operations)")
    #expect(!operations.contains { $0.contains("Scan") }, "\(operations)")
  }

  @Test(arguments: ["(p:Part)", "(:Box)-->(:Part)", "(:Box), (:Part {code: 1})"])
  func `a random condition is evaluated for each match`(pattern: String) throws {
    let query = "MATCH \(pattern) WHERE rand() < 0.5 WITH count(*) AS n RETURN 5 < n < 45;"
    #expect(try Rows.all(query, in: try Self.parts()) == ["true"])
  }

  @Test(arguments: [
    "MATCH (p) WHERE 10 / (p.code - 1) > 0", "MATCH (q:Part {code: 10 / (p.code - 1)})",
    "MATCH (q:Part) WHERE q.code = 10 / (p.code - 1)",
  ])
  func `a clause does not see the rows that an earlier one rejects`(clause: String) throws {
    let session = try Self.parts()
    _ = try session.execute("MATCH (:Part {code: 3})<--(b) SET b.open = true;")
    let query = "MATCH (p:Part)<--(b) WHERE p.code < 4 AND b.open = true \(clause) RETURN p.code;"
    #expect(try Rows.all(query, in: session) == ["3"])
  }

  @Test func `a clause cannot use a variable of the next`() throws {
    let session = try Self.parts()
    #expect(throws: EngineError.self) {
      try session.execute("MATCH (b:Box) WHERE p.code = 7 MATCH (b)-->(p) RETURN b;")
    }
  }

  @Test func `every plan returns the same rows, with and without indexes`() {
    forAll(seeds: 15) { random in
      let database = try GraphDatabase(
        Environment(
          time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: random.next())
      )
      let session = GraphSession(name: "main", database)
      for index in 0..<(4 + random.below(8)) {
        let labels = Gen.oneOf(&random, ["", ":A", ":B", ":A:B"])
        _ = try session.execute("CREATE (\(labels) {v: \(random.below(4)), i: \(index)});")
      }
      for _ in 0..<random.below(24) {
        let (from, to) = (random.below(12), random.below(12))
        _ = try session.execute(
          "MATCH (a {i: \(from)}), (b {i: \(to)}) CREATE (a)-[:\(Gen.oneOf(&random, ["R", "S"])) {v: \(random.below(2))}]->(b);"
        )
      }
      if random.chance(1, in: 2) { _ = try session.execute("CREATE INDEX FOR (a:A) ON (a.v);") }
      for _ in 0..<4 {
        var query = Self.pattern(&random)
        if random.chance(1, in: 3) { query = Self.summary(query, &random) }
        database.choices = PlannerChoices()
        let expected = try Rows.sorted(query, in: database)
        for seed in 0..<4 as Range<UInt64> {
          database.choices = PlannerChoices(
            usesIndexes: seed % 2 == 0, usesBatches: seed < 2, separatesClauses: seed == 3,
            seed: seed)
          let found = try Rows.sorted(query, in: database)
          if found != expected {
            return "\(query)\n\(expected.count) rows, and \(found.count) with plan \(seed)"
          }
        }
      }
      return nil
    }
  }
}
