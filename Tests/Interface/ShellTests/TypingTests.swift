import Core
import Testing

@testable import Shell
@testable import Workbench

/// What a person types who knows other shells better than this one.
@Suite struct TypingTests {
  /// Texts typed one after the other, and what each makes to be run; nil if more is to come.
  static let typed: [(texts: [String], due: String?)] = [
    (["help"], "\\help"), (["HELP get;"], "\\help get"), (["?"], "\\help"),
    (["exit"], "\\quit"), (["quit;"], "\\quit"), (["sql help"], "\\help sql"),
    (["sql help get"], "\\help sql get"), (["set help 1"], "set help 1"),
    (["exit now"], "exit now"),
    // Quotes may hold anything.
    (["set a \"x\n\\q"], nil), (["set a \"x\n\\q", "exit\""], "set a \"x\n\\q\nexit\""),
    (["set a x\n\\sessions"], "set a x\n\\sessions"),
  ]

  /// The line to type, for what does not work in a family.
  static let habits: [(family: String, typed: String, due: String)] = [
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
    ("sql", "exit()", "Here that is `\\q`"),
  ]

  @Test func `words and commands work wherever they are typed`() {
    for (texts, due) in Self.typed {
      let stage = Stage(families: [makeToyFamily("kv"), makeToyFamily("sql")])
      let typing = InputRewriter(stage.console)
      var found: String?
      for text in texts { found = typing.take(text) }
      #expect(found == due, "\(texts)")
    }
  }

  @Test func `what other shells know gets the line to type`() {
    let stage = Stage(families: [makeToyFamily("kv"), makeToyFamily("sql")])
    let habits = CommandAliases(stage.workbench)
    let error = EngineError("x", .syntax, "no")
    for (name, typed, due) in Self.habits {
      let family = stage.workbench.families.first { $0.name == name }
      let found = habits.improving(error, of: typed, in: family).hint ?? "-"
      #expect(found == due, "\(name): \(typed)")
    }
  }
}
