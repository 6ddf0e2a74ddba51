import Testing

/// Flows whose table or columns are renamed.
struct RenamedFlowTests {
  private let run = TimelineTests.Prompt()

  private func startFlow(by method: String) {
    if method == "shards" { run(#"\topology sql sharded"#) }
    run(
      "sql", "CREATE TABLE t (id int PRIMARY KEY, v text);", "INSERT INTO t VALUES (1, 'a');",
      #"\flow sql t to kv"# + (method == "shards" ? "" : " by \(method)"))
  }

  @Test(arguments: ["log", "trigger", "shards"], [true, false])
  func `a column that is renamed and renamed back keeps its name`(method: String, pauses: Bool) {
    startFlow(by: method)
    if pauses { run(#"\flow pause"#) }
    run("ALTER TABLE t RENAME v TO w;", "INSERT INTO t VALUES (2, 'b');")
    run("ALTER TABLE t RENAME w TO v;", #"\flow resume"#)
    #expect(run("kv HKEYS t:2").split(separator: "\n").sorted() == ["id", "v"])
    #expect(run("kv HGET t:1 v") == "a")
  }

  @Test(arguments: ["log", "trigger"])
  func `a new snapshot that has to wait for a transaction is retried`(method: String) {
    startFlow(by: method)
    run(#"\flow pause"#, "ALTER TABLE t RENAME v TO w;", "INSERT INTO t VALUES (2, 'b');")
    run("ALTER TABLE t RENAME w TO v;", #"\session b"#, "BEGIN;", "INSERT INTO t VALUES (3, 'c');")
    run(#"\session a"#, #"\flow resume"#, #"\session b"#, "COMMIT;")
    #expect(run("kv HGET t:2 v") == "b")
    #expect(run("INSERT INTO t VALUES (4, 'd');", "kv HGET t:4 v") == "d")
  }

  @Test func `a trigger's name does not replace another function`() {
    let long = String(repeating: "n", count: 58)
    run(
      "sql", "CREATE FUNCTION flow_t() RETURNS int RETURN 1;", "CREATE VIEW v AS SELECT flow_t();")
    for name in ["t", long + "a", long + "b"] { run("CREATE TABLE \(name) (id int PRIMARY KEY);") }
    #expect(run(#"\flow sql t to kv by trigger"#).contains("already exists"))
    #expect(run("TABLE v;") == "flow_t\n1")
    run("\\flow sql \(long)a to kv by trigger")
    #expect(run("\\flow sql \(long)b to kv by trigger").contains("already exists"))
    #expect(run("INSERT INTO \(long)a VALUES (1);", "kv EXISTS \(long)a:1") == "1")
  }

  @Test func `a trigger follows a renamed key`() {
    startFlow(by: "trigger")
    #expect(
      run("ALTER TABLE t RENAME id TO k;", "INSERT INTO t VALUES (2, 'b');", "kv HGET t:2 k") == "2"
    )
  }

  @Test(
    arguments: [
      ("INSERT INTO t VALUES (2, 'b');", ["t:1", "t:2"]), ("UPDATE t SET k = 3;", ["t:3"]),
      ("DELETE FROM t;", []), ("TRUNCATE t;", []),
    ],
    [
      ["BEGIN;", "COMMIT;"], ["BEGIN;", "ALTER TABLE t RENAME k TO id;", "COMMIT;"],
      [#"\flow pause"#, #"\flow resume"#],
      [#"\flow pause"#, "ALTER TABLE t RENAME k TO id;", #"\flow resume"#],
    ])
  func `a table can be written before its flow has seen a renamed key`(
    write: (statement: String, keys: [String]), surrounding: [String]
  ) {
    startFlow(by: "trigger")
    run(surrounding[0], "ALTER TABLE t RENAME id TO k;", write.statement)
    for line in surrounding.dropFirst() { run(line) }
    run("INSERT INTO t VALUES (9, 'z');")
    let keys = run("kv KEYS t:*").split(separator: "\n").map(String.init)
    #expect(keys.sorted() == write.keys + ["t:9"])
  }

  @Test func `a renamed table can be written, and loses its triggers with the flow`() {
    startFlow(by: "trigger")
    run(
      """
      CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN UPDATE u SET v = 'nested' WHERE id = NEW.id; RETURN NULL; END $$;
      """, "CREATE TRIGGER a AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION f();",
      "ALTER TABLE t RENAME TO u;", "INSERT INTO u VALUES (2, 'b');", "ALTER TABLE u RENAME TO t;")
    #expect(run("kv HGET t:2 v") == "nested")
    run("ALTER TABLE t RENAME TO u;", "TRUNCATE u;", #"\flow off"#)
    #expect(run("SELECT tgname FROM pg_trigger;") == "tgname\na")
  }

  @Test(arguments: ["log", "trigger"])
  func `a flow follows the table that takes over its name`(method: String) {
    startFlow(by: method)
    run("ALTER TABLE t RENAME TO u;", "CREATE TABLE t (id int PRIMARY KEY, v text);")
    run("INSERT INTO t VALUES (7, 'b');", "INSERT INTO u VALUES (2, 'b');")
    #expect(run("kv KEYS t:*") == "t:7")
  }
}
