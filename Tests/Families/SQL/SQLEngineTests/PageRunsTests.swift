import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Scanning pages in runs gives the same rows as scanning them one by one, regardless of when the
/// runs execute.
@Suite struct PageRunsTests {
  /// Runs work as soon as it is offered, whereas a budget without a second core defers it.
  private final class EagerCore: SecondCore {
    var offerCount = 0
    /// If false, the work waits until its result is needed, as it does without a second core.
    var isEager = true

    func offer<Result: Sendable>(_ work: @escaping @Sendable () -> Result) -> () -> Result {
      guard isEager else { return work }
      offerCount += 1
      let result = work()
      return { result }
    }
  }

  private static let tables = [
    "CREATE TABLE few (k int)", "INSERT INTO few VALUES (7), (700), (NULL), (8999)",
    "CREATE TABLE many (id int, k int, j int, v numeric(9, 2), t varchar(9), c char(4), x float8)",
    "INSERT INTO many SELECT i, CASE WHEN i % 503 > 0 THEN i * 7 % 9000 END, i % 37, i % 100,"
      + " CASE WHEN i % 13 > 0 THEN 't' || i % 11 END, 'c' || i % 3,"
      + " CASE WHEN i = 75000 THEN 'NaN'::float8 ELSE i % 9 END FROM generate_series(1, 84000) i",
    "DELETE FROM many WHERE id % 4099 = 0 OR id BETWEEN 70000 AND 72500", "ANALYZE",
    "ALTER TABLE many ADD late int", "UPDATE many SET late = 1 WHERE id % 20000 = 0",
  ]

  /// Filter conditions, each with whether it is evaluated in runs, at least until a page has no
  /// specialized loop.
  private static let conditions: [(text: String, hasRuns: Bool)] = [
    ("k < 40 AND v >= 10.5", true), ("k < j OR t = 't3' AND c <> 'c1'", true),
    ("t NOT LIKE '%1%' AND t > 't7'", true), ("k IN (7, 14, NULL) OR t IN ('t1', 'none')", true),
    ("j NOT IN (1, 2) AND c NOT IN ('c0') AND k IS NULL", true), ("k NOT IN (1, NULL)", true),
    ("x > 7", true), ("late = 1", true), ("late IS NOT NULL", true),
    ("k IN (SELECT k FROM few)", true), ("k % 10 = 1", false), ("id < 0 AND k = 1 / 0 + j", false),
  ]

  private func filled(_ core: EagerCore, by statements: [String] = tables) throws -> Harness {
    let budget = StatementBudget(interrupt: InterruptFlag(), secondCore: core)
    let harness = try Harness(budget: budget)
    for statement in statements { _ = harness.run(statement) }
    return harness
  }

  @Test func `a second core changes neither the rows nor the work counts`() throws {
    let core = EagerCore()
    let harness = try filled(core)
    var work: WorkCounts? { harness.engine.sessions.compactMap(\.recorder.lastPlan).last?.work }
    for (condition, hasRuns) in Effort.sample(Self.conditions, oneIn: 3) {
      let query = "SELECT count(*), sum(id), sum(v), min(t) FROM many WHERE "
      (core.offerCount, core.isEager) = (0, true)
      let found = harness.run(query + condition)
      #expect((core.offerCount > 0) == hasRuns, "\(condition)")
      let eagerWork = work
      core.isEager = false
      #expect(harness.run(query + condition) == found, "\(condition)")
      #expect(work == eagerWork, "\(condition)")
      // IS TRUE forces value-by-value evaluation.
      #expect(harness.run(query + "(\(condition)) IS TRUE") == found, "\(condition)")
    }
  }

  @Test func `prefetched runs use the statement's snapshot`() throws {
    let narrow = [
      "CREATE TABLE many AS SELECT i AS id, i % 37 AS j FROM generate_series(1, 84000) i",
      "DELETE FROM many WHERE id % 4099 = 0 OR id BETWEEN 70000 AND 72500",
    ]
    let core = EagerCore()
    let harness = try filled(core, by: Effort.size(short: narrow, long: Self.tables))
    let query = "SELECT id FROM many WHERE j < 30"
    let expectedCount = harness.rows("SELECT count(*) FROM (\(query)) AS rows", in: "main")
    core.offerCount = 0
    // A cursor never reads ahead, but a result that its client reads in parts does.
    guard case .rows(let rows) = try harness.session("probe").execute(query) else {
      throw EngineError("test", .usage, "a query without rows")
    }
    var count = 0
    while core.offerCount == 0, let batch = try rows.nextBatch() { count += batch.rowCount }
    #expect(core.offerCount > 0 && count > 0)
    _ = harness.run("UPDATE many SET j = 5 WHERE j > 30 AND id > 80000")
    _ = harness.run("DELETE FROM many WHERE j = 5 AND id > 78000")
    _ = harness.run("VACUUM many")
    while let batch = try rows.nextBatch() { count += batch.rowCount }
    #expect(["\(count)"] == expectedCount)
  }
}
