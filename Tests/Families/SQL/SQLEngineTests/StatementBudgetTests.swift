import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Long-running statements poll for interrupts frequently, and stop when interrupted.
@Suite struct StatementBudgetTests {
  /// A long-running statement over a table of 12,000 rows, with the minimum number of polls
  /// expected.
  struct LongStatement: CustomTestStringConvertible, Sendable {
    var statement: String
    var pollCountMin: Int

    init(_ pollCountMin: Int, _ statement: String) {
      self.statement = statement
      self.pollCountMin = pollCountMin
    }

    var testDescription: String { String(statement.prefix(60)) }
  }

  static let queries = [
    LongStatement(10, "SELECT count(*) FROM t WHERE a % 7 = 3"),
    LongStatement(10, "SELECT count(*) FROM generate_series(1, 20000)"),
    LongStatement(10, "SELECT generate_series(1, 20000), repeat('x', 3)"),
    LongStatement(10, "SELECT count(*) FROM t x JOIN t y ON x.a = y.a"),
    LongStatement(10, "SELECT count(*) FROM t x JOIN t y ON x.id = y.id + 1"),
    LongStatement(
      10, "SELECT count(*) FROM (SELECT * FROM t LIMIT 1500) x, (SELECT * FROM t LIMIT 900) y"),
    LongStatement(10, "SELECT count(*) FROM t x LEFT JOIN t y ON x.a < y.a - 995"),
    LongStatement(
      10, "SELECT count(*) FROM t x, LATERAL (SELECT * FROM t y WHERE y.id = x.id + 1) z"),
    LongStatement(10, "SELECT id FROM t ORDER BY v, a"),
    LongStatement(10, "SELECT a, count(*), string_agg(v, ',') FROM t GROUP BY a"),
    LongStatement(10, "SELECT count(DISTINCT v), array_agg(a ORDER BY v) FROM t"),
    LongStatement(10, "SELECT DISTINCT v FROM t"),
    LongStatement(10, "SELECT v FROM t UNION SELECT v || 'x' FROM t"),
    LongStatement(10, "SELECT v FROM t EXCEPT SELECT v || 'x' FROM t"),
    LongStatement(10, "SELECT sum(a) OVER (ORDER BY id ROWS 30 PRECEDING) FROM t"),
    LongStatement(10, "SELECT max(v) OVER (PARTITION BY a ORDER BY id) FROM t"),
    LongStatement(
      10, "WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r) SELECT count(*) FROM r"),
    LongStatement(
      10,
      "WITH RECURSIVE r(n) AS (SELECT 1 UNION SELECT n % 9999 + 1 FROM r) SELECT count(*) FROM r"),
    LongStatement(2, "SELECT repeat('ab', 20000) ~ '(a|b)*(b|a)*c'"),
    LongStatement(2, "SELECT regexp_replace(repeat('ab', 20000), 'a(b)', '\\1', 'g')"),
    LongStatement(2, "SELECT jsonb_path_query_array(jsonb_agg(a), '$[*] ? (@ > 5)') FROM t"),
    LongStatement(10, "SELECT factorial(3000)"),
    LongStatement(
      10, "SELECT (SELECT count(*) FROM t y WHERE y.a = x.a) FROM (SELECT * FROM t LIMIT 50) x"),
    LongStatement(
      10,
      "SELECT 1 FROM " + (0..<14).map { "t t\($0)" }.joined(separator: ", ") + " WHERE "
        + (1..<14).map { "t\($0 - 1).id = t\($0).a" }.joined(separator: " AND ") + " LIMIT 1"),
  ]

  static let changes = [
    LongStatement(10, "UPDATE t SET a = a + 1"),
    LongStatement(10, "DELETE FROM t WHERE a > 3"),
    LongStatement(10, "INSERT INTO t SELECT id + 100000, a, v FROM t"),
    LongStatement(10, "CREATE TABLE u AS SELECT * FROM t"),
    LongStatement(10, "CREATE INDEX ON t (v)"),
    LongStatement(10, "ALTER TABLE t ALTER a TYPE numeric"),
    LongStatement(10, "ALTER TABLE t ADD CHECK (a >= 0)"),
    LongStatement(10, "DO $$ BEGIN FOR i IN 1..3000 LOOP PERFORM i; END LOOP; END $$"),
    LongStatement(
      10, "DO $$ DECLARE i int := 0; BEGIN WHILE true LOOP i := i + 1; END LOOP; END $$"),
    LongStatement(
      10,
      "DO $$ BEGIN LOOP BEGIN PERFORM 1 / 0; EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP; END $$"
    ),
    LongStatement(
      10,
      "COPY t FROM STDIN;\n" + (0..<12_000).map { "\($0 + 100_000)\t1\tx\n" }.joined() + "\\.\n"),
  ]

  private static func harness() throws -> (Harness, PollCounter) {
    let counter = PollCounter()
    let harness = try Harness(
      budget: StatementBudget(
        interrupt: counter.interrupt, memory: counter, timer: counter, intervalBytes: 0))
    _ = harness.run("CREATE TABLE t (id int PRIMARY KEY, a int, v text)")
    _ = harness.run("INSERT INTO t SELECT g, g % 1000, 'v' || g FROM generate_series(1, 12000) g")
    return (harness, counter)
  }

  @Test func `an interrupted statement stops at that poll and has no effect`() throws {
    let (harness, counter) = try Self.harness()
    let state = "SELECT count(*), sum(a), max(v), (SELECT count(*) FROM pg_class) FROM t"
    let before = harness.rows(state)
    for long in Self.queries + Self.changes {
      for limit in [1, long.pollCountMin / 2, long.pollCountMin] {
        counter.stop(at: max(1, limit))
        let output = harness.rows(long.statement, in: "main")
        #expect(
          output == ["57014: canceling statement due to user request"],
          "\(long.testDescription): after \(limit) polls it answered \(output.prefix(3))")
        counter.resume()
        #expect(harness.rows(state) == before, "\(long.testDescription)")
      }
    }
  }

  @Test(arguments: [
    "SELECT count(*) FROM t x JOIN t y ON x.a = y.a", "SELECT id FROM t ORDER BY v, a",
    "SELECT count(DISTINCT v) FROM t", "SELECT string_agg(v, ',') FROM t",
    "CREATE TABLE u AS SELECT * FROM t", "SELECT repeat('x', 100000000)",
    "DO $$ DECLARE s text := 'x'; BEGIN LOOP s := s || s; END LOOP; END $$",
    "DO $$ DECLARE a int[]; BEGIN LOOP a := a || 1; END LOOP; END $$",
  ])
  func `a statement that runs out of memory fails, and the next one succeeds`(statement: String)
    throws
  {
    let (harness, counter) = try Self.harness()
    counter.freeBytes = 4 << 20
    counter.shrinkPerPollBytes = 1 << 19
    let output = harness.rows(statement, in: "main")
    #expect(output.first?.hasPrefix("53200: out of memory") == true, "\(output.prefix(2))")
    counter.freeBytes = .max
    counter.shrinkPerPollBytes = 0
    #expect(harness.rows("SELECT count(*) FROM t") == ["12000"])
  }

  @Test func `statement_timeout is named in the error and applies per statement`() throws {
    let (harness, counter) = try Self.harness()
    _ = harness.run("SET statement_timeout = '250ms'")
    counter.timesOut = true
    let loop = "DO $$ BEGIN LOOP NULL; END LOOP; END $$"
    #expect(harness.run(loop) == "57014: canceling statement due to statement timeout")
    #expect(counter.startedMilliseconds == [250])
    counter.timesOut = false
    #expect(harness.rows("SELECT count(*) FROM t", in: "main") == ["12000"])
  }
}

/// Counts a statement's polls, and interrupts it once a set count is reached.
final class PollCounter: MemoryGauge, StatementTimer {
  let interrupt = InterruptFlag()
  var freeBytes = Int.max
  /// Bytes subtracted from `freeBytes` at each poll.
  var shrinkPerPollBytes = 0
  /// Whether the statement timeout fires at the first poll.
  var timesOut = false
  private(set) var startedMilliseconds: [Int64] = []
  private var pollCount = 0
  private var pollCountMax = Int.max

  func stop(at count: Int) {
    pollCount = 0
    pollCountMax = count
  }

  func resume() {
    pollCountMax = .max
    interrupt.clear()
  }

  func freeBytes(wanted: Int) -> Int {
    pollCount += 1
    if pollCount >= pollCountMax { interrupt.set() }
    if timesOut { interrupt.set(.statementTimeout) }
    freeBytes -= shrinkPerPollBytes
    return freeBytes
  }

  func start(milliseconds: Int64) { startedMilliseconds.append(milliseconds) }

  func stop() {}
}
