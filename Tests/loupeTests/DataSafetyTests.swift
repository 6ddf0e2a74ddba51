import Testing

/// Workbench commands lose no data, and warn when writes are not persisted.
@Suite struct DataSafetyTests {
  /// An import that fails, and the statements whose results it must not change.
  struct FailedImport: Sendable, CustomTestStringConvertible {
    var family: String
    var file: String
    var content: String
    var setup: [String] = []
    var questions: [String]

    var testDescription: String { "\(family) \(file) \(setup.count)" }
  }

  private static let many = (1...1500).map { "{\"_id\": \($0), \"n\": \($0)}\n" }.joined()
  private static let documents = ["db.t.find().toArray()", "db.getCollectionNames()"]
  private static let hits = [
    "POST /_refresh?filter_path=none", "GET /_search?filter_path=hits.hits", "GET /_mapping",
  ]
  static let imports = [
    FailedImport(family: "doc", file: "t.jsonl", content: many + many, questions: documents),
    FailedImport(
      family: "doc", file: "t.json", content: many + "{\"_id\": ",
      setup: ["db.t.insertOne({_id: 0})"], questions: documents),
    FailedImport(
      family: "doc", file: "t.metadata.json",
      content: #"{"indexes": [{"key": {"a": "nonsense"}, "name": "a"}]}"#, questions: documents),
    FailedImport(
      family: "search", file: "t.jsonl", content: "{\"n\": 1}\n{\"n\": \"x\"}\n", questions: hits),
    FailedImport(
      family: "search", file: "t.ndjson",
      content: """
        {"index": {"_id": "1"}}
        {"n": 10, "added": true}
        {"delete": {"_id": "2"}}
        {"index": {"_id": "3"}}
        {"n": 3}
        {"index": {"_id": "4"}}
        {"n": "x"}

        """, setup: [#"PUT /t/_doc/1 {"n": 1}"#, #"PUT /t/_doc/2 {"n": 2}"#],
      questions: [hits[0], "GET /_search?sort=n&filter_path=hits.hits", hits[2]]),
    FailedImport(
      family: "cypher", file: "t.graphml",
      content: #"<graphml><graph><node id="a"/><edge source="a" target="b"/></graph></graphml>"#,
      questions: ["MATCH (n) RETURN count(n);"]),
  ]

  @Test(arguments: imports)
  func `a failed import leaves nothing behind`(row: FailedImport) throws {
    let home = try ScratchHome([row.file: row.content])
    let options = ["data", "--family", row.family]
    try home.run(lines: row.setup, options)
    let before = try home.run(lines: row.questions, options)
    let result = try home.run(options + ["-c", "\\import \(row.file)"])
    #expect(result.status == 1, "\(result.output)")
    #expect(try home.run(lines: row.questions, options) == before)
  }

  @Test func `an import keeps the limit of a capped collection`() throws {
    let output = try ScratchHome(["t.jsonl": Self.many]).run(
      lines: [
        "db.createCollection('t', {capped: true, size: 9999, max: 2})", "\\import t.jsonl",
        "db.t.find().toArray().map(d => d.n).join()",
      ], ["--family", "doc"])
    #expect(output.hasSuffix("\"1499,1500\"\n"), "\(output)")
  }

  @Test func `an import keeps an existing queue`() throws {
    let home = try ScratchHome(["jobs.csv": "id\n1\n2\n"])
    let output = try home.run(
      lines: [
        "queue.declare jobs x-max-priority=3", "\\import jobs.csv", "rabbitmqctl list_queues",
      ],
      ["--family", "queue"])
    #expect(output.contains("jobs\t2"), "\(output)")
  }

  @Test(arguments: [["\\fork try"], ["\\fork try", "\\topology kv raft"]])
  func `an in-memory copy warns that its writes are not saved to the folder`(lines: [String]) throws
  {
    let home = try ScratchHome()
    #expect(try home.run(lines: ["\\save data"] + lines).contains("are not saved in data"))
    #expect(try !home.run(lines: lines).contains("not saved"))
    let output = try home.run(lines: lines + ["SET a 4711", "\\save later", "GET a"])
    #expect(output.contains("are not saved in later") && output.hasSuffix("4711\n"), "\(output)")
  }

  @Test func `a crash does not restore keys that belong to other shards`() throws {
    let output = try ScratchHome().run(lines: [
      "MSET a 1 b 2 c 3 d 4", "\\topology kv sharded", "\\crash", "DBSIZE",
    ])
    #expect(output.hasSuffix("\n4\n"), "\(output)")
  }

  @Test func `undo reverts an ALTER TABLE that a flow has followed`() throws {
    let output = try ScratchHome().run(
      lines: [
        "CREATE TABLE t (id int PRIMARY KEY);", "\\flow sql t to kv", "INSERT INTO t VALUES (1);",
        "kv PING", "INSERT INTO t VALUES (2);", "kv PING", "ALTER TABLE t ADD n int DEFAULT 4;",
        "kv PING", "\\undo", "kv PING", "\\undo", "kv EXISTS t:1 t:2", "kv HLEN t:1",
      ], ["--family", "sql"])
    #expect(output.hasSuffix("\n1\n1\n"), "\(output)")
  }

  @Test func `a flow is rejected if another one writes to the same names`() throws {
    let output = try ScratchHome().run(lines: [
      "sql CREATE TABLE t (id int PRIMARY KEY);", "\\flow sql t to kv", "\\flow doc T to search",
    ])
    #expect(output.contains("T would be written under the same names as t of sql"), "\(output)")
  }

  @Test func `a project's folders are not taken for data`() throws {
    let home = try ScratchHome(["sql/schema.sql": "SELECT 1;", "kv.cluster/1/notes": "kept"])
    let refusals = try home.run(lines: ["\\save .", "\\open ."])
    #expect(refusals.contains("Name a new folder") && refusals.contains("not a Loupe data folder"))
    let lines = ["\\topology kv raft", "SET a 1", "\\fork drop @raft", "\\reset sql"]
    #expect(try !home.run(lines: lines, ["."]).contains("ERROR"))
    #expect(try home.run(shell: "cat sql/*.sql kv.cluster/*/*").output == "SELECT 1;kept")
  }

  @Test(arguments: ["rm sql/wal-0*", "rm sql/wal-*", "rm sql/wal-* sql/inventory-*"])
  func `a folder without its log does not look empty`(damage: String) throws {
    let home = try ScratchHome()
    try home.run(lines: ["sql CREATE TABLE t ();", "kv SET a 4711"], ["."])
    _ = try home.run(shell: damage)
    let output = try home.run(lines: ["\\open .", "kv GET a", "sql SELECT 1;"])
    #expect(output.contains(/'sql\S*' (is|are) missing/), "\(output)")
    #expect(output.contains("\n4711\n"), "\(output)")
  }

  @Test func `a cluster opens although its standalone data does not`() throws {
    let home = try ScratchHome()
    try home.run(lines: ["SET a 1", "\\topology raft", "SET a 4711"], ["data"])
    _ = try home.run(shell: "rm data/kv/log-0*")
    let lines = ["\\fork main", "\\topology sharded", "\\topology standalone", "\\save copy"]
    let output = try home.run(lines: ["PING"] + lines + ["GET a"], ["data"])
    #expect(
      output.matches(of: /ERROR.*is missing/).count == 4 && output.hasSuffix("4711\n"), "\(output)")
  }

  @Test func `a save that cannot open a family leaves no folder behind`() throws {
    let home = try ScratchHome(["data/doc": "not a folder"])
    let (status, _) = try home.run(["data", "-c", "SET a 1", "-c", "\\save copy"])
    #expect(status != 0)
    #expect(try home.run(shell: "ls").output == "data\n")
  }
}
