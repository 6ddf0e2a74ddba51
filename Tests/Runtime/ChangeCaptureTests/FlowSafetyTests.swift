import DocumentFamily
import EngineAPI
import KeyValueFamily
import SQLFamily
import SearchFamily
import StreamFamily
import Testing
import WideColumnFamily

@testable import ChangeCapture
@testable import Demos

/// A flow keeps distinct rows distinct, follows ALTER TABLE, and modifies only its own data.
@Suite struct FlowSafetyTests {
  private let databases = MemoryDatabases(
    families: [
      sqlFamily, documentFamily, keyValueFamily, searchFamily, streamFamily, wideColumnFamily,
    ], seed: 1)
  private static let captures: [ChangeFlow.Capture] = [.log, .trigger]

  /// - Parameter lines: statements, each prefixed with its family name.
  private func run(_ lines: String...) throws {
    for line in lines {
      let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
      _ = try databases.run(parts[1], in: parts[0])
    }
  }

  private func start(_ family: String = "sql", by capture: ChangeFlow.Capture? = nil) throws
    -> ChangeFlow
  {
    let targets = ["kv", "search", "cql", "doc"].filter { $0 != family }
    var flow = try ChangeFlow(
      from: family, "t", to: targets, by: capture, among: databases.families)
    try flow.begin(databases)
    advance(&flow)
    return flow
  }

  private func advance(_ flow: inout ChangeFlow) {
    flow.advance(databases)
    let claim = flow.viewModel(databases).claim?.words ?? ""
    #expect(claim.hasSuffix("have received every change to t"), "\(claim)")
  }

  private func keys() throws -> [String] {
    guard case .reply(.array(let keys)) = try databases.run("KEYS t:*", in: "kv") else { return [] }
    return keys.map {
      if case .bulk(let key) = $0 { String(decoding: key, as: UTF8.self) } else { "" }
    }
    .sorted()
  }

  private func text(_ script: String) throws -> String {
    if case .value(.text(let text)) = try databases.run(script, in: "doc") { text } else { "" }
  }

  /// Returns the row counts in kv, search, cql and doc.
  private func counts() throws -> [Int?] {
    try run("search POST /t/_refresh")
    guard case .response(let response) = try databases.run("GET /t/_count", in: "search")
    else { return [] }
    return [
      try keys().count, Int(try JSON(parsing: response.body)["count"]?.serialized() ?? ""),
      try databases.rows("SELECT * FROM flow.t", in: "cql").count,
      Int(try text("String(db.t.countDocuments())")),
    ]
  }

  @Test(arguments: captures)
  func `source keys map one-to-one to target keys`(capture: ChangeFlow.Capture) throws {
    try run(
      "sql CREATE TABLE t (tenant text, id text, t int, PRIMARY KEY (tenant, id))",
      #"sql INSERT INTO t VALUES ('a,b', 'c'), ('a', 'b,c'), ('"a,b"', 'c'), ('a', 'b'), ('a', '')"#
    )
    var flow = try start(by: capture)
    try run("sql UPDATE t SET t = 1")
    advance(&flow)
    #expect(try counts() == [5, 5, 5, 5])
    #expect(
      try keys() == [#"t:"\"a,b\"",c"#, #"t:"a,b",c"#, #"t:a,"""#, #"t:a,"b,c""#, "t:a,b"])
    try run("sql DELETE FROM t")
    advance(&flow)
    #expect(try counts() == [0, 0, 0, 0])
  }

  private static let table = "CREATE TABLE t (id int PRIMARY KEY, v int)"
  private static let row = "INSERT INTO t VALUES (1, 1)"
  /// The statements before and after the flow starts. They leave one row, in which `v` is 2.
  private static let updates: [[[String]]] = [
    [
      ["CREATE TABLE t (id int, v int, PRIMARY KEY (id) INCLUDE (v))", row], ["UPDATE t SET v = 2"],
    ],
    [[table, "ALTER TABLE t REPLICA IDENTITY FULL", row], ["UPDATE t SET v = 2"]],
    [[table, row], ["SET search_path = s", "UPDATE public.t SET v = 2"]],
    [[table, row], ["SET session_replication_role = replica", "UPDATE t SET v = 2"]],
    [
      ["CREATE TABLE t (id timestamptz PRIMARY KEY, v int)", "INSERT INTO t VALUES ('epoch', 1)"],
      ["SET TIME ZONE 9", "UPDATE t SET v = 2"],
    ],
    [
      [
        table,
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS "
          + "'BEGIN UPDATE t SET v = 2; DELETE FROM t WHERE id = 2; RETURN NULL; END'",
        "CREATE TRIGGER a AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()",
      ], ["INSERT INTO t VALUES (1, 1), (2, 1)"],
    ],
  ]

  @Test(arguments: updates, captures)
  func `an update replaces the copy of its row`(statements: [[String]], capture: ChangeFlow.Capture)
    throws
  {
    for statement in statements[0] { try run("sql " + statement) }
    var flow = try start(by: capture)
    for statement in statements[1] + ["RESET ALL"] { try run("sql " + statement) }
    advance(&flow)
    #expect(try counts() == [1, 1, 1, 1])
    #expect(try text("String(db.t.findOne().v)") == "2")
  }

  @Test(arguments: [
    "CREATE TABLE c () INHERITS (t)", "ALTER TABLE t REPLICA IDENTITY NOTHING",
    "ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (id) DEFERRABLE",
  ])
  func `a flow needs a key that identifies every change`(statement: String) throws {
    try run("sql " + Self.table, "sql " + statement)
    let error = #expect(throws: EngineError.self) { try start() }
    #expect(error?.message.hasSuffix("cannot be identified") == true)
  }

  @Test func `ids of different types stay different`() throws {
    try run(
      """
      doc const hex = "65a000000000000000000001", day = new Date(1.7e12);
      db.t.insertMany([1, "1", '"1"', true, "true", null, "null", "", ObjectId(hex), hex, day,
        "2023-11-14T22:13:20Z", {a: 1}, '{"a": 1}', {a: hex}, {a: ObjectId(hex)}]
        .map(_id => ({_id})))
      """)
    var flow = try start("doc")
    #expect(try counts() == [16, 16, 16, 16])
    try run("doc db.t.deleteMany({_id: {$type: 'string'}})")
    advance(&flow)
    #expect(try counts() == [8, 8, 8, 8])
    try run("doc db.t.drop(); db.t.insertOne({_id: 1})")
    advance(&flow)
    #expect(try counts() == [1, 1, 1, 1])
  }

  /// A snapshot reads 100 rows at a time, and continues after the last key.
  @Test(arguments: [
    ("int", "n"), ("float8", "n * 0.1"), ("numeric", "1e30 + n / 1000.0"), ("char(4)", "n"),
    ("bit(8)", "n::bit(8)"), ("jsonb", "to_jsonb(n::text)"), ("text", #"'\''"' || n"#),
    ("pair", "ROW(n, 'a b')::pair"), ("int[]", "('[0:0]={' || n || '}')::int[]"),
  ])
  func `a snapshot sends every row once, whatever its key`(type: String, key: String) throws {
    try run(
      "sql CREATE TYPE pair AS (a int, b text)", "sql CREATE DOMAIN required AS int NOT NULL",
      "sql CREATE TABLE t (id \(type) PRIMARY KEY\(type == "int" ? "" : ", v required DEFAULT 1"))",
      "sql INSERT INTO t (id) SELECT \(key) FROM generate_series(1, 110) n")
    var flow = try ChangeFlow(from: "sql", "t", to: ["kv"], among: databases.families)
    try flow.begin(databases)
    advance(&flow)
    #expect(flow.viewModel(databases).stations.map(\.changeCount) == [0, 110, 110])
    #expect(try keys().count == 110)
  }

  @Test func `a snapshot that cannot advance stops`() throws {
    try run(
      "sql CREATE TABLE t (id float8 PRIMARY KEY)", "sql SET extra_float_digits = -14",
      "sql INSERT INTO t SELECT 1 + n * 0.001 FROM generate_series(1, 110) n")
    var flow = try ChangeFlow(from: "sql", "t", to: ["kv"], among: databases.families)
    try flow.begin(databases)
    flow.advance(databases)
    #expect(flow.viewModel(databases).claim?.words.contains("cannot continue") == true)
  }

  @Test(arguments: captures)
  func `TRUNCATE deletes only the rows that the flow wrote`(capture: ChangeFlow.Capture) throws {
    try run("sql CREATE TABLE t AS SELECT generate_series(1, 130) id")
    try run("sql ALTER TABLE t ADD PRIMARY KEY (id)")
    var flow = try start(by: capture)
    try run(
      "kv SET t:next 7", "search PUT /t/_doc/mine {}", "cql INSERT INTO flow.t (id) VALUES (-1)",
      "doc db.t.insertOne({_id: 'mine'})", "sql TRUNCATE t", "sql INSERT INTO t VALUES (2)")
    advance(&flow)
    #expect(try counts() == [2, 2, 2, 2])
    #expect(try keys() == ["t:2", "t:next"])
  }

  @Test(arguments: [
    "kv SET t:1 mine", "kv SET flow:t mine", "search PUT /t/_doc/1 {}",
    "doc db.t.insertOne({_id: 1})", "stream topic create t partitions=3", "stream produce t mine",
  ])
  func `a flow is rejected if its target names are in use`(line: String) throws {
    try run("sql CREATE TABLE t (id int PRIMARY KEY)")
    if line.hasPrefix("stream produce") { try run("stream topic create t partitions=1") }
    try run(line)
    #expect(#expect(throws: EngineError.self) { try start() }?.category == .conflict)
    #expect(try databases.rows("SELECT * FROM pg_replication_slots", in: "sql").isEmpty)
  }

  @Test(arguments: captures)
  func `targets follow ALTER TABLE, even while no flow is running`(capture: ChangeFlow.Capture)
    throws
  {
    try run("sql CREATE TABLE t (id int PRIMARY KEY, a int)", "sql INSERT INTO t VALUES (1, 2)")
    var flow = try start(by: capture)
    func expect(_ json: String, _ column: String, _ value: String) throws {
      #expect(try text("JSON.stringify(db.t.find({}, {_id: 0, id: 0}).toArray())") == json)
      #expect(try databases.rows("SELECT \(column) FROM flow.t", in: "cql") == [[value]])
      #expect(try counts() == [1, 1, 1, 1])
    }
    try run("sql ALTER TABLE t ADD b int DEFAULT 5")
    #expect(flow.viewModel(databases).claim?.words == "1 change is waiting in sql")
    advance(&flow)
    try expect(#"[{"a":2,"b":5}]"#, "b", "5")
    try run("sql ALTER TABLE t ALTER a TYPE int USING a * 10")
    advance(&flow)
    try expect(#"[{"a":20,"b":5}]"#, "a", "20")
    try run("sql ALTER TABLE t DROP b", "sql ALTER TABLE t RENAME a TO c")
    flow = try start(by: capture)
    try expect(#"[{"c":20}]"#, "c", "20")
    try run("sql DROP TABLE t")
    flow.advance(databases)
    #expect(flow.viewModel(databases).claim?.words.contains("does not exist") == true)
    try run("sql CREATE TABLE t (id int PRIMARY KEY, c int)", "sql INSERT INTO t VALUES (9, 3)")
    advance(&flow)
    try expect(#"[{"c":3}]"#, "c", "3")
    try run("sql ALTER TABLE t ALTER c TYPE bigint")
    flow.advance(databases)
    #expect(flow.viewModel(databases).claim?.words.contains("DROP TABLE flow") == true)
    try run("cql DROP TABLE flow.t")
    advance(&flow)
    try expect(#"[{"c":3}]"#, "c", "3")
  }

  @Test(arguments: captures)
  func `rows deleted while a flow is stopped are removed when it restarts`(
    capture: ChangeFlow.Capture
  )
    throws
  {
    try run("sql CREATE TABLE t (id int PRIMARY KEY)", "sql INSERT INTO t VALUES (1), (2)")
    try start(by: capture).end(databases)
    try run("sql DELETE FROM t WHERE id = 1")
    _ = try start(by: capture)
    #expect(try counts() == [1, 1, 1, 1])
  }
}
