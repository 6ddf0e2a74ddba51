import EngineAPI
import Rendering
import Shell
import Testing

/// Variables, comments and expected failures mean the same in every family and every tool.
@Suite struct ScriptReaderTests {
  private let harness = ImportHarness()

  @Test(arguments: [
    "sql\nSELECT 7 AS n \\gset", "kv\nSET k 7\nGET k \\gset n",
    "doc\ndb.t.insertOne({n: 7})\ndb.t.findOne() \\gset", "cypher\nRETURN 7 AS n \\gset",
    "cql\nSELECT (int)7 AS n FROM system.local \\gset",
    "search\nPUT /t/_doc/1 {\"n\": 7}\nGET /t/_source/1 \\gset",
    "search\nPUT /t/_doc/7?refresh\n{\"a\": 1} \\gset\n\\set n :_id",
    "cql\nSELECT (text)'7' AS n FROM system.local \\gset",
    "doc\ndb.t.insertOne({n: 7})\ndb.t.find() \\gset",
  ])
  func `gset sets a variable in every family`(script: String) {
    #expect(harness.reply(script + "\n\\echo got :n").hasSuffix("got 7"))
  }

  @Test func `words that were data stay data`() {
    #expect(harness.reply("kv\nSET note \\gset\nGET note").contains("gset"))
    #expect(harness.reply("SET tag #1\nGET tag").contains("#1"))
    #expect(harness.reply("\\set hf h f\nHSET :hf \\gset") == "1")
    #expect(harness.reply("EVAL \"return ARGV[1]\" 0 \\gset").contains("gset"))
    #expect(harness.reply("doc\n! true") == "false")
    #expect(harness.reply("var stream = 0;\n! stream && 42").hasSuffix("42"))
    #expect(harness.reply("42 // \\gset") == "42")
    _ = harness.reply(
      "sql\nCREATE TABLE t (a text);\n\\load 5/s INSERT INTO t VALUES ('a \\gset; b');")
    #expect(harness.reply("\\advance 1s\n\\load off\nSELECT min(a) FROM t;").hasSuffix("gset; b"))
    #expect(harness.reply("sql\nSELECT 5\n# 1;").hasSuffix("4"))
  }

  @Test(arguments: ["sql", "doc", "kv", "cql", "cypher", "search", "stream", "queue"])
  func `a comment works in every family`(family: String) {
    #expect(harness.reply("\(family)\n# it's a comment; (\n\\echo done") == "done")
  }

  @Test(arguments: [
    ("! SELECT 1/0;", true), ("! SELECT\n1/0;", true), ("! SELECT 1;", false),
    ("!(cluster) \\stop n9", true),
    // A typo counts only by its code.
    ("! INSRT;", false), ("!(42601) INSRT;", true), ("! TABLE t;", false),
    ("!(42P01) TABLE t;", true),
    ("!(23505) SELECT 1/0;", false), ("!(22012) SELECT 1;", false), ("! \\stpo n9", false),
    ("CREATE TABLE t ();\n! CREATE TABLE t ();", true), ("! kv INCR", false),
    ("! kv ICNR a", false),
    ("! doc db.t.nope()", false), ("doc\n!(TypeError) doc db.t.nope()", true),
    ("doc\n!(1) || 2", true),
    ("! cql TRUNCATE k.t;", false), ("! cypher CALL no.such();", false),
    ("! queue pubilsh q", false),
    ("! stream produce", false), ("! search GET /_serch", false), ("! search PTU /i", false),
    // A result can report a failure.
    ("search GET /missing/_doc/1", true), ("search POST /missing/_search", true),
    ("! search GET /missing/_doc/1", false), ("!(404) search GET /missing/_doc/1", true),
    ("search DELETE /missing", false),
    ("!(index_not_found_exception) search DELETE /missing", true),
    ("search PUT /i\nsearch PUT /i", false), ("search PUT /i\n! search PUT /i", true),
    ("search POST /i/_bulk\n{\"create\": {\"_id\": 1}}\n{}\n", true),
    ("search POST /i/_bulk?filter_path=items\n{\"update\": {\"_id\": 1}}\n{\"doc\": {}}\n", false),
    ("search POST /i/_bulk\n{\"update\": {\"_id\": 1}}\n{\"doc\": {}}\n", false),
    ("kv\nSET a x\nMULTI\nINCR a\nEXEC", false), ("kv\nSET a x\nMULTI\nINCR a\n! EXEC", true),
    ("doc db.runCommand({insert: 't', documents: [{_id: 1}, {_id: 1}]})", false),
    ("\\race\ncypher/A MERGE (:S);\ncypher/B MERGE (:S);\n! \\race end", false),
    ("\\race\ncypher/A MERGE (:S);\ncypher/B MERGE (:S);\n!(untested) \\race end", true),
    ("! SELECT 1/0;\nSELECT 1/0;", false), ("! \\echo fine", false),
    ("SELECT 1; # a note", true),
    ("\\compare serializable vs \"read committed\"\n! SELECT 1;", false),
    ("! \\topology sql rafft", false), ("! \\stop n9", false), ("! \\run no.sql", false),
    ("! \\connect nodb", false), ("!(3D000) \\connect nodb", true), ("! EXECUTE no;", false),
    ("! doc db.a.updateOne({}, {$sett: {a: 1}})", false),
    (#"! kv EVAL "return redis.call('GETT', 1)" 0"#, false),
    (#"! kv EVAL "return redis.error_reply('ERR sold out')" 0"#, true),
    (#"! search PUT /a/_doc/1 {"a": x}"#, false),
    ("doc db.a.insertOne({_id: 1})\n!(11000) doc db.a.insertOne({_id: 1})", true),
    (blocked(at: "REPEATABLE READ"), true), (blocked(at: "READ COMMITTED"), false),
  ])
  func `a marked statement must fail`(script: String, passes: Bool) {
    #expect(
      (harness.console.runText(script + "\n\\echo end") == .ok) == passes, "\(harness.errors.text)")
    #expect(harness.output.text.hasSuffix("end\n") == passes)
  }

  @Test(arguments: ["", "#! seed=1 clock=2027-01-04T14:00:00.000Z\n", "#! fails sql/B\n"])
  func `a statement that fails after a wait sets the status`(start: String) {
    let script = start + Self.blocked(at: "REPEATABLE READ").replacing("! ", with: "")
    #expect(harness.console.runText(script) == .ok)
    #expect(harness.console.awaitAll() == (start.contains("fails") ? .ok : .statementFailed))
  }

  private static func blocked(at level: String) -> String {
    """
    CREATE TABLE t AS SELECT 1 AS v;
    sql/A BEGIN; UPDATE t SET v = 2;
    sql/B BEGIN ISOLATION LEVEL \(level);
    ! sql/B UPDATE t SET v = 3;
    sql/A COMMIT;
    """
  }

  @Test func `a long statement of a race ends at the next session`() {
    let sum = String(repeating: "\n + 1", count: 40)
    _ = harness.reply("CREATE TABLE t AS SELECT 0 AS v;")
    let output = harness.reply(
      "\\race\nsql/A UPDATE t SET v = v\(sum)\nsql/B UPDATE t SET v = v * 2\n\\race end")
    #expect(output.contains("orders") && !output.contains("ERROR"))
  }

  @Test func `a workload has variables, and an operation has gset`() {
    _ = harness.reply(
      "file w reference sql\\nlist f SELECT :k * 2\\nrequire Twice.\\nrun f SELECT 1 AS a")
    let script =
      "\\operation f sql SELECT 21 AS v \\gset\n\\operation f then SELECT :v * 2\n\\set k 21\n\\judge w"
    #expect(harness.reply(script).contains("1 of 1 requirement held"))
  }

  @Test func `a comparison keeps a variable for each side`() {
    let script = """
      CREATE TABLE t AS SELECT 1 AS v;
      \\compare "read committed" vs "repeatable read"
      sql/A BEGIN;
      sql/A SELECT v FROM t;
      sql/B UPDATE t SET v = 50;
      sql/A SELECT v FROM t \\gset
      """
    _ = harness.reply(script)
    let output = harness.reply("sql/A SELECT :v + 700 AS sum;")
    #expect(output.contains("750") && output.contains("701"))
  }

  @Test func `a load reads a value and writes it back`() {
    _ = harness.reply("CREATE TABLE t AS SELECT 0 AS v;")
    _ = harness.reply("\\set v 0")
    _ = harness.reply("\\load 10/s clients=1 SELECT v FROM t \\gset; UPDATE t SET v = :v + 1;")
    #expect(harness.reply("\\advance 1s\n\\load off\nSELECT v >= 9 FROM t;").hasSuffix("t"))
  }

  @Test func `a race takes the variables and comments of a script`() {
    let script = """
      CREATE TABLE t AS SELECT 0 AS v;
      \\set step 1
      \\race
      # two increments
      sql/A SELECT v FROM t \\gset
      sql/A UPDATE t SET v = :v + :step;
      sql/B SELECT v FROM t \\gset
      sql/B UPDATE t SET v = :v + :step;
      \\race end
      """
    #expect(harness.reply(script).contains("lost update"))
  }

  @Test func `leaving goes through the modes from the inside`() {
    _ = harness.reply("\\compare \"read committed\" vs serializable")
    #expect(harness.console.leaveMode() && !harness.console.leaveMode())
    _ = harness.reply("\\race\nsql/A SELECT 1;")
    #expect(harness.console.leaveMode() && !harness.console.leaveMode())
    #expect(harness.reply("SELECT 41 + 1;").hasSuffix("42"))
  }
}
