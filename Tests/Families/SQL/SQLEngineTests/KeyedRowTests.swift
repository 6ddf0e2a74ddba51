import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// A repeated statement finds its row through a key lookup fast path that bypasses its plan.
@Suite struct KeyedRowTests {
  private static let statements: [@Sendable (inout SeededRandom) -> String] = [
    { "UPDATE t SET x = x + \($0.below(9)).25 WHERE id = \($0.below(8))" },
    { "UPDATE t SET a = b, b = a WHERE id = \($0.below(8)) AND x < \($0.below(60))" },
    { "UPDATE t SET b = nextval('s'), a = nextval('s') WHERE id = \($0.below(8))" },
    { "UPDATE t SET id = \($0.below(8)) WHERE id = \($0.below(8))" },
    { "UPDATE t SET late = coalesce(late, 0) + 1 WHERE id = \($0.below(8))" },
    { "UPDATE t SET n = n || 'x' WHERE n = 'n\($0.below(8))' AND a = \($0.below(3))" },
    { "DELETE FROM t WHERE id = \($0.below(8)) AND x > \($0.below(20))" },
    { "INSERT INTO t (id, n, a, x) VALUES (\($0.below(8)), 'n\($0.below(8))', \($0.below(3)), 1)" },
    { "SELECT x, n, -x / 100 FROM t WHERE id = \($0.below(8))" },
    { "SELECT * FROM t WHERE id = \($0.below(8)) AND b IS NULL" },
    { _ in "BEGIN" }, { _ in "COMMIT" }, { _ in "COMMIT" }, { _ in "ROLLBACK" },
  ]

  private static let disruptions = [
    "ALTER TABLE t ADD COLUMN late int", "ALTER TABLE t DROP COLUMN late", "VACUUM t", "crash",
    "ALTER TABLE t DROP COLUMN spare",
  ]

  @Test func `the fast path gives the same results as the plan, even after a lock wait`() throws {
    let counts = try Effort.seeds(1, from: 1).map(compareRuns)
    #expect(counts.map(\.waits).reduce(0, +) > counts.count * Effort.size(short: 5, long: 20))
    #expect(counts.map(\.keyed).reduce(0, +) > counts.count * Effort.size(short: 0, long: 5))
  }

  /// - Returns: how many statements waited, and how many took the fast path.
  private func compareRuns(seed: UInt64) throws -> (waits: Int, keyed: Int) {
    var random = SeededRandom(seed: seed)
    let (keyed, planned) = (try Harness(seed: seed), try Harness(seed: seed))
    let names = ["main", "B", "C"]
    var (waitCount, unmeasuredCount) = (0, 0)
    func compare(_ line: String) {
      planned.engine.environment.budget.forcedPath = .general
      for name in names { _ = keyed.session(name) }
      let output = keyed.run(line)
      if output.contains("(blocked)") { waitCount += 1 }
      // Only plan execution has a meter, so a run without one took the fast path.
      if let last = (keyed.session() as? SQLSession)?.recorder.lastPlan, last.meter == nil,
        line.hasPrefix("UPDATE"), output == "UPDATE 1"
      {
        unmeasuredCount += 1
      }
      #expect(output == planned.run(line), "seed \(seed): \(line)")
    }
    compare("CREATE SEQUENCE s")
    compare(
      "CREATE TABLE t (spare text, id int PRIMARY KEY, n text, a int, b int, x numeric(8,2), "
        + "twice numeric GENERATED ALWAYS AS (2 * x) STORED, UNIQUE (n, a))")
    // A thousand steps are enough to run each statement in `disruptions` once.
    for step in 1...Effort.size(short: 1_000, long: 2_000) {
      let prefix = ["", "B: ", "C: "][random.below(3)]
      compare(prefix + Self.statements[random.below(Self.statements.count)](&random))
      guard step % 200 == 0 else { continue }
      for prefix in ["", "B: ", "C: "] { compare(prefix + "COMMIT") }
      compare(Self.disruptions[(step / 200 - 1) % Self.disruptions.count])
      compare("SELECT * FROM t ORDER BY id")
    }
    return (waitCount, unmeasuredCount)
  }
}
