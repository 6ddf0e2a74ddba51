import Foundation
import Testing

/// One client runs an endless statement while others make progress. No case depends on timing: a
/// server that does not pause the statement hits its `--timeout`.
@Suite struct PausedStatementTests {
  /// `endless URL STATEMENT` starts a statement in the background, and returns once it is paused.
  private static let prelude = #"""
    sql() { $LOUPE $DATABASE_URL -c "$1" 2>&1 | tail -n "${2:-1}"; }
    until_clients() { until $LOUPE control '\clients' | grep -q "$1"; do :; done; }
    endless() { $LOUPE "$1" -c "$2" 2>&1 | head -1 >>"$OUT" & until_clients runs; }
    cancel() {
      sql "SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE query LIKE '%endless%'
        AND pid <> pg_backend_pid()"
      wait
      cat "$OUT"
    }
    sql 'CREATE TABLE t (v int); INSERT INTO t SELECT generate_series(1, 1000)' >/dev/null
    sql 'CREATE TABLE u (v int)' >/dev/null
    QUERY='SELECT count(*) AS endless FROM t a, t b, t c, t d WHERE a.v + b.v + c.v + d.v = 0'
    BLOCK='DO $$ BEGIN DELETE FROM t; <<endless>> LOOP END LOOP; END $$'

    """#

  private static let cancelled = "1\nERROR 57014: canceling statement due to user request\n"

  static let cases = [
    ServingProgramTests.Case(
      rule: "other families, new connections and loupe control are served",
      script: #"""
        endless $DATABASE_URL "$BLOCK"
        $LOUPE $REDIS_URL -c 'SET a 1'
        $LOUPE control 'kv GET a'
        $LOUPE control 'sql SELECT 2 AS two' | tail -1
        cancel
        """#, output: "OK\n1\n2\n" + cancelled),
    ServingProgramTests.Case(
      rule: "a reader does not see the changes of a paused statement",
      script: """
        endless $DATABASE_URL "$BLOCK"
        sql 'SELECT count(*) FROM t'
        cancel
        """, output: "1000\n" + cancelled),
    ServingProgramTests.Case(
      rule: "a paused query lets other tables change, and undo reverts each change",
      script: #"""
        endless $DATABASE_URL "$QUERY"
        sql 'INSERT INTO u VALUES (1)' >/dev/null
        sql 'INSERT INTO u VALUES (2)' >/dev/null
        sql 'SELECT sum(v) FROM u'
        cancel
        $LOUPE control '\undo' >/dev/null
        sql 'SELECT sum(v) FROM u'
        """#, output: "3\n" + cancelled + "1\n"),
    ServingProgramTests.Case(
      rule: "the table that a paused query reads can change",
      script: """
        sql 'CREATE FUNCTION f() RETURNS void LANGUAGE sql AS $$ DELETE FROM t $$' >/dev/null
        endless $DATABASE_URL "$QUERY"
        sql 'INSERT INTO t VALUES (0)' >/dev/null
        sql 'SELECT count(*) FROM t'
        sql 'SELECT f()' >/dev/null
        sql 'SELECT count(*) FROM t'
        cancel
        sql 'SELECT count(*) FROM t'
        """, output: "1001\n0\n" + cancelled + "0\n"),
    ServingProgramTests.Case(
      rule: "each of two long statements keeps its own timeout",
      script: """
        endless $DATABASE_URL "$QUERY"
        sql "SET statement_timeout = 200; $QUERY" 9 | grep ERROR
        cancel
        """, output: "ERROR 57014: canceling statement due to statement timeout\n" + cancelled),
    ServingProgramTests.Case(
      rule: "a queued statement is listed, and does not run after it is canceled",
      script: """
        endless $DATABASE_URL "$QUERY"
        sql 'TRUNCATE t' 9 | grep ERROR >"$OUT.queued" &
        QUEUED=$!
        until_clients 'waits.*TRUNCATE'
        sql "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE query LIKE 'TRUNCATE t%'"
        wait $QUEUED
        cat "$OUT.queued"
        sql 'SET lock_timeout = 100; TRUNCATE t' 9 | grep ERROR
        cancel
        sql 'SELECT count(*) FROM t'
        """,
      output: "t" + cancelled.dropFirst() + "ERROR 55P03: canceling statement due to lock timeout\n"
        + cancelled + "1000\n"),
    ServingProgramTests.Case(
      rule: "timers run and transactions commit beside a paused write",
      script: """
        $LOUPE control 'sql BEGIN' 'sql INSERT INTO u VALUES (7)' >/dev/null
        endless $DATABASE_URL "$BLOCK"
        $LOUPE control 'sql COMMIT' >/dev/null
        sql 'SELECT v FROM u, pg_sleep(0.05)'
        cancel
        """, output: "7\n" + cancelled),
    ServingProgramTests.Case(
      rule: "a write is completed after its client has disconnected",
      script: """
        $LOUPE control 'sql BEGIN' 'sql LOCK u' >/dev/null
        $LOUPE $DATABASE_URL -c 'INSERT INTO u VALUES (7)' >/dev/null &
        until_clients waits
        kill -9 $!
        wait
        $LOUPE control 'sql COMMIT' >/dev/null
        sql 'SELECT sum(v) FROM u'
        """, output: "7\n"),
    ServingProgramTests.Case(
      rule: "the server ends while a statement is paused",
      script: """
        endless $MONGODB_URI 'db.c.insertOne({}); db.c.findOne({$where: "while (true) {}"})'
        sql 'SELECT 1'
        """, output: "1\n"),
  ]

  @Test(arguments: cases)
  func `other clients make progress during a long statement`(example: ServingProgramTests.Case)
    throws
  {
    let folder = URL.temporaryDirectory.appending(path: "loupe-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let process = Process()
    process.executableURL = ProgramTests.program
    process.arguments = [
      "serve", "--timeout", "240", "--", "sh", "-c", Self.prelude + example.script,
    ]
    process.environment = [
      "LOUPE": ProgramTests.program.path, "OUT": folder.path + "/out", "PATH": "/usr/bin:/bin",
    ]
    let pipe = Pipe()
    (process.standardOutput, process.standardError) = (pipe, FileHandle.nullDevice)
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    #expect(String(decoding: output, as: UTF8.self) == example.output)
    #expect(process.terminationStatus == 0)
  }
}
