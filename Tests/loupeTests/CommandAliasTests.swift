import EngineAPI
import EngineHost
import Testing
import Workbench

@testable import Shell
@testable import loupe

/// Commands of other shells get the equivalent of the current family as a hint.
@Suite struct CommandAliasTests {
  /// The line to type, for what does not work in a family.
  static let aliases: [(family: String, typed: String, due: String)] = [
    ("sql", "SHOW  tables;", "Here that is `\\dt`"), ("kv", ".tables", "Here that is `KEYS *`"),
    ("sql", "use Shop", "Here that is `SET search_path TO Shop;`"),
    ("sql", "describe t", "Here that is `\\d t`"),
    ("sql", "db.users.find({a: 1})", "Here that is `SELECT * FROM users;`"),
    ("sql", "set a 1", "Here that is `kv set a 1`"), ("sql", "set role x", "-"),
    ("kv", "select count(*) from t", "Here that is `sql select count(*) from t;`"),
    ("kv", "select 99", "-"), ("kv", "nonsense", "-"), ("sql", "\\d t", "-"),
    ("sql", "select 1\\G", "`\\x` shows one line a column; a statement ends with `;`."),
    ("sql", "\\e", "Up brings the last statement back, to be edited in its place."),
    ("sql", "\\copy t from x", "-"), ("sql", "\\connect redis://h:1", "-"),
    ("doc", "select count(*) from t", "Here that is `db.t.countDocuments()`"),
    ("doc", "db.t.nonsense()", "-"), ("cql", "show tables", "Here that is `DESCRIBE TABLES;`"),
    ("cypher", "describe Person", "Here that is `MATCH (n:Person) RETURN n LIMIT 1;`"),
    ("search", "select * from t", "Here that is `GET /t/_search`"),
    ("stream", "ls", "Here that is `topic list`"), ("queue", "ls", "Here that is `queues`"),
    ("kv", "psql -h db", "Here that is `sql`"), ("sql", "psql", "You are there: type a statement."),
    ("sql", "exit()", "Here that is `\\q`"),
  ]

  private func hint(_ typed: String, in name: String, among families: [Family]) -> String {
    let workbench = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: StatementBudget(interrupt: InterruptFlag()))
    let family = families.first { $0.name == name }
    let error = EngineError("x", .syntax, "no")
    return CommandAliases(workbench).improving(error, of: typed, in: family).hint ?? "-"
  }

  @Test func `the hint is the line to type`() {
    for (name, typed, due) in Self.aliases {
      #expect(hint(typed, in: name, among: loupe.families) == due, "\(name): \(typed)")
    }
  }

  @Test func `no hint leads to a family that the build omits`() {
    let families = loupe.families.filter { $0.name == "kv" }
    #expect(hint("select a from t", in: "kv", among: families) == "-")
    #expect(hint("psql", in: "kv", among: families) == "-")
  }
}
