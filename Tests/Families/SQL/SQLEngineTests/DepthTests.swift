import EngineAPI
import Foundation
import TestKit
import Testing

@testable import SQLEngine

/// Statements of any nesting depth succeed or fail with an error, and never overflow the stack.
@Suite struct DepthTests {
  /// Generators that each build a statement nested to the given depth.
  private static let shapes: [@Sendable (Int) -> String] = [
    { "SELECT " + Array(repeating: "1", count: $0).joined(separator: " + ") },
    { "SELECT " + Array(repeating: "'a'", count: $0).joined(separator: " || ") },
    { "SELECT g" + String(repeating: " - g", count: $0) + " FROM generate_series(1, 3) g" },
    { Array(repeating: "SELECT 1", count: $0).joined(separator: " UNION ALL ") },
    { Array(repeating: "SELECT 1", count: $0).joined(separator: " UNION ") },
    { Array(repeating: "SELECT 1", count: $0).joined(separator: " EXCEPT ") },
    { "SELECT " + String(repeating: "(", count: $0) + "1" + String(repeating: ")", count: $0) },
    { "SELECT " + String(repeating: "abs(", count: $0) + "1" + String(repeating: ")", count: $0) },
    { "SELECT " + String(repeating: "NOT ", count: $0) + "true" },
    { "SELECT " + String(repeating: "- ", count: $0) + "1" },
    { "SELECT 1" + String(repeating: "::int8::int4", count: $0) },
    {
      "SELECT " + String(repeating: "(SELECT ", count: $0) + "1" + String(repeating: ")", count: $0)
    },
    {
      "SELECT count(*) FROM " + String(repeating: "(SELECT * FROM ", count: $0)
        + "generate_series(1, 3)" + (0..<$0).map { " x\($0)" }.joined(separator: ")") + ") x"
    },
    {
      String(repeating: "SELECT CASE WHEN false THEN 0 ELSE (", count: 1)
        + String(repeating: "CASE WHEN false THEN 0 ELSE ", count: $0) + "1"
        + String(repeating: " END", count: $0) + ") END"
    },
    {
      "SELECT 1 FROM generate_series(1, 2) g WHERE "
        + Array(repeating: "g = 1", count: $0).joined(separator: " OR ")
    },
    { "SELECT 1 WHERE 7 IN (" + (0..<$0).map(String.init).joined(separator: ", ") + ")" },
    {
      "SELECT count(*) FROM (VALUES " + (0..<$0).map { "(\($0))" }.joined(separator: ", ") + ") x"
    },
  ]

  @Test(arguments: shapes.indices)
  func `a statement of any depth succeeds or is rejected`(index: Int) throws {
    let harness = try Harness()
    var random = SeededRandom(seed: UInt64(index))
    let depths = [10, 100, 1000, 1000 + random.below(4000), 20_000]
    for depth in Effort.size(short: [100, 5000], long: depths) {
      let rows = harness.rows(Self.shapes[index](depth), in: "main")
      let isRefused = rows.first?.hasPrefix("54001: stack depth limit exceeded") == true
      #expect(isRefused || rows.allSatisfy { !$0.contains(": ") }, "\(depth): \(rows.prefix(2))")
      #expect(!isRefused || depth > 100, "\(depth) levels are refused")
      #expect(harness.rows("SELECT 1") == ["1"])
    }
  }

  /// Generators of DDL statements that store a nested expression or query.
  private static let definitions: [@Sendable (Int) -> String] = [
    { "CREATE VIEW v AS SELECT " + chain("'a'", " || ", $0) + " AS s" },
    { "CREATE VIEW v AS " + chain("SELECT 1 AS x", " UNION ALL ", $0) },
    { "CREATE VIEW v AS SELECT " + parenthesized("1", $0) + " AS x" },
    { "CREATE TABLE v (a int CHECK (\(chain("a = 1", " OR ", $0))))" },
    { "CREATE TABLE v (a int, b text DEFAULT \(chain("'a'", " || ", $0)))" },
    { "CREATE TABLE v (a int CHECK (a > \(parenthesized("1", $0))))" },
    { "CREATE TABLE v (a int); CREATE INDEX ON v ((\(chain("a", " + ", $0))))" },
    { "CREATE DOMAIN v AS int CHECK (value > \(chain("1", " + ", $0)))" },
    { "CREATE FUNCTION v() RETURNS int LANGUAGE sql RETURN \(chain("1", " + ", $0))" },
  ]

  private static func chain(_ part: String, _ operation: String, _ count: Int) -> String {
    Array(repeating: part, count: count).joined(separator: operation)
  }

  private static func parenthesized(_ inner: String, _ count: Int) -> String {
    String(repeating: "(- ", count: count) + inner + String(repeating: ")", count: count)
  }

  @Test(arguments: definitions.indices)
  func `any accepted definition can be read back`(index: Int) throws {
    for depth in Effort.size(short: [90, 400, 3000], long: [10, 90, 400, 1000, 3000, 20_000]) {
      let harness = try Harness()
      for statement in Self.definitions[index](depth).components(separatedBy: "; ") {
        let rows = harness.rows(statement, in: "main")
        let isRefused = rows.first?.hasPrefix("54001: stack depth limit exceeded") == true
        #expect(isRefused || rows.allSatisfy { !$0.contains(": ") }, "\(depth): \(rows)")
        #expect(!isRefused || depth > 90, "\(depth) levels are refused")
      }
      try harness.reopen()
      #expect(harness.rows("SELECT 1") == ["1"])
    }
  }
}
