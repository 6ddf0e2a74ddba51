import Foundation
import Testing

/// Tests `\compare`: the output of each side and the checker's verdict on it.
@Suite struct CompareTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var family: String
    /// The script's lines, separated by ` / `.
    var script: String
    /// For each side: the anomaly, `yes` or `not checked`.
    var verdicts: [String]

    init(_ name: String, _ family: String, _ script: String, _ verdicts: String...) {
      (testDescription, self.family, self.script, self.verdicts) = (name, family, script, verdicts)
    }
  }

  static let table =
    "CREATE TABLE t (id int PRIMARY KEY, v int); / INSERT INTO t VALUES (1, 10), (2, 10); / "
  static let skew =
    table + "\\compare \"read committed\" vs \"repeatable read\" vs serializable / "
    + "sql/A BEGIN; / sql/B BEGIN; / sql/A SELECT count(*) FROM t; / "
    + "sql/B SELECT count(*) FROM t; / sql/A DELETE FROM t WHERE id = 1; / "
    + "sql/B DELETE FROM t WHERE id = 2; / sql/A COMMIT; / sql/B COMMIT;"
  static let levels = table + "\\compare \"read committed\" vs \"repeatable read\" / "
  static let clusters = "\\compare raft vs \"replicas sync\" / "
  static let partition =
    "\\compare raft vs \"quorum r=1 w=1\" / SET x 1 / \\partition n1 | n2 n3 / "
    + "kv@n2 SET x 2 / kv@n1 GET x"

  static let rollback =
    "\\compare w:1 vs w:majority / \\partition n1 / db.t.insertOne({_id: 1}) / \\advance 30s"

  static let merges =
    "\\compare \"quorum r=1 w=1\" vs \"quorum r=1 w=1 merge=crdt\" / \\partition n1 / "
  static let unconfirmed =
    "\\compare \"replicaset w:majority\" vs \"replicaset w:majority readConcern:majority\" / "
    + "db.t.insertOne({_id: 1}) / \\partition n1 / "
    + "doc/A@n1 db.t.insertOne({_id: 2}, {writeConcern: {w: 'majority', wtimeout: 100}}) / "
    + "doc/B@n1 db.t.find() / \\advance 15s / db.t.insertOne({_id: 3})"

  static let cases: [Case] = [
    Case(
      "a read of a write that is rolled back", "doc", unconfirmed + " / db.t.find()", "dirty read",
      "yes"),
    Case("the same, found by the final read", "doc", unconfirmed, "dirty read", "yes"),
    Case(
      "a merge that drops a write which nothing reads", "kv",
      merges + "kv@n1 SADD s a / kv@n2 SADD s b", "lost write", "yes"),
    Case(
      "a stale read after a crash", "cql",
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}; "
        + "/ CREATE TABLE k.t (a int PRIMARY KEY); / \\compare \"cluster hints=off commitlog_sync=batch; ONE\" "
        + "vs \"cluster hints=off commitlog_sync=batch; QUORUM\" / \\partition n3 / "
        + "INSERT INTO k.t (a) VALUES (1); / \\heal / \\crash / cql@n3 SELECT a FROM k.t WHERE a = 1; / "
        + "SELECT a FROM k.t USING CONSISTENCY ALL;",
      "stale read", "yes"),
    Case(
      "a search before the refresh", "search",
      "PUT /t / \\compare default vs 'PUT /t/_settings {\"refresh_interval\": \"30s\"}' / "
        + "PUT /t/_doc/1 {} / \\advance 2s / GET /t/_count", "yes", "stale read"),
    Case(
      "commands that only a cluster has", "doc",
      "\\compare \"cluster shards=2; sh.shardCollection('test.t', {_id: 1})\" vs \"cluster shards=2\" / "
        + "sh.shardCollection('test.u', {_id: 1}) / db.t.insertOne({_id: 1}) / db.t.find()", "yes",
      "yes"),
    Case(
      "a temporary table that a failover drops", "sql",
      clusters + "CREATE TEMP TABLE s AS SELECT 1 AS n; / \\stop n1 / \\advance 15s / SELECT 1; / "
        + "SELECT n FROM s;", "yes", "yes"),
    Case(
      "a search in a new index", "search",
      "\\compare default vs cluster / PUT /t/_doc/1 {} / GET /t/_count", "stale read", "stale read"),
    Case("no statement", "kv", clusters + "\\advance 1s", "not checked", "not checked"),
    Case(
      "a key that expires while the cluster heals", "kv",
      merges + "kv@n2 SET a 1 PX 300", "yes", "yes"),
    Case("a rollback that nothing reads", "doc", rollback, "lost write", "yes"),
    Case("a rollback that is read", "doc", rollback + " / db.t.find()", "lost write", "yes"),
    Case("a rollback that is undone", "doc", rollback + " / \\undo", "yes", "yes"),
    Case("a rollback that is redone", "doc", rollback + " / \\undo / \\redo", "lost write", "yes"),
    Case(
      "a crash that nothing reads", "kv",
      "\\compare appendfsync=always vs appendfsync=no / SET a 1 / \\crash", "yes", "lost write"),
    Case(
      "acknowledgments", "stream",
      "topic.create t / \\compare acks=1 vs \"cluster acks=all\" / produce t a", "yes", "yes"),
    Case(
      "named data centers", "cql",
      "\\compare LOCAL_QUORUM vs EACH_QUORUM / CREATE KEYSPACE k WITH replication = "
        + "{'class': 'NetworkTopologyStrategy', 'datacenter1': 3, 'datacenter2': 3}; / "
        + "CREATE TABLE k.t (a int PRIMARY KEY); / \\advance 1s / \\partition n1 n2 n3 / "
        + "cql@n1 INSERT INTO k.t (a) VALUES (1); / cql@n4 SELECT a FROM k.t WHERE a = 1;",
      "stale read", "yes"),
    Case(
      "different families", "sql",
      "\\compare \"kv quorum r=1 w=1\" vs \"doc raft\" / SET x 1 / doc db.t.insertOne({}) / "
        + "\\undo / doc db.t.find() / \\partition n1 / kv@n2 SET x 2 / kv@n1 GET x", "stale read",
      "yes"),
    Case(
      "a load that overwrites a typed write", "kv",
      clusters + "SET a 1 / SET a 2 / \\load 5/s SET a 1 / \\advance 1s / GET a", "not checked",
      "not checked"),
    Case(
      "a write that the cluster cannot route", "kv",
      "\\compare standalone vs cluster / MSET a 1 b 2 / GET a", "yes", "yes"),
    Case("write skew", "sql", skew, "write skew", "write skew", "yes"),
    Case("going back", "sql", skew + " / \\undo", "yes", "yes", "yes"),
    Case("going forward", "sql", skew + " / \\undo / \\redo", "write skew", "write skew", "yes"),
    Case("another ending", "sql", skew + " / \\undo / sql/B ROLLBACK;", "yes", "yes", "yes"),
    Case(
      "a blocked update", "sql",
      levels + "sql/A BEGIN; / sql/B BEGIN; / sql/A SELECT v FROM t; / sql/B SELECT v FROM t; / "
        + "sql/A UPDATE t SET v = 11; / sql/B UPDATE t SET v = 11; / sql/A COMMIT; / sql/B COMMIT;",
      "lost update", "yes"),
    Case(
      "a delete that finds its row changed", "sql",
      levels + "INSERT INTO t VALUES (8, 8), (9, 9); / sql/A BEGIN; / "
        + "sql/A UPDATE t SET v = v + 1 WHERE id > 7; / sql/B DELETE FROM t WHERE v = 9; / "
        + "sql/A COMMIT; / SELECT * FROM t;", "serialization anomaly", "yes"),
    Case(
      "a message that a stopped node had", "queue",
      "\\compare \"cluster; queue.declare j durable\" vs \"cluster; queue.declare j durable "
        + "x-queue-type=quorum\" / publish j one persistent / \\stop n1 / \\start n1 / "
        + "\\advance 10s / get j", "missing message", "yes"),
    Case(
      "a changed row", "sql",
      levels + "\\session A / BEGIN; / SELECT v FROM t; / sql/B UPDATE t SET v = 12; / "
        + "SELECT v FROM t; / COMMIT;", "non-repeatable read", "yes"),
    Case(
      "a new row", "sql",
      levels + "sql/A / BEGIN; / SELECT v FROM t; / sql/B INSERT INTO t VALUES (3, 3); / "
        + "SELECT v FROM t; / COMMIT;", "phantom read", "yes"),
    Case(
      "a sequence value that an open transaction took", "sql",
      levels + "CREATE SEQUENCE s; / sql/A BEGIN; / sql/A SELECT nextval('s'); / "
        + "sql/B SELECT nextval('s'); / sql/A SELECT nextval('s'); / sql/A COMMIT;", "not checked",
      "not checked"),
    Case(
      "clock and randomness", "sql",
      table + clusters + "SELECT now(), gen_random_uuid(), random() < 0.5 FROM t;", "yes", "yes"),
    Case(
      "a read between going back and forward", "kv",
      clusters + "SET a 1 / DEL a / \\back / GET a / \\forward / GET a", "yes", "yes"),
    Case("a partition", "kv", partition, "yes", "stale read"),
    Case(
      "a timed-out write that takes effect", "kv",
      "\\compare \"quorum r=2 w=3\" vs raft / SET x 1 / \\partition n1 n2 | n3 / SET x 2 / GET x",
      "yes", "yes"),
    Case(
      "fsync", "kv",
      "\\compare \"appendfsync always\" vs \"appendfsync no\" / SET a 1 / \\crash / GET a", "yes",
      "lost write"),
    Case(
      "expiry in cluster time", "kv",
      clusters + "SET a 1 EX 5 / \\advance 10s / GET a / XADD s * a 1 / XRANGE s - +", "yes", "yes"),
    Case(
      "a clock that is restored", "kv",
      clusters + "SET a 1 EX 50 / SET b 1 / \\clock +60s / \\undo / GET a", "yes", "yes"),
    Case("random members", "kv", clusters + "SADD s a b / SPOP s / SMEMBERS s", "yes", "yes"),
    Case("a status command", "kv", clusters + "SET a 1 / WAIT 2 100", "not checked", "not checked"),
    Case(
      "generated IDs", "doc", clusters + "db.t.insertOne({at: new Date()}) / db.t.find()", "yes",
      "yes"),
    Case(
      "consistency levels", "cql",
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}; "
        + "/ USE k; / CREATE TABLE t (a int PRIMARY KEY); / "
        + "\\compare \"cluster; QUORUM\" vs \"cluster; ONE\" / \\partition n1 | n2 n3 / "
        + "cql@n2 INSERT INTO t (a) VALUES (1); / cql@n1 SELECT a FROM t WHERE a = 1;", "yes",
      "stale read"),
  ]

  private func run(_ script: String, _ family: String, files: [String: String] = [:]) throws
    -> String
  {
    let lines = script.replacingOccurrences(of: " / ", with: "\n") + "\n"
    return try ScratchHome(files.merging(["s.txt": lines]) { $1 })
      .run(shell: "loupe run s.txt --keep-going --seed 1 --clock virtual --family \(family)").output
  }

  @Test(arguments: cases)
  func `the checker names the anomaly, and only a real one`(example: Case) throws {
    let output = try run(example.script + " / \\format json / \\compare off", example.family)
    let line = try #require(output.split(separator: "\n").last)
    let view = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
    let sides = (view?["data"] as? [String: Any])?["verdicts"] as? [[String: Any]] ?? []
    let verdicts = sides.map { side in
      side["anomaly"] as? String
        ?? ((side["notChecked"] as? [Any])?.isEmpty == true ? "yes" : "not checked")
    }
    #expect(verdicts == example.verdicts, "\(output)")
  }

  @Test func `the witness has a lane for each client`() throws {
    let lines = try run(Self.partition + " / \\compare", "kv").split(separator: "\n")
    #expect(lines.contains { $0.hasPrefix(" n1 ") && $0.contains("✗ GET x → 1") }, "\(lines)")
    #expect(lines.contains { $0.hasPrefix(" n2 ") && $0.contains("✗ SET x 2") }, "\(lines)")
  }

  @Test func `the witness shows how transactions interleave`() throws {
    let lines = try run(Self.skew + " / \\compare", "sql").split(separator: "\n")
    var columns: [Int] = []
    for verb in ["BEGIN", "SELECT", "DELETE", "COMMIT"] {
      for client in ["A", "B"] {
        let lane = try #require(lines.first { $0.hasPrefix(" \(client) ├") })
        columns.append(lane[..<(try #require(lane.range(of: verb))).lowerBound].count)
      }
    }
    #expect(columns == columns.sorted(), "\(lines)")
  }

  @Test(arguments: [
    (
      "sql",
      table + "\\compare \"cluster async\" vs \"cluster sync\" / \\slow n3 80ms / DELETE FROM t;",
      ["took 16", "ms (faster)", "ms (slower)"]
    ),
    (
      "search", "\\compare 'PUT /i {\"settings\": {\"x\": 0}}' vs default",
      ["Cannot apply the setting"]
    ),
    (
      "kv", "\\compare raft vs default / \\load 5/s / \\advance 1s / \\crash / \\compare",
      ["restart not"]
    ),
    (
      "kv",
      "\\compare raft vs sentinel vs quorum vs default / \\load 5/s / \\advance 1s / \\compare",
      ["┄\n sentinel\n ok", "no side was ahead"]
    ),
    (
      "kv",
      "\\compare raft vs quorum / \\skew n1 +5s / kv@n1 SET a 1 / kv@n2 SET a 2 / GET a / \\compare",
      ["a final read still misses it"]
    ),
    (
      "kv",
      "\\compare \"quorum r=1 w=1\" vs \"quorum r=1 w=1 merge=crdt\" / \\partition n1 / \\load 9/s INCR c / "
        + "\\advance 2s / \\load off / \\heal / \\advance 9s / GET c",
      ["✗ 9 lost updates", "the results of step 7 differ"]
    ),
    ("kv", partition, ["✓ yes, in 2 statements", "✓ none, in 2 writes"]),
    ("kv", partition + " / kv@n1 INCR x", ["✗ 1 lost write"]),
    (
      "kv", merges + "kv@n1 INCR c / kv@n1 INCR c / kv@n2 INCR c / kv@n2 INCR c",
      ["✗ 2 lost writes", "✓ none, in 4 writes", "so: quorum r=1 w=1 merge=crdt lost no writes"]
    ),
    (
      "sql",
      skew
        + " / sql/A BEGIN; / sql/A SELECT id FROM t; / sql/B INSERT INTO t VALUES (3, 3); / "
        + "sql/A SELECT id FROM t; / sql/A COMMIT;",
      ["✗ write skew under read committed", "✗ phantom read under read committed"]
    ),
    (
      "sql",
      levels + "sql/A BEGIN; / sql/B BEGIN; / sql/A DELETE FROM t WHERE id = 1; / "
        + "sql/B DELETE FROM t WHERE id = 2; / sql/A DELETE FROM t; / sql/B DELETE FROM t; / \\advance 2s",
      ["each side had 1 deadlock"]
    ),
    (
      "kv",
      "\\compare raft vs \"quorum r=1 w=1\" / \\partition n1 / kv@n1 RPUSH l a / kv@n2 RPUSH l b / "
        + "\\compare", ["✗ 1 lost write"]
    ),
    (
      "sql",
      levels
        + "\\load 10/s counter rmw keys=1 / \\advance 1s / \\load off / \\load 10/s counter / \\advance 1s",
      ["✗ 5 lost updates"]
    ),
    (
      "kv",
      "\\compare default vs \"quorum r=1 w=1\" / \\slow n3 300ms / \\load 20/s keys=1 / \\advance 2s",
      ["stale reads", "non-monotonic"]
    ),
    (
      "doc",
      "\\compare \"replicaset w:1\" vs \"replicaset w:majority\" / \\load 10/s / \\advance 1s / "
        + "\\load off / \\slow n3 300ms / \\load 20/s keys=1 reads=replicas counter / \\advance 1s",
      ["stale reads  ✗"]
    ),
    (
      "doc",
      "\\compare \"replicaset w:1; readConcern:local\" vs \"replicaset w:1; readConcern:majority\" / "
        + "\\partition n1 / doc/A db.t.insertOne({}) / doc/B db.t.countDocuments() / \\advance 15s",
      ["each side lost 1 write; the results of step 3 differ"]
    ),
    ("kv", clusters + "sql SELECT 1;", ["no side of this comparison runs sql"]),
    ("kv", "\\load 5/s / \\compare raft vs default", ["Your load does not run here"]),
    ("doc", rollback, ["doc replicaset", "✗ 1 lost write (step 2)", "✓ none"]),
    (
      "doc",
      "\\compare w:1 vs w:majority / \\load 5/s db.t.insertOne({_id: :n}) / \\advance 2s / "
        + "\\partition n1 / \\advance 20s",
      ["available, but lost", "no writes to faults", "% (down"]
    ),
    (
      "sql",
      "\\compare \"doc replicaset\" vs \"cql cluster; ONE\" / \\load 5/s / \\advance 2s / "
        + "\\stop n3 / \\advance 2s / kv GET a",
      ["100% (stayed up)", "no side of this comparison runs kv"]
    ),
  ])
  func `the summary shows the trade-off`(family: String, script: String, parts: [String]) throws {
    let output = try run(script + " / \\compare", family)
    for part in parts { #expect(output.contains(part), "\(output)") }
  }

  @Test func `the user's data is untouched`() throws {
    let output = try run(
      Self.levels + "DELETE FROM t; / DELETE FROM t RETURNING 1 AS x \\gset / \\reset / "
        + "\\compare off / SELECT sum(v) FROM t;", "sql")
    #expect(output.hasSuffix("sum\n20\n"), "\(output)")
  }

  @Test func `a file is run as a script, and its results are not truncated`() throws {
    let words = (1...30).map { "word\($0)" }
    let file = "-- a comment\nSELECT 1,\n  '\(words.joined(separator: " "))' AS v;\n"
    let output = try run("\\compare raft vs default c.sql", "sql", files: ["c.sql": file])
    #expect(!output.contains("ERROR") && !output.contains("…"), "\(output)")
    #expect(output.components(separatedBy: "word30").count == 4, "\(output)")
  }

  @Test func `both sides undo together, and not past the start`() throws {
    let output = try run(
      "SET a 0 / \\compare raft vs default / SET a 1 / \\stop n3 / \\undo / GET a / \\back 9 / \\back / "
        + "GET a", "kv")
    #expect(output.contains("this is the start of the comparison"), "\(output)")
    #expect(output.components(separatedBy: "\"1\"").count == 3, "\(output)")
    #expect(output.components(separatedBy: "\"0\"").count == 3, "\(output)")
  }

  @Test(arguments: [
    ("\\compare raft vs", "usage: \\compare"), ("\\compare off", "no comparison is open"),
    ("\\compare raft vs nonsense", "cannot apply the setting 'nonsense'"),
    ("\\compare raft vs raft / \\last", "not available during a comparison"),
    ("\\compare raft vs raft / \\compare raft vs raft", "already open"),
  ])
  func `an invalid command is rejected`(script: String, message: String) throws {
    #expect(try run(script, "kv").contains(message))
  }
}
