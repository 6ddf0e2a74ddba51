import EngineAPI
import Testing

@testable import SQLEngine

/// Statements that a read-only transaction rejects or allows. The expected results come from
/// PostgreSQL 15.
@Suite struct ReadOnlyTests {
  private let harness: Harness

  init() throws {
    harness = try Harness()
    for statement in Self.schema { try #require(errorOf(statement) == nil, "\(statement)") }
  }

  private static let schema = [
    "CREATE TABLE t (id int PRIMARY KEY, a int)", "INSERT INTO t VALUES (1, 1), (2, 2)",
    "CREATE SEQUENCE s", "CREATE TEMP TABLE temp (id serial, a int)", "CREATE ROLE r",
    "CREATE TEMP VIEW over_t AS SELECT * FROM t", "CREATE MATERIALIZED VIEW m AS SELECT 1",
    "CREATE TABLE parted (a int) PARTITION BY RANGE (a)",
    "CREATE TABLE late (a int UNIQUE DEFERRABLE INITIALLY DEFERRED)",
    "CREATE FUNCTION wipe() RETURNS void LANGUAGE sql AS 'TRUNCATE t'",
    "CREATE PROCEDURE clear() LANGUAGE plpgsql AS 'BEGIN DELETE FROM t WHERE false; END'",
    // These statements populate the plan cache.
    "CALL clear()", "PREPARE bump AS UPDATE t SET a = 5 WHERE id = 1", "EXECUTE bump",
    "UPDATE t SET a = 3 WHERE id = 2", "UPDATE t SET a = 4 WHERE id = 2",
  ]

  private func errorOf(_ statement: String) -> String? {
    do throws(EngineError) {
      if case .rows(let rows) = try harness.session("main").execute(statement) {
        while try rows.nextBatch() != nil {}
      }
      return nil
    } catch { return "\(error.code): \(error.message)" }
  }

  /// Rejected statements, each with the command name in its error message.
  private static let refused: KeyValuePairs<String, String> = [
    "TRUNCATE t": "TRUNCATE TABLE", "TRUNCATE temp": "TRUNCATE TABLE",
    "DROP TABLE t CASCADE": "DROP TABLE", "DROP TABLE IF EXISTS missing": "DROP TABLE",
    "CREATE TEMP TABLE n (a int)": "CREATE TABLE", "CREATE TABLE n AS SELECT 1": "CREATE TABLE AS",
    "SELECT 1 a INTO n": "SELECT INTO", "REFRESH MATERIALIZED VIEW m": "REFRESH MATERIALIZED VIEW",
    "CREATE INDEX ON t (a)": "CREATE INDEX", "ALTER TABLE t RENAME a TO b": "ALTER TABLE",
    "ALTER SEQUENCE s RESTART": "ALTER SEQUENCE", "DROP USER r": "DROP ROLE",
    "REVOKE SELECT ON t FROM r": "REVOKE", "COMMENT ON TABLE t IS 'x'": "COMMENT",
    "COPY t FROM STDIN;\n7\t7\n\\.\n": "COPY FROM", "INSERT INTO over_t VALUES (5, 5)": "INSERT",
    "UPDATE t SET a = 5 WHERE id = 2": "UPDATE", "EXECUTE bump": "UPDATE",
    "DELETE FROM parted": "DELETE", "EXPLAIN ANALYZE DELETE FROM t": "DELETE",
    "MERGE INTO t USING temp ON false WHEN NOT MATCHED THEN INSERT VALUES (7, 7)": "MERGE",
    "WITH gone AS (DELETE FROM t RETURNING *) SELECT 1": "SELECT",
    "SELECT * FROM t FOR UPDATE LIMIT 0": "SELECT FOR UPDATE",
    "DECLARE c CURSOR FOR SELECT * FROM t FOR SHARE": "SELECT FOR SHARE",
    "SELECT nextval('s')": "nextval()", "SELECT setval('s', 5)": "setval()",
    "SELECT wipe()": "TRUNCATE TABLE", "CALL clear()": "DELETE",
    "DO 'BEGIN EXECUTE ''DROP SEQUENCE s''; END'": "DROP SEQUENCE",
  ]

  @Test(arguments: [
    ["BEGIN READ ONLY"], ["BEGIN", "SET TRANSACTION READ ONLY"], ["BEGIN", "BEGIN READ ONLY"],
    ["BEGIN", "SET transaction_read_only = on"], ["BEGIN READ ONLY", "COMMIT AND CHAIN"],
    ["BEGIN", "SELECT set_config('transaction_read_only', 'on', true)"],
    ["SET default_transaction_read_only = on", "BEGIN"],
  ])
  func `every write is rejected, however the mode was set`(opening: [String]) {
    for (statement, command) in Self.refused {
      for line in opening { #expect(errorOf(line) == nil) }
      #expect(errorOf(statement) == "25006: cannot execute \(command) in a read-only transaction")
      #expect(errorOf("ROLLBACK") == nil)
    }
  }

  @Test func `temporary tables, locks and maintenance are allowed`() {
    for statement in [
      "BEGIN READ ONLY", "INSERT INTO temp (a) SELECT a FROM t", "UPDATE temp SET a = 1",
      "SELECT * FROM temp FOR UPDATE", "EXPLAIN DELETE FROM t", "PREPARE p AS DELETE FROM t",
      "LOCK t", "ANALYZE t", "REINDEX TABLE t", "NOTIFY c", "DO 'BEGIN PERFORM 1; END'", "COMMIT",
    ] {
      #expect(errorOf(statement) == nil, "\(statement)")
    }
  }

  /// Statements, and the code of the last one's error.
  @Test(
    arguments: [
      (["BEGIN READ ONLY", "SET transaction_read_only = off", "DELETE FROM t"], nil),
      (["BEGIN READ ONLY", "SELECT 1", "SET transaction_read_only = off"], "25001"),
      (["BEGIN READ ONLY", "SAVEPOINT a", "SET TRANSACTION READ WRITE"], "25001"),
      (["BEGIN READ ONLY", "RESET ALL", "DELETE FROM t"], "25006"),
      (
        ["BEGIN", "SAVEPOINT a", "SET TRANSACTION READ ONLY", "ROLLBACK TO a", "DELETE FROM t"], nil
      ),
      (["BEGIN", "SAVEPOINT a", "SET TRANSACTION READ ONLY", "RELEASE a", "DELETE FROM t"], nil),
      (["SET default_transaction_read_only = on", "DO 'BEGIN COMMIT; TRUNCATE t; END'"], "25006"),
      (
        [
          "BEGIN", "INSERT INTO late VALUES (1), (1)", "DELETE FROM late WHERE ctid = '(0,1)'",
          "SET TRANSACTION READ ONLY", "COMMIT",
        ], nil
      ),
    ] as [([String], String?)])
  func `the mode can change only where PostgreSQL allows it`(statements: [String], code: String?) {
    for statement in statements.dropLast() { #expect(errorOf(statement) == nil) }
    #expect(statements.last.flatMap(errorOf).map { String($0.prefix(5)) } == code)
  }
}
