import EngineAPI
import Rendering
import Shell
import Testing

/// Scripts that were written for psql.
@Suite struct PsqlScriptTests {
  private let harness = ImportHarness()

  private static let script = #"""
    \t on
    \echo :ERROR :LAST_ERROR_SQLSTATE :'missing'
    \set a 'O''B' 'x' "q ""r" '\101\x41\q\\\''
    \echo :a :'a' :"a" ':a' ":a" x:a
    \echo -n one
    \echo '-n' two
    \set n 5 \echo :n \\ SELECT $$1:n$$ || E'\':n' /* it's */ || :n;
    \set r ':n + 1'
    SELECT :r;
    \unset missing
    SELECT 3 AS c; \gset
    SELECT :c + 1 AS c \gset \echo :c :ROW_COUNT :ERROR :SQLSTATE
    \g
    SELECT 'first';\echo second
    /* comment */ \echo third
    SELECT :n *
    \set n 6
    \if false
      100 \elif :{?n}
      :n
    \else
      \g
    \endif
    ;
    CREATE TABLE t (a text);
    \copy t from stdin
    x:n
    it's
    \.
    SELECT :ROW_COUNT;
    \copy t to stdout
    \set ON_ERROR_ROLLBACK
    BEGIN;
    DELETE FROM t WHERE a = 'x:n';
    SELECT 1 / 0;
    \echo :ERROR :SQLSTATE :ROW_COUNT :LAST_ERROR_MESSAGE
    SAVEPOINT s;
    DELETE FROM t;
    ROLLBACK TO s;
    COMMIT;
    \echo shown
    \o out.txt
    SELECT 'hidden';
    \o
    TABLE t
    \echo last
    """#

  /// The output of `psql -XA` 15.
  private static let output = #"""
    :ERROR 00000 :'missing'
    O'Bx"q ""r"AAq\'  E'O''Bx"q ""r"AAq\\''' "O'Bx""q """"r""AAq\'" :a ":a" xO'Bx"q ""r"AAq\'
    one-n two
    5
    1:n':n5
    6
    3
    4 1 false 00000
    4
    first
    second
    third
    30
    CREATE TABLE
    COPY 2
    2
    x:n
    it's
    BEGIN
    DELETE 1
    true 22012 0 division by zero
    SAVEPOINT
    DELETE 1
    ROLLBACK
    COMMIT
    shown
    last
    it's

    """#

  @Test func `a script prints what psql prints`() throws {
    harness.files.contents["a.sql"] = Array(Self.script.utf8)
    harness.console.script.keepsGoing = true
    _ = try harness.console.play("a.sql")
    #expect(harness.output.text == Self.output)
    #expect(harness.errors.text.hasPrefix("a.sql:35: ERROR 22012"))
  }

  @Test(arguments: [
    ("\\! true", "typed by itself"), ("\\e", "typed by itself"), ("\\set a `date`", "backquotes"),
    ("\\set ON_ERROR_STOP maybe", "Boolean expected"), ("\\if true", "without the \\endif"),
    ("COPY (SELECT 1) TO PROGRAM 'true';", "not supported"),
    ("\\restrict k\nSELECT 1 \\g out.txt", "restricted"),
  ])
  func `a script is refused`(script: String, message: String) {
    harness.files.contents["a.sql"] = Array(script.utf8)
    harness.console.hooks.runShell = { _ in Issue.record("a program was started") }
    harness.console.script.typedEntry = script
    #expect(harness.reply("\\run a.sql").contains(message))
  }

  @Test(arguments: ["", "\\topology sql cluster", "\\topology sql sharded"])
  func `COPY uses files, and undo does not need them`(topology: String) {
    _ = harness.reply("\(topology)\nCREATE TABLE t (n int PRIMARY KEY);\n\\set f 'it''s.csv'")
    harness.files.contents["it's.csv"] = Array("n\n1\n2".utf8)
    #expect(harness.reply("/* load */ COPY t\nFROM :'f' CSV HEADER -- rows\n;") == "COPY 2")
    harness.files.contents = [:]
    _ = harness.reply("DELETE FROM t;\n\\undo")
    #expect(harness.reply("COPY (SELECT n FROM t ORDER BY n) TO 'out.txt';") == "COPY 2")
    #expect(harness.reply("show out.txt") == "1\n2\n")
  }

  @Test func `a missing file aborts the transaction, and a sandbox has no files for COPY`() {
    #expect(harness.reply("CREATE TABLE t (n int); BEGIN; COPY t FROM 'a';").contains("no such"))
    #expect(harness.reply("COMMIT;") == "ROLLBACK")
    harness.files.isUnrestricted = false
    #expect(harness.reply("COPY t TO 'a';").contains("0A000"))
  }

  @Test(arguments: [
    "\\o f\nTABLE t;\n\\o", "TABLE t \\g f", "TABLE t \\gx f", "\\o f\n\\run long.sql\n\\o",
    "TABLE t;\n\\o f\n\\last\n\\o", "TABLE t;\n\\last --pager",
    "\\o f\ndoc db.c.find()\n\\o",
  ])
  func `a file and the pager get the whole result`(script: String) {
    _ = harness.reply(
      "CREATE TABLE t AS SELECT repeat('x', g / 10) || '!' FROM generate_series(1, 2500) g;")
    _ = harness.reply("doc db.c.insertMany(Array.from({length: 2500}, () => ({v: '!'})))")
    harness.files.contents["long.sql"] = Array("TABLE t;".utf8) + repeatElement(10, count: 70_000)
    var window = Presentation(format: .box, isTerminal: true, palette: .dark)
    window.fit(width: 80, height: 24)
    (window.hasPrompt, window.tableWidthMax) = (true, 80)
    harness.console.printer.presentation = window
    let paged = TextBuffer()
    harness.console.hooks.page = { (write) throws(EngineError) in try write(paged) }
    _ = harness.reply(script)
    let file = harness.reply("show f")
    #expect((file + paged.text).count { $0 == "!" } == 2500)
    #expect(!file.contains("\u{1B}"))
  }

  @Test func `only wide tables are expanded automatically`() {
    harness.console.printer.presentation = Presentation(format: .box, isTerminal: true)
    #expect(!harness.reply("\\x auto\nSELECT 1;").contains("RECORD"))
    #expect(harness.reply("SELECT repeat('x', 100);").contains("RECORD"))
  }
}
