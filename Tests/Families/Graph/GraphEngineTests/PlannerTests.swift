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
      let link = Gen.oneOf(
        &random, ["-[:R]->", "<-[:S]-", "--", "-[:R|S]-", "-[:R*1..2]->", "-[:S {v: 1}]->"])
      text += link + (isKnown ? "(\(name))" : node(name, &random))
    }
    let conditions = names.filter { _ in random.chance(1, in: 3) }.map { name in
      Gen.oneOf(
        &random,
        [
          "\(name).v = \(random.below(4))", "\(name).v > 1", "\(name).v IN [0, 2]", "\(name):B",
          "(\(name))-[:R]->()",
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
            usesIndexes: seed % 2 == 0, usesBatches: seed < 2, seed: seed)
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
