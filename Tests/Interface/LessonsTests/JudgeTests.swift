import EngineAPI
import Shell
import Testing

@testable import Lessons

/// Submits attempts at each kind of exercise through the player, as a learner would.
@Suite struct JudgeTests {
  private static let head = """
    ---
    lesson: bank
    title: Bank
    families: [sql, kv, doc, cypher, search]
    ---
    <!-- setup
    sql> CREATE TABLE t (id text PRIMARY KEY, n integer);
    sql> INSERT INTO t VALUES ('a', 100), ('b', 100), ('c', 5);
    -->

    """

  private static func exercise(_ blocks: String, solution: String) -> String {
    "- [ ] Task.\n\(blocks)\n<details><summary>Solution</summary>\n\n```console\n\(solution)\n```\n"
      + "</details>\n"
  }

  private static let transfer = """
    <!-- check
    want: a has 70 and b has 130.
    sql> SELECT n FROM t WHERE id < 'c' ORDER BY id;
    == 70
    == 130
    want: c is unchanged.
    sql> SELECT n FROM t WHERE id = 'c';
    unchanged
    -->
    <!-- survives crash
    > \\crash sql
    then:
    want: No money is lost.
    sql> SELECT sum(n) FROM t;
    == 205
    -->
    """

  private static let withdrawal = """
    <!-- check
    sql> SELECT n FROM t WHERE id = 'a';
    == {60..70}
    -->
    <!-- survives rival
    sql/rival> UPDATE t SET n = n + 1 WHERE id = 'a';
    then:
    want: The rival's deposit is kept.
    sql> SELECT n FROM t WHERE id = 'a';
    == 71
    -->
    """

  private static let claim = """
    <!-- check
    kv> GET stock
    == "0"
    -->
    <!-- survives rival
    then:
    want: The stock is never negative.
    kv> GET stock
    != "-1"
    -->
    """

  static let exercises = [
    "crash": exercise(
      transfer, solution: "sql> UPDATE t SET n = n + (ascii(id) - 97) * 60 - 30 WHERE id < 'c';"),
    "rival": exercise(withdrawal, solution: "sql> UPDATE t SET n = n - 30 WHERE id = 'a';"),
    "twin": "<!-- setup\nkv> SET stock 1\n-->\n" + exercise(claim, solution: "kv> SET stock 0"),
    "query": exercise(
      "<!-- query ordered\nwant: 50 counts.\n> \\echo\nsql> INSERT INTO t VALUES ('d', 50);\n-->",
      solution: "sql> SELECT id FROM t WHERE n >= 50 ORDER BY id;"),
    "ties": exercise(
      "<!-- query ordered\nsql> INSERT INTO t VALUES ('d', 5);\n-->",
      solution: "sql> SELECT id FROM t WHERE id <> 'order by' ORDER BY abs(n) LIMIT 9;"),
    "observe": exercise(
      "<!-- observe\nwant: An insert fails.\nstatement: ^sql> insert\n=~ 23505\n-->\n"
        + "<!-- forbid\n^drop\nsay: Keep the table.\n-->",
      solution: "! sql> INSERT INTO t VALUES ('a', 1);"),
    "shake": exercise(
      "<!-- check\n> \\shake 2\nholds: stale\n-->", solution: "kv> \\topology kv quorum nodes=3"),
    "steps": exercise(
      "<!-- check\nwant: Both are set.\nkv> MGET x y\n=~ \"1\"\n=~ \"2\"\n-->",
      solution: "kv> SET x 1\nkv> SET y 2"),
    "tables": exercise(
      "<!-- check\nwant: u and v exist.\nsql> SELECT k FROM u JOIN v USING (k);\n==\n-->",
      solution: "sql> CREATE TABLE u (k int);\nsql> CREATE TABLE v (k int);"),
    "twice": exercise(
      "<!-- check\nkv> EXISTS y\n== (integer) 1\n-->\n"
        + "<!-- wrong\nkv> SET z 1\nkv> SET z 2\nsay: The second one.\n-->\n"
        + "<!-- wrong\nkv> SET x 1\nkv> SET y 1\nsay: Leave x.\n-->\n"
        + "<!-- forbid\n^set x\nsay: Not x.\n-->", solution: "kv> SET y 1"),
    "commit": exercise(
      "<!-- check\nsql> SELECT count(*) FROM t;\n== 4\n-->\n"
        + "<!-- wrong\nsql> BEGIN;\nsql> COMMIT;\nsay: It was empty.\n-->", solution: "sql> \(row)"),
    "order": exercise(
      "<!-- check\nkv> MGET x y\n=~ \"1\"\n=~ \"2\"\n-->\n"
        + "<!-- survives crash\n> \\echo\nthen:\nkv> EXISTS x\n== (integer) 1\n-->\n"
        + "<!-- wrong\nkv> SET y 2\nsay: Set x first.\n-->", solution: "kv> SET x 1\nkv> SET y 2"),
    "surplus": exercise(
      "<!-- check\nkv> KEYS *\n== 1) \"y\"\n-->\n"
        + "<!-- wrong\nkv> SET x 1\nkv> SET y 1\nsay: Only y.\n-->", solution: "kv> SET y 1"),
    "cancel": "<!-- setup\nsql/B> BEGIN;\nsql/B> LOCK t;\n-->\n"
      + exercise(
        "<!-- observe\nstatement: TABLE\n!~ canceled\n-->\n"
          + "<!-- check\n> \\advance 2s\nsql> SELECT 1;\n== 1\n-->",
        solution: "sql> \(timeout)\nsql> TABLE t;"),
    "quiet": exercise(
      "<!-- quiet -->\n<!-- check\nsql> SELECT sum(n) FROM t;\n== 206\n-->",
      solution: "sql> \(row)"),
    "sessions": exercise(
      "<!-- check\nsql/A> SHOW lock_timeout;\n== 1s\nsql/B> SHOW lock_timeout;\n== 0\n"
        + "sql> SELECT count(*) FROM t;\n== 4\n-->\n"
        + "<!-- wrong\nsql/A> \(row)\nsql/B> \(timeout)\nsay: B has it.\n-->",
      solution: "sql/A> \(row)\nsql/A> \(timeout)"),
    "pairs": exercise(
      "<!-- query\nsql> INSERT INTO t VALUES ('d', 5);\n-->\n"
        + "<!-- wrong\nsql> SELECT n, count(DISTINCT n) FROM t GROUP BY n;\nsay: Not distinct.\n-->",
      solution: "sql> SELECT n, count(*) FROM t GROUP BY n;"),
    "kinds": exercise(
      "<!-- query\nlists: unordered\n-->",
      solution: "sql> SELECT '2020-01-02'::date, 1e-5::float8, ARRAY[1, 2];"),
    "total": "<!-- setup\ndoc> db.c.insertOne({})\n-->\n"
      + exercise("<!-- query\n-->", solution: "doc> db.c.countDocuments()"),
    "columns": exercise("<!-- query\ncolumns: ordered\n-->", solution: "sql> TABLE t;"),
    "fields":
      "<!-- setup\ndoc> db.c.insertMany([{_id: 1, k: 'a', n: 5}, {_id: 2, k: 'a', n: 2}])\n-->\n"
      + exercise(
        "<!-- query\ndoc> db.c.insertOne({_id: 3, k: 'b', n: 4})\n-->",
        solution: "doc> db.c.aggregate([{$group: {_id: '$k', avg: {$avg: '$n'}}}])"),
    "nodes": "<!-- setup\ncypher> CREATE (:P {n: 1})-[:K]->(:P {n: 2});\n-->\n"
      + exercise(
        "<!-- query\ncypher> CREATE (:P {n: 3});\n-->", solution: "cypher> MATCH (p:P) RETURN p.n;"),
    "buckets": "<!-- setup\nsearch> PUT /i/_doc/1?refresh {\"n\": 1}\n-->\n"
      + exercise(
        "<!-- query\nsearch> PUT /i/_doc/2?refresh {\"n\": 2}\n-->",
        solution: "search> \(terms("a", size: 9))"),
    "read": exercise(
      "<!-- check\nkv> EXISTS x y\n== (integer) 2\n-->\n"
        + "<!-- wrong\nkv> SET x 1\nkv> GET y\nsay: GET sets nothing.\n-->",
      solution: "kv> SET x 1\nkv> SET y 2"),
    "harm": exercise(
      "<!-- quiet -->\n<!-- check\nsql> SELECT sum(n) FROM t;\n== 206\n-->\n"
        + "<!-- wrong\nsql> UPDATE t SET n = n + 1;\nsay: Only one row.\n-->",
      solution: "sql> \(row)"),
    "example": "```console\nsql> SELECT sum(n) FROM t;\n```\n",
    "choice": "<!-- predict\nHow many?\n- 3 rows | Three.\n- 1 * | One.\n- None | No.\n-->\n"
      + exercise("<!-- check\nsql> SELECT count(*) FROM t;\n== 4\n-->", solution: "sql> \(row)"),
    "two": exercise("<!-- check\nkv> EXISTS x\n== (integer) 1\n-->", solution: "kv> SET x lesson")
      + exercise("<!-- check\nkv> EXISTS y\n== (integer) 1\n-->", solution: "kv> SET y 1"),
  ]

  private static func terms(_ name: String, size: Int) -> String {
    #"GET /i/_search {"aggs": {"\#(name)": {"terms": {"field": "n", "size": \#(size)}}}}"#
  }

  private static let row = "INSERT INTO t VALUES ('d', 1);"
  private static let timeout = "SET lock_timeout = '1s';"
  private static let debit = "UPDATE t SET n = n - 30 WHERE id = 'a';"
  private static let credit = "UPDATE t SET n = n + 30 WHERE id = 'b';"

  /// The exercise, the typed lines, and text that the response to the last line must contain.
  /// An empty text means that there must be no feedback.
  static let attempts: [(String, [String], String)] = [
    ("crash", ["BEGIN;", debit, credit, "COMMIT;"], "[x]"),
    ("crash", ["BEGIN;", debit, credit, "check"], "is still open"),
    ("crash", ["BEGIN;", debit], ""), ("crash", ["SELECT * FROM t;"], ""),
    ("crash", [debit, "SELECT * FROM t;"], ""),
    ("query", ["SELECT * FROM t;"], "returns 2 columns, but the task asks for 1."),
    ("steps", ["SET x 1"], ""), ("steps", ["SET y 2"], "Expected: Both are set."),
    ("steps", ["SET x 1", ""], "Expected: Both are set."),
    ("steps", ["SET x 1", "SET y 3"], "Expected: Both are set."),
    ("crash", [debit, credit], "but not with a crash. Expected: No money is lost."),
    ("crash", ["\(debit) \(credit)"], "sql> \(debit) (the crash happens here)"),
    ("crash", [debit, credit, "reset", "BEGIN; \(debit) \(credit) COMMIT;"], "[x]"),
    ("crash", ["UPDATE t SET n = -70 WHERE id = 'a';", credit], "Expected: a has 70"),
    ("crash", ["DELETE FROM t WHERE id = 'c';", debit, credit], "Expected: c is unchanged."),
    ("crash", ["\\format json", "\\watch wal", "BEGIN; \(debit) \(credit) COMMIT;"], "[x]"),
    ("crash", [debit, "\\undo", "BEGIN; \(debit) \(credit) COMMIT;"], "[x]"),
    ("rival", [debit], "[x]"),
    ("rival", ["BEGIN;", "SELECT * FROM t FOR UPDATE;", debit, "COMMIT;"], "[x]"),
    ("rival", ["UPDATE t SET n = 70 WHERE id = 'a';"], "not with a concurrent client"),
    ("rival", ["UPDATE t SET n = -65 WHERE id = 'a';"], "The result is not"),
    ("twin", ["DECR stock"], "kv/rival> DECR stock kv> DECR stock"),
    ("query", ["SELECT id AS other FROM t WHERE n > 49 ORDER BY 1;"], "[x]"),
    (
      "query", ["SELECT id FROM t ORDER BY 1;"],
      "1 row too many on the lesson's data. With only this data: t (id, n): c | 5 It gives: c Expected: no rows"
    ),
    ("query", ["VALUES ('a'), ('b');"], "lacks 1 row on a second, hidden data set. Expected: 50"),
    ("query", ["SELECT id FROM t WHERE n > 50 ORDER BY 1;"], "t (id, n): d | 50 It gives: no rows"),
    ("query", ["SELECT id FROM t WHERE n >= 50 ORDER BY 1 DESC;"], "in reverse order"),
    ("ties", ["SELECT id FROM t ORDER BY n, id;"], "[x]"),
    ("ties", ["SELECT id FROM t ORDER BY n, id DESC;"], "[x]"),
    ("ties", ["SELECT id FROM t ORDER BY id;"], "in the wrong order on the lesson's data"),
    ("ties", ["SELECT id FROM t ORDER BY id <> 'c', id;"], "in the wrong order on a second"),
    ("query", ["SELECT nothing;", "check"], "Your statement fails"),
    ("observe", ["INSERT INTO t VALUES ('b', 2);"], "[x]"),
    (
      "observe",
      [
        "sql/B BEGIN; INSERT INTO t VALUES ('z', 1);", "INSERT INTO t VALUES ('z', 2);",
        "sql/B COMMIT;",
      ], "[x]"
    ),
    ("observe", ["SELECT 23505;", "check"], "Expected: An insert fails."),
    ("observe", ["DROP TABLE t;"], "Keep the table. Type reset"),
    ("shake", ["\\topology kv quorum nodes=3 r=2 w=2 sloppy=off"], "[x]"),
    ("shake", ["\\topology kv quorum nodes=3 r=1 w=1"], "no read is stale no ✗ violated"),
    ("two", ["SET x mine", "GET x"], "\"lesson\""),
    ("two", ["skip", "SET y 2"], "[x]"),
    // Corrections.
    ("crash", [debit, credit, "BEGIN;", debit, credit, "COMMIT;"], "[x]"),
    ("crash", [debit, credit, debit, credit], "but not with a crash"),
    ("crash", ["BEGIN;", debit, "BEGIN;", debit, credit, "COMMIT;"], "[x]"),
    ("rival", ["DROP TABLE t;", debit], "[x]"),
    ("rival", ["DROP TABLE t;", debit, "SELECT n FROM t WHERE id = 'a';"], "--- 70 (1 row)"),
    ("rival", ["BEGIN;", debit, "ROLLBACK;", "check"], "The result is not"),
    ("rival", ["DROP TABLE t;", "solution", "SELECT sum(n) FROM t;"], "205"),
    ("observe", ["DROP TABLE t;", "INSERT INTO t VALUES ('b', 2);"], "[x]"),
    ("observe", ["DROP TABLE t;", "SELECT 1;", "check"], "Expected: An insert fails."),
    ("query", ["DELETE FROM t;", "SELECT id FROM t WHERE n > 49 ORDER BY 1;"], "[x]"),
    ("tables", ["CREATE TABLE u (key int);", "CREATE TABLE v (k int);"], "column \"k\" specified"),
    ("tables", ["CREATE TABLE u (j int);", "CREATE TABLE u (k int);"], "in place of your"),
    (
      "tables", ["CREATE TABLE u (k int);", "CREATE TABLE v (j int);", "CREATE TABLE v (k int);"],
      "[x]"
    ),
    (
      "tables", ["CREATE TABLE u (j int);", "CREATE TABLE v (k int);", "CREATE TABLE u (k int);"],
      "[x]"
    ),
    ("commit", ["BEGIN;", "COMMIT;"], "It was empty."),
    ("commit", ["BEGIN;", "sql/B COMMIT;", "check"], "Not yet. The transaction in"),
    ("choice", [""], "Question skipped."),
    ("twice", ["SET z 1", "SET z 2"], "The second one."), ("twice", ["SET x 1", "SET y 1"], "[x]"),
    ("order", ["SET y 2", "SET x 1", "SET y 2"], "[x]"),
    (
      "quiet",
      ["INSERT INTO t VALUES ('d', 2);", "\(row.dropLast()) ON CONFLICT DO NOTHING;"], "[x]"
    ),
    ("sessions", ["sql/A \(row)", "sql/B \(timeout)"], "B has it."),
    (
      "sessions", ["sql/A \(row)", "sql/B \(timeout)", "sql/A \(row)", "sql/A \(timeout)"], "[x]"
    ),
    ("rival", ["sql/B BEGIN; LOCK t;", "DELETE FROM t;", debit], "[x]"),
    ("rival", ["sql/B BEGIN; LOCK t;", "TABLE t;", "DELETE FROM t;", debit], "[x]"),
    ("surplus", ["SET x 1", "SET y 1"], "Only y."),
    ("surplus", ["SET x 1", "SET y 1", "SETT"], ""),
    ("query", ["BEGIN;", "SELECT id FROM t WHERE n > 49 ORDER BY 1;"], "[x]"),
    ("query", [row], "is answered with a query"),
    (
      "crash", ["UPDATE t SET n = 0;", "UPDATE t SET n = 70 WHERE id = 'a';"], "Expected: a has 70"
    ),
    (
      "crash", ["UPDATE t SET n = 0;", "UPDATE t SET n = ascii(id) * 60 - 5750;"],
      "Expected: c is unchanged."
    ),
    // Values.
    ("pairs", ["SELECT count(id) * 1.0 AS many, n FROM t GROUP BY 2;"], "[x]"),
    ("pairs", ["SELECT n, count(*) + 1 AS many FROM t GROUP BY n;"], "in the column many"),
    ("pairs", ["SELECT n, count(*) FROM t GROUP BY n UNION ALL VALUES (5, 1);"], "repeats 1 row"),
    ("kinds", ["SELECT '2020-01-02'::timestamp, 0.00001, ARRAY[2.0, 1.0];"], "[x]"),
    ("kinds", ["SELECT '2020-01-02 01:00'::timestamp, 0.00001, ARRAY[2, 1];"], "wrong values"),
    ("columns", ["BEGIN; TABLE t; COMMIT;"], "[x]"),
    ("columns", ["UPDATE t SET n = n RETURNING *;"], "is answered with a query"),
    ("total", ["db.c.aggregate([{$group: {_id: null, n: {$sum: 1}}}])"], "[x]"),
    ("total", ["db.c.find({}, {_id: 0, none: 1}).limit(1)"], "returns 0 columns"),
    ("pairs", ["SELECT count(*) AS n, n AS count FROM t GROUP BY t.n;"], "different values"),
    ("crash", ["UPDATE t SET n = n + 1;"], "b has 130. Found: 101 101"),
    (
      "query", ["INSERT INTO t VALUES ('d', 70);", "SELECT id FROM t WHERE n > 50 ORDER BY 1;"],
      "lacks 1 row on a second"
    ),
    (
      "query",
      ["DELETE FROM t;", "CREATE VIEW v AS SELECT id FROM t WHERE n > 49;", "TABLE v ORDER BY 1;"],
      "[x]"
    ),
    ("total", ["const n = db.c.countDocuments()", "n"], "[x]"),
    ("columns", ["SELECT n, id FROM t;"], "the right columns in the wrong order"),
    (
      "fields",
      ["db.c.aggregate([{$group: {_id: '$k', m: {$avg: '$n'}}}, {$sort: {m: 1}}]).toArray()"], "[x]"
    ),
    (
      "fields", ["db.c.aggregate([{$group: {_id: '$k', m: {$max: '$n'}}}])"],
      "c (_id, k, n): 1 | a | 5 2 | a | 2 It gives: a | 5 Expected: a | 3.5"
    ),
    ("nodes", ["MATCH (p)--() RETURN p.n AS x;"], "relationships: no rows It gives: no rows"),
    ("buckets", [terms("mine", size: 5)], "[x]"), ("buckets", [terms("a", size: 1)], "lacks 1 row"),
    // The latest answer.
    ("pairs", ["SELECT DISTINCT 1 AS one, n FROM t;"], "A likely cause: Not distinct."),
    ("commit", ["TABLE t;", "SELEC;", "BEGIN;", "TABLE t;", "COMMIT;"], "It was empty."),
    ("commit", ["BEGIN;", "sql/main", row, "kv GET x", "check"], "is still open"),
    ("commit", [debit, "\\undo", "BEGIN;", "COMMIT;"], "It was empty."),
    ("harm", ["TABLE t;", "UPDATE t SET n = 1 + t.n;"], "A likely cause: Only one row."),
    ("harm", ["DELETE FROM t WHERE n = 5;", row], "would pass without DELETE FROM t"),
    ("read", ["SET x 1", "GET y"], "GET sets nothing."), ("read", ["SET x 1", "GET x"], ""),
    ("surplus", ["SET x 5", "SET y 5"], "Only y."),
    (
      "harm", ["TABLE t;", "UPDATE t SET n = n + 1;", "TABLE t;", "SELEC;", row],
      "run only this: sql> INSERT"
    ),
    ("harm", ["\\undo"], "it has not run"), ("harm", [debit, "\\rewind 2"], "it has not run"),
    ("harm", [debit, "\\undo"], "undone: UPDATE"),
    // Exploring.
    ("example", ["DELETE FROM t;", ""], "are undone: the lesson needs its own data here. sql>"),
    ("example", ["BEGIN;", "DELETE FROM t;", "sql/B", ""], "205"),
    ("choice", [row, "b", "check"], "The result is not"),
    // Words, choices and copied lines.
    ("choice", ["1"], "b) 1 Correct."), ("choice", ["3;"], "could mean several"),
    ("choice", ["2"], "b) 1 Correct."), ("choice", ["7"], "no such choice"),
    ("rival", ["Hint;"], "no hints"), ("rival", ["SELECT\n\\hint"], "no hints"),
    ("rival", ["RESET;"], "The data is back"), ("steps", ["reset;"], "The data is back"),
    ("steps", ["RESET"], "RESET RESET acts on the database"),
    ("rival", ["\\reset", "TABLE t;"], "does not exist"),
    ("rival", ["SELECT 7 AS\nhint;"], "hint ------ 7"), ("example", ["Next"], "205"),
    ("rival", ["\(debit.dropLast())\ncheck"], "[x]"),
    ("rival", ["\(debit.dropLast())\nhint"], "was discarded"),
    ("steps", ["  kv/B> SET x 1\n  > \\echo a\n  kv> SET y 2"], "[x]"),
    ("rival", ["  sql> UPDATE t SET n = n - 30\n  ....> WHERE id = 'a';"], "[x]"),
    ("rival", ["SELECT 'a\nsql> b';"], "sql> b"),
  ]

  private let output = TextBuffer()

  private func start(_ name: String) throws -> LessonPlayer {
    try LessonPlayer(
      Lesson(parsing: Self.head + #require(Self.exercises[name]), path: "f"),
      with: LessonFixture().configuration, on: Page(output, width: 80, rowsMax: nil),
      progress: .init())
  }

  @Test func `the first unmet goal is on the page or in the footer`() throws {
    let player = try start("steps")
    for line in ["SET x 1", "GET x", "SET y 3", "hint", "\\view wal", "check", "nonsense"] {
      _ = output.take()
      try player.receive(line)
      let shown = output.take() + player.footer.joined()
      #expect(shown.ranges(of: "Not yet. Expected: Both are set.").count == 1, "\(line): \(shown)")
    }
  }

  @Test func `unread feedback goes when the next answer is typed`() throws {
    let player = try start("query")
    player.page.rowsMax = 6
    try player.receive("SELECT g::text FROM generate_series(1, 9) g;")
    _ = output.take()
    player.page.rowsMax = 20
    try player.receive("SELECT id FROM t WHERE n > 49 ORDER BY 1;")
    #expect(output.text.contains("[x]") && !output.text.contains("Not yet"), "\(output.text)")
  }

  @Test func `an assignment shows no hidden rows`() throws {
    let player = try start("query")
    player.lesson.kind = .assignment
    try player.receive("SELECT id FROM t WHERE n > 50 ORDER BY 1;")
    #expect(output.text.contains("hidden") && !output.text.contains(/\bd\b/), "\(output.text)")
  }

  @Test func `the checks see that a statement was canceled`() throws {
    let player = try start("cancel")
    try player.receive("TABLE t;")
    player.cancelWait()
    #expect(output.text.contains("(canceled)"))
    try player.receive("SELECT 1;")
    #expect(player.progress.passed.isEmpty, "\(output.text)")
    for line in [Self.timeout, "TABLE t;"] { try player.receive(line) }
    #expect(!player.progress.passed.isEmpty, "\(output.text)")
  }

  @Test(arguments: attempts.indices)
  func `each attempt gets the expected verdict`(index: Int) throws {
    let (name, lines, expected) = Self.attempts[index]
    let player = try start(name)
    var response = ""
    for line in lines {
      _ = output.take()
      try player.receive(line)
      response = output.take().collapsingWhitespace
    }
    #expect(!response.contains("MGET"), "a check is never shown")
    #expect(
      expected.isEmpty ? !response.contains("Not yet") : response.contains(expected),
      "\(lines): \(response)")
    let passes = expected == "[x]" || expected.hasPrefix("run only this")
    #expect(response.contains("[x]") == passes, "\(lines): \(response)")
  }
}
