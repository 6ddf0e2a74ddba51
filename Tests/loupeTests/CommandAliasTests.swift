import EngineAPI
import EngineHost
import Testing
import Workbench

@testable import Shell
@testable import loupe

/// A command from another shell gets a hint with its equivalent in the current family.
@Suite struct CommandAliasTests {
  /// Commands that fail in a family, each with the expected hint.
  static let aliases: [(family: String, typed: String, due: String)] = [
    ("sql", "SHOW  tables;", "In Loupe, use `\\dt`"), ("kv", ".tables", "In Loupe, use `KEYS *`"),
    ("sql", "use Shop", "In Loupe, use `SET search_path TO Shop;`"),
    ("sql", "describe t", "In Loupe, use `\\d t`"),
    ("sql", "db.users.find({a: 1})", "In Loupe, use `SELECT * FROM users;`"),
    ("sql", "set a 1", "In Loupe, use `kv set a 1`"), ("sql", "set role x", "-"),
    ("kv", "select count(*) from t", "In Loupe, use `sql select count(*) from t;`"),
    ("kv", "select 99", "-"), ("kv", "nonsense", "-"), ("sql", "\\d t", "-"),
    ("sql", "select 1\\G", "`\\x` shows one line per column. End a statement with `;`."),
    ("sql", "\\e", "-"),
    ("sql", "\\copy t from x", "-"), ("sql", "\\connect redis://h:1", "-"),
    ("doc", "select count(*) from t", "In Loupe, use `db.t.countDocuments()`"),
    ("doc", "db.t.nonsense()", "-"), ("cql", "show tables", "In Loupe, use `DESCRIBE TABLES;`"),
    ("cypher", "describe Person", "In Loupe, use `MATCH (n:Person) RETURN n LIMIT 1;`"),
    ("search", "select * from t", "In Loupe, use `GET /t/_search`"),
    ("stream", "ls", "In Loupe, use `topic list`"), ("queue", "ls", "In Loupe, use `queues`"),
    ("kv", "psql -h db", "In Loupe, use `sql`"),
    ("sql", "psql", "You are already in that family. Type a statement."),
    ("kv", "use mongodb", "In Loupe, use `doc`"), ("sql", "USE Redis;", "In Loupe, use `kv`"),
    ("cql", "use mysql", "In Loupe, use `sql`"), ("kv", "use shop", "In Loupe, use `SELECT 1`"),
    ("kv", "use redis", "You are already in that family. Type a statement."),
    ("sql", "exit()", "In Loupe, use `\\q`"),
  ]

  private func hint(_ typed: String, in name: String, among families: [Family]) -> String {
    let workbench = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: StatementBudget(interrupt: InterruptFlag()))
    let family = families.first { $0.name == name }
    let error = EngineError("x", .syntax, "no")
    return CommandAliases(workbench).addingHint(error, of: typed, in: family).hint ?? "-"
  }

  @Test func `the hint shows the equivalent command`() {
    for (name, typed, expected) in Self.aliases {
      #expect(hint(typed, in: name, among: loupe.families) == expected, "\(name): \(typed)")
    }
  }

  /// Failing statements, each with the string that the hint must suggest, if any.
  static let quotedValues: [(typed: String, due: String?)] = [
    (#"sql SELECT * FROM t WHERE name = "Novel""#, "'Novel'"),
    (#"sql INSERT INTO t VALUES ("it's ""a""")"#, #"'it''s "a"'"#),
    (#"sql UPDATE t SET name = "Name""#, "'Name'"), (#"sql UPDATE t SET name = """#, "''"),
    (#"sql SELECT "Name" FROM t"#, nil), (#"sql SELECT t."other" FROM t"#, nil),
    (#"sql INSERT INTO t ("other") VALUES (1)"#, nil), (#"sql TABLE "other""#, nil),
    (#"cql SELECT * FROM t WHERE name = "Novel";"#, "'Novel'"),
    (#"cql INSERT INTO t (a, b) VALUES ("x", 1)"#, "'x'"), (#"cql SELECT * FROM "t" WHERE"#, nil),
  ]

  @Test func `a value in double quotes gets advice about quotes`() throws {
    let lines = Self.quotedValues.flatMap { ["\\echo MARK", $0.typed] }
    let outputs = try ScratchHome().run(lines: ["sql CREATE TABLE t (name text)"] + lines)
      .split(separator: "MARK\n").dropFirst()
    try #require(outputs.count == Self.quotedValues.count)
    for ((typed, due), output) in zip(Self.quotedValues, outputs) {
      let advice = output.split(separator: "use single quotes: ").dropFirst().first
      #expect(advice.map(String.init) == due.map { $0 + "\n" }, "\(typed): \(output)")
    }
  }

  @Test func `no hint leads to a family that the build omits`() {
    let families = loupe.families.filter { $0.name == "kv" }
    #expect(hint("select a from t", in: "kv", among: families) == "-")
    #expect(hint("psql", in: "kv", among: families) == "-")
  }
}
