import EngineAPI
import Testing

@testable import SQLEngine

/// The checks of `Strictness` accept what PostgreSQL 15 accepts.
struct StrictAcceptanceTests {
  private let harness: Harness

  init() throws {
    harness = try Harness()
    _ = harness.run(
      "CREATE TABLE e (n int, f float8, d date, ts timestamp, tz timestamptz, u uuid)")
  }

  @Test(arguments: [
    "NOT (a.n <> b.n)", "a.n = b.n AND a.f > 0 OR a.n = b.n AND b.d IS NULL", "false AND a.n < b.n",
    "true OR a.n < b.n", "(a.n = b.n) = true", "a.n = b.n OR false", "a.d = b.tz",
    "a.n = b.n + (SELECT 1)", "a.n = b.n OR 1 = 0 AND a.f < b.f", "true",
  ])
  func `a FULL JOIN may simplify to an equality or a constant`(condition: String) {
    #expect(harness.run("SELECT 1 FROM e a FULL JOIN e b ON \(condition)").contains("(0 rows)"))
  }

  @Test(arguments: ["a.n = b.n OR a.f = b.f", "a.n IS NOT DISTINCT FROM b.n", "a.n = 1"])
  func `any other FULL JOIN fails`(condition: String) {
    #expect(harness.run("SELECT 1 FROM e a FULL JOIN e b ON \(condition)").hasPrefix("0A000"))
  }

  @Test(arguments: ["d < ts", "(tz, tz) OVERLAPS (tz, tz)", "age(tz, tz)", "uuid_send(u)"])
  func `an index may have any immutable expression`(expression: String) {
    #expect(harness.run("CREATE INDEX ON e ((\(expression)))").hasPrefix("CREATE INDEX"))
  }
}
