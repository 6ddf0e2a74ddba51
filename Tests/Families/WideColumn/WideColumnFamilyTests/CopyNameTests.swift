import RemoteClient
import Testing

@testable import CQLWire
@testable import Server
@testable import WideColumnEngine

/// In CQL, only a keyspace name selects a copy.
struct CopyNameTests {
  @Test(arguments: [
    #"CREATE TABLE k.t ("a@x" int PRIMARY KEY, b frozen<"c@x">)"#, #"SELECT * FROM k."t@x""#,
    #"SELECT "a@x".f, "b@x" AS "c@x" FROM "t@x" ORDER BY a DESC"#, #"TRUNCATE "t@x""#,
    #"UPDATE t SET "a@x".f = 1, b = {"f@x": 2} WHERE c = :"m@x""#,
    #"DELETE "a@x".f FROM t WHERE k = 1"#,
    #"CREATE INDEX IF NOT EXISTS "i@x" ON t ("a@x")"#, #"DROP TYPE IF EXISTS "u@x""#,
    #"ALTER TYPE u RENAME "a@x" TO "b@x""#, #"CREATE ROLE "ann@x""#, #"DESCRIBE TABLE "t@x""#,
    #"SELECT "a"" FROM ""k@x"".t" FROM t"#, #"INSERT INTO t (a) VALUES ('it''s FROM "k@x".t')"#,
    #"INSERT INTO t (a) VALUES ($$ FROM "k@x".t $$) // FROM "k@x".t"#,
  ])
  func `an @ in any other name or text is left alone`(text: String) {
    let parsed = DriverStatement(Array(text.utf8))
    #expect(String(decoding: parsed.statement.text, as: UTF8.self) == text)
    #expect(parsed.copies.isEmpty && parsed.statement.tree != nil)
  }

  @Test(arguments: [
    #"/* first */ use "k@x";"#, #"CREATE KEYSPACE IF NOT EXISTS "k@x" WITH a = 1"#,
    #"DROP KEYSPACE "k@x""#, #"DESCRIBE KEYSPACE "k@x""#, #"TRUNCATE "k@x" . t"#,
    #"INSERT INTO "k@x".t ("a@y") VALUES (1)"#, #"SELECT "k@x".f("a@y".b) FROM t"#,
    #"CREATE TABLE "k@x"."t@y" (a frozen<"k@x"."u@y">)"#, #"CREATE INDEX "i@y" ON "k@x".t (a)"#,
    #"BEGIN BATCH UPDATE "k@x".t SET "a@y".f = 1 WHERE k = 1; APPLY BATCH"#,
    #"DESCRIBE "k@x""#, #"DESCRIBE ONLY KEYSPACE "k@x""#, #"ALTER KEYSPACE "k@x" WITH a = 1"#,
    #"UPDATE t SET a = ("k@x".u) {f: 1}, b = ("k@x".f(1), 2) WHERE k = 1"#, #"USE "k""@x""#,
  ])
  func `a keyspace name selects a copy wherever it appears`(text: String) {
    let parsed = DriverStatement(Array(text.utf8))
    #expect(
      String(decoding: parsed.statement.text, as: UTF8.self) == text.replacing("@x", with: ""))
    #expect(Set(parsed.copies) == ["x"])
  }
}
