import Foundation
import TestKit
import Testing

/// The ways to select a family: a product name, a file extension, or the first argument.
@Suite struct FamilyChoiceTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var arguments: [String]
    var status: Int32
    /// A substring of the expected output.
    var output: String

    init(_ arguments: [String], status: Int32 = 0, _ output: String) {
      (self.arguments, self.status, self.output) = (arguments, status, output)
    }

    init(lines: String..., status: Int32 = 0, shows output: String) {
      self.init(lines.flatMap { ["-c", $0] }, status: status, output)
    }

    var testDescription: String { arguments.joined(separator: " ") }
  }

  static let table = "CREATE TABLE t (\n  doc int\n);\nINSERT INTO t VALUES (42);\n"
  static let files = [
    "schema.sql": table + "SELECT doc FROM t;\n", "schema.txt": table,
    "LOUD.SQL": "-- A comment.\nSELECT 6 * 7;\n", "a.cyp": "RETURN 6 * 7 AS n;\n",
    "a.js": "keys = 6 * 7\n", "a.redis": "INCRBY n 42\n", "a.http": "PUT /books\n",
    "a.cql": "SELECT release_version FROM system.local;\n",
    "local.sql": "SELECT release_version FROM system.local;\n",
    "mixed.sql": "SET a 42\nsql SELECT 1;\nGET a\n",
    "prefixed.sql": "sql SELECT 1;\nSET a 42\nGET a\n",
    "sessions.sql": "SELECT 1;\nsql/B SELECT 6 * 7;\n", "kv.sql": "INCRBY n 42\n",
    "nested.sql": "\\run a.redis\nSELECT 'back';\n", "queue/keep": "",
  ]

  static let extensions = [
    Case(["run", "schema.sql"], "doc\n42"), Case(["-f", "LOUD.SQL"], "42"),
    Case(["run", "a.cyp"], "42"), Case(["run", "a.js"], "42"),
    Case(["run", "a.http"], "acknowledged"), Case(["run", "a.cql", "schema.sql"], "doc\n42"),
    Case(["run", "mixed.sql"], "1\n42"), Case(["run", "prefixed.sql"], "OK\n42"),
    Case(["run", "sessions.sql"], "42"), Case(["run", "nested.sql"], "back"),
    Case(["--family", "kv", "run", "kv.sql"], "42"),
    Case(["-f", "schema.sql", "-c", "SELECT doc + 1 FROM t"], "43"),
    Case(lines: "cql", "\\run local.sql", shows: "4.0.0"),
    Case(lines: "\\run schema.sql", "PING", shows: "PONG"),
    Case(["run", "schema.txt"], status: 1, "--family sql"),
    Case(lines: "SELECT 1;", status: 1, shows: "--family sql"),
    Case(lines: "db.t.find()", status: 1, shows: "--family doc"),
    Case(lines: "MATCH (n) RETURN n;", status: 1, shows: "--family cypher"),
    Case(["--family", "sql", "-c", "HGETALL a"], status: 1, "--family kv"),
  ]

  static let arguments = [
    Case(["sql", "-c", "SELECT 6 * 7"], "42"), Case(["Postgres", "-c", "SELECT 6 * 7"], "42"),
    Case(["a.cyp"], status: 2, "loupe run a.cyp"),
    Case(["schema.sql", "-c", "SELECT doc + 1 FROM t"], "43"),
    Case(["missing.cql", "-c", "SET a 1"], status: 2, "there is no such file"),
    Case(["serve", "redis", "--", "/bin/echo", "ran"], "ran"),
    Case(["mongo", "--family", "sql"], status: 2, "./mongo"),
  ]

  static let names = [
    Case(["--family", "PostgreSQL", "-c", "SELECT 6 * 7"], "42"),
    Case(lines: "SQL SELECT 6 * 7", shows: "42"),
    Case(lines: "pg SELECT 6 * 7", shows: "42"), Case(lines: "Neo4j", "RETURN 42", shows: "42"),
    Case(lines: "valkey/B PING", "\\sessions", shows: "kv/B"),
    Case(lines: "cql", "\\help INSERT", shows: "INSERT INTO table (columns)"),
    Case(lines: "\\help cql insert", shows: "INSERT INTO table (columns)"),
    Case(lines: "\\help cql CREATE", shows: "statements that begin with 'CREATE'"),
    Case(lines: "\\help RabbitMQ", shows: "queue: RabbitMQ"),
    Case(lines: "\\view postgres.wal", shows: "wal"),
    Case(lines: "\\view cassandra", shows: "cql.lsm"),
    Case(lines: "\\guide kafka", shows: "events-and-groups"),
    Case(lines: "\\topology redis raft", "\\topology redis standalone", shows: "a single node"),
    Case(lines: "\\fault postgres commit 40001", "\\fault", shows: "sql\tcommit"),
    Case(
      lines: "pg CREATE TABLE t (a int PRIMARY KEY)", "\\flow pg t to redis",
      shows: "stream and kv databases have received every change"),
    Case(lines: "mongo", "redis = 40", "redis + 2", shows: "42"),
    Case(lines: "mongo", "const mongo = 42", "mongo", shows: "42"),
    Case(lines: "mongo", "1", "redis PING", shows: "PONG"),
    Case(lines: "kafka", "kafka-topics --create --topic t", shows: "Created topic t."),
    Case(lines: "psql -h db", status: 1, shows: "unknown command 'psql'"),
    Case(lines: "psql shop", status: 1, shows: "unknown command 'psql'"),
    Case(lines: "cqlsh localhost", status: 1, shows: "unknown command 'cqlsh'"),
    Case(lines: "pg BEGIN", shows: "BEGIN"), Case(lines: "mongo db", shows: "test"),
    Case(lines: "kafka broker", "rabbit queue.declare jobs", shows: "jobs"),
  ]

  @Test(arguments: extensions + arguments + names)
  func `the intended family runs, and no folder is created`(_ example: Case) throws {
    let home = try ScratchHome(Self.files)
    let before = try FileManager.default.contentsOfDirectory(atPath: home.url.path)
    let (status, output) = try home.run(example.arguments)
    #expect(status == example.status && output.contains(example.output), "\(status): \(output)")
    let after = try FileManager.default.contentsOfDirectory(atPath: home.url.path)
    #expect(Set(after) == Set(before))
  }

  @Test(arguments: ["queue", "./sql"])
  func `an existing folder or a path keeps data, even with a family's name`(_ path: String) throws {
    let home = try ScratchHome(Self.files)
    try home.run([path, "-c", "SET a 42"])
    #expect(try home.run([path, "-c", "GET a"]).output == "42\n")
  }

  @Test(arguments: ["session.txt", "session.sql", "session.lesson.md"])
  func `a recording replays commands in the family and session they were typed in`(_ name: String)
    throws
  {
    let home = try ScratchHome(["once.txt": "kv INCRBY once 700\n"])
    let lines = [
      "\\record \(name)", "\\sample shop", "SELECT count(*) + 1000 FROM orders", "\\session B",
      "BEGIN", "\\close", "SELECT length('a\n\nb') + 2000", "\\run once.txt", "kv GET once", "cql",
      "\\sample chat", "\\record off",
    ]
    try home.run(lines: lines, ["--family", "sql"])
    let (status, output) = try home.run(["run", name])
    #expect(status == 0 && output.contains("1030") && output.contains("2004"), "\(output)")
    #expect(output.contains("700") && !output.contains("1400"), "\(output)")
  }

  @Test func `lists at the prompt are not truncated in a small window`() throws {
    let home = try ScratchHome()
    defer { withExtendedLifetime(home) {} }
    let terminal = try home.start("exec \"$LOUPE\" --no-history")
    let keys = [
      ("", "kv>"), ("sql SELECT 6 * 7;\r", "42"), ("cql\r", "cql>"), ("\\view\r", "cql.lsm"),
      ("\\help\r", "Try \\help cql"), ("", "Type a statement."), ("\\demo\r", "2pc"),
    ]
    for (text, shown) in keys { try terminal.type(text, until: shown) }
  }
}
