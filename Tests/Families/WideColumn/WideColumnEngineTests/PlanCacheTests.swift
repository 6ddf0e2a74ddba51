import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// An engine with a plan cache gives the same results as one that clears it before each statement.
@Suite struct PlanCacheTests {
  private static let tables = [
    "CREATE TABLE t (k int, c int, d text, s int STATIC, v int, u uuid, l list<int>,"
      + " m map<text, int>, PRIMARY KEY (k, c, d))",
    "CREATE TABLE n (k int PRIMARY KEY, n counter)",
    "CREATE KEYSPACE other WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
    "CREATE TABLE other.t (k int, c int, d text, v bigint, PRIMARY KEY ((k, c), d))",
  ]

  /// Statement templates. `#` is replaced by a number and `@` by a string, occasionally an invalid
  /// one.
  private static let shapes = [
    "INSERT INTO t (v, k, c, d) VALUES (#, #, #, @)", "INSERT INTO t (k, s) VALUES (#, #)",
    "INSERT INTO t (k, c, d, u, l, m) VALUES (#, #, @, uuid(), [#, #], {@: #}) USING TTL #",
    "INSERT INTO t (k, c, d, v) VALUES (#, # + #, @, #) IF NOT EXISTS",
    "UPDATE t USING TIMESTAMP # AND TTL # SET v = #, s = # WHERE d = @ AND k = # AND c = #",
    "UPDATE t SET l = [#] + l, m = m - {@} WHERE k = # AND c = # AND d = @",
    "UPDATE t SET m[@] = # WHERE k = # AND c = # AND d = @",
    "UPDATE t SET v = # WHERE k = # AND c = # AND d = @ IF v = #",
    "UPDATE n SET n = n + # WHERE k = #", "UPDATE n SET n = n -# WHERE k = #",
    "UPDATE n SET n -= # WHERE k = #", "DELETE FROM t WHERE k = # AND c > # AND c <= #",
    "DELETE v, m[@] FROM t WHERE k = # AND c = # AND d = @", "SELECT * FROM n WHERE k = #",
    "SELECT * FROM t WHERE k = # AND c = # AND d >= @ LIMIT #", "SELECT * FROM t",
    "SELECT c, ttl(v), currentTimestamp() FROM t WHERE k = # AND c < # ORDER BY c DESC",
    "SELECT k, c, v + # FROM t WHERE k = #", "SELECT * FROM t WHERE k IN (#, #) AND c = #",
    "SELECT k, c, d FROM t WHERE v = #", "SELECT * FROM t WHERE v > # AND k < # ALLOW FILTERING",
    "SELECT * FROM t WHERE k = # AND (c, d) > (#, @) AND c < #",
    "SELECT * FROM t PER PARTITION LIMIT #", "why",
  ]

  private static let changes = [
    "CREATE INDEX by_v ON t (v)", "DROP INDEX by_v", "ALTER TABLE t ADD a int",
    "ALTER TABLE t DROP a", "ALTER TABLE t WITH default_time_to_live = 3", "TRUNCATE t",
    "USE other", "USE ks", "USE ks", "advance 1500", "flush",
  ]

  private static func statement(_ random: inout SeededRandom) -> String {
    guard random.below(25) > 0 else { return changes[random.below(changes.count)] }
    return shapes[random.below(shapes.count)].map { letter in
      let odd = ["99999999999", "null", "-1", "'x'", "1.5"]
      if "#@".contains(letter), random.below(40) == 0 { return odd[random.below(odd.count)] }
      if letter == "#" { return "\(random.below(4))" }
      return letter == "@" ? ["'a'", "'b'", "''", "'it''s'"][random.below(4)] : String(letter)
    }.joined()
  }

  @Test(arguments: Effort.seeds(1))
  func `results do not depend on whether a plan was cached`(seed: UInt64) throws {
    let (keeping, forgetting) = (try Harness(), try Harness())
    for harness in [keeping, forgetting] {
      try harness.reset()
      for table in Self.tables { try harness.execute(table) }
    }
    var random = SeededRandom(seed: seed)
    for step in 0..<900 {
      let statement = Self.statement(&random)
      forgetting.engine.planner.clearCache()
      try #require(
        keeping.run(statement) == forgetting.run(statement), "seed \(seed), \(step): \(statement)")
    }
    #expect(
      keeping.engine.planner.cache.hitCount > 50 && forgetting.engine.planner.cache.hitCount == 0)
  }

  @Test func `a cached plan uses each execution's own bind values`() throws {
    let harness = try Harness()
    try harness.reset()
    try harness.execute("CREATE TABLE p (k int PRIMARY KEY, v text)")
    try harness.execute("UPDATE p USING TTL ? SET v = ? WHERE k = ?", .positional([0, "a", 1]))
    try harness.execute("UPDATE p USING TTL ? SET v = ? WHERE k = ?", .positional([9, "b", 2]))
    #expect(harness.engine.planner.cache.hitCount == 1)
    let rows = harness.run("SELECT k, v, ttl(v) FROM p").filter { $0 != " " }
    #expect(rows.contains("1|a|") && rows.contains("2|b|9"), "\(rows)")
  }
}
