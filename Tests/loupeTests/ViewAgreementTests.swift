import Foundation
import TestKit
import Testing

/// Views agree with the engine's own results and with the real system, or say where they differ.
@Suite struct ViewAgreementTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var family: String
    var setup: [String]
    var lines: [String]
    var present: [String]
    var absent: [String]

    init(
      _ name: String, _ family: String, _ setup: [String], then lines: String...,
      has present: [String], lacks absent: [String] = []
    ) {
      (testDescription, self.family, self.setup, self.lines) = (name, family, setup, lines)
      (self.present, self.absent) = (present, absent)
    }
  }

  private static let table: [String] = [
    "CREATE TABLE t (id int PRIMARY KEY, n int, tags int[]);",
    "INSERT INTO t SELECT g, 0, '{1}' FROM generate_series(1, 10) g;",
  ]
  private static let hotUpdate: String = "UPDATE t SET n = 1 WHERE id = 2;"

  private static let sql: [Case] = [
    Case(
      "a HOT update adds no entry", "sql", table + [hotUpdate], then: "\\view btree",
      has: ["10/128", "1 [2] 3", "HOT update of id = 2"], lacks: ["INSERT", "✝"]),
    Case(
      "nor does one that was rolled back", "sql", table + ["BEGIN;", hotUpdate, "ROLLBACK;"],
      then: "\\view btree", has: ["10/128", "1 [2] 3"]),
    Case(
      "another update does", "sql", table + ["CREATE INDEX ON t (n);", hotUpdate],
      then: "\\view btree", has: ["11/128", "1 2✝ [2] 3"], lacks: ["HOT"]),
    Case(
      "a HOT update adds no posting", "sql",
      table + ["CREATE INDEX ON t USING gin (tags);", hotUpdate], then: "\\view gin",
      has: ["10 postings", "(0,1) (0,2) (0,3)"]),
    Case(
      "small pages name the difference", "sql",
      ["SET loupe.index_page_keys = 4;"] + table + [hotUpdate], then: "\\view btree",
      has: ["PostgreSQL adds no entry for this HOT update"]),
    Case(
      "an index has PostgreSQL's size too", "sql",
      [table[0], "INSERT INTO t SELECT generate_series(1, 1000);"],
      then: "SELECT 'size=' || pg_relation_size('t_pkey') / 8192;", "\\view btree",
      has: ["size=5", "pg_relation_size has 5 pages"]),
    Case(
      "recovery undoes nothing", "sql", table + ["BEGIN;", hotUpdate, "\\flush"], then: "\\crash",
      has: ["aborted UPDATE t (2)", "stay invisible"], lacks: ["undo", "analysis"]),
    Case(
      "unlogged rows are not logged", "sql",
      ["CREATE UNLOGGED TABLE u (n int);", "INSERT INTO u VALUES (1);"], then: "\\view wal",
      has: ["empty the unlogged table u"], lacks: ["INSERT"]),
  ]

  /// The texts are those of Redis 7.0's append-only file. The clock starts at 1704067200.
  private static let rewrites: [(typed: String, logged: String)] = [
    ("SET a 1 NX EX 100", "SET a 1 PXAT 1704067300000"), ("SET a 2 XX GET", "SET a 2 XX"),
    ("SETEX b 1 v", "SET b v PXAT 1704067201000"), ("GETSET b w", "SET b w"),
    ("EXPIRE a 50 NX", "PEXPIREAT a 1704067250000 NX"), ("GETEX a PERSIST", "PERSIST a"),
    ("GETEX a PX 5", "PEXPIREAT a 1704067200005"), ("EXPIRE a -1", "DEL a"), ("GETDEL b", "DEL b"),
    ("XADD x * f 1", "XADD x 1704067200000-0 f 1"), ("XADD y 5-* f 1", "XADD y 5-0 f 1"),
    ("XADD x MAXLEN ~ 9 * f 2", "XADD x MAXLEN = 2 1704067200000-1 f 2"),
    ("GEOADD z 13 38 p", "zadd z 3479065152021743 p"), ("ZMPOP 1 z MAX", "ZPOPMAX z 1"),
    (#"EVAL "redis.call('incr','n') redis.call('incr','n')" 0"#, "MULTI; incr n; incr n; EXEC"),
  ]

  private static let logs: [Case] = [
    Case(
      "kv logs what Redis logs", "kv", rewrites.map(\.typed), then: "\\view wal rows=20",
      has: rewrites.map(\.logged), lacks: ["GET", "*"]),
    Case(
      "and sends it to replicas", "kv", ["\\topology sentinel", "\\partition n3", "SET a 1 EX 1"],
      then: "\\view replication", has: ["SET a 1 PXAT 17040672"]),
    Case(
      "a replicated log decides what is lost", "kv", ["\\topology raft", "SET a 1"],
      then: "\\view wal", has: ["recovers from the replicated log"], lacks: ["would lose"]),
    Case(
      "a flush empties the translog", "search", [#"PUT /t/_doc/1 {"n": 1}"#, "POST /t/_flush"],
      then: "\\view translog", has: ["no records yet"]),
    Case(
      "also on a cluster", "search",
      ["\\topology cluster", #"PUT /t/_doc/1 {"n": 1}"#, "POST /t/_flush"],
      then: "\\view translog", has: ["no records yet"]),
    Case(
      "a stream's log has its records", "stream",
      ["topic create t", "produce t key=k v", "consume t group=g from=beginning"],
      then: "\\view wal", has: ["t-0 @0 k=v", "g: t-0 at 1"]),
    Case(
      "index keys are values", "doc",
      [
        "db.t.insertMany([{_id: 1}, {_id: 2, a: []}, {_id: 3, a: ['x']}])",
        "db.t.createIndex({a: 1})", "db.t.createIndex({a: -1, b: 1})",
        "db.t.createIndex({a: 'text'})", "db.t.createIndex({b: 'hashed'})",
      ], then: "\\view index a_1", "\\view index a_-1_b_1 rows=9", "\\view index a_text",
      "\\view index b_hashed rows=9",
      has: [#"null│"x""#, "'x', null", "undefined, null", #""x",1.1"#, "2338878944348059895"],
      lacks: ["0x"]),
  ]

  private static let defaults: [Case] = [
    Case(
      "sql stays on its table", "sql",
      table + ["CREATE TABLE z (n int);", "INSERT INTO z VALUES (1);", hotUpdate],
      then: "\\crash", "\\view mvcc", "\\checkpoint", "\\crash", "\\view btree",
      has: ["mvcc ─ sql:t ", "sql:t_pkey"]),
    Case(
      "stream stays on its topic", "stream", ["topic create a", "topic create z", "produce a x"],
      then: "\\crash", "\\view topic", has: ["topic ─ a "]),
    Case(
      "queue stays on its queue", "queue",
      ["queue.declare a durable", "queue.declare z durable", "publish a x persistent", "\\flush"],
      then: "\\crash", "\\view queue", has: ["queue ─ a "]),
    Case(
      "search stays on its index", "search", [#"PUT /a/_doc/1 {"n": 1}"#, #"PUT /z/_doc/1 {}"#],
      then: "\\crash", "\\view documents", has: ["search:z "]),
    Case(
      "cypher stays on its node", "cypher", ["CREATE (:A);", "CREATE (:B);"], then: "\\crash",
      "\\view graph", has: ["cypher:node 1 "]),
  ]

  /// The output of `lines`, with wrapped lines joined and runs of spaces collapsed.
  private func output(_ family: String, _ setup: [String], _ lines: [String]) throws -> String {
    let all: String = try ScratchHome().run(
      lines: setup + ["\\echo ====="] + lines,
      ["--family", family, "--clock", "virtual", "--seed", "1"])
    #expect(!all.contains("ERROR"), "\(all)")
    let shown: String = all.components(separatedBy: "=====\n").last ?? ""
    return shown.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(arguments: sql + logs + defaults) func `a view shows what is true`(_ test: Case) throws {
    let shown: String = try output(test.family, test.setup, test.lines)
    for text in test.present { #expect(shown.contains(text), "\(text) in \(shown)") }
    for text in test.absent { #expect(!shown.contains(text), "\(text) in \(shown)") }
  }

  @Test(arguments: [
    [], ["\\checkpoint"], ["\\crash"],
    ["SELECT pg_create_logical_replication_slot('s', 'test_decoding');"],
  ])
  func `the WAL view has the LSNs of SQL functions`(event: [String]) throws {
    let read: String = "SELECT 'at=' || pg_current_wal_lsn();"
    let shown: String = try output(
      "sql", Self.table + [read, Self.hotUpdate] + event + [Self.hotUpdate],
      [read, "DELETE FROM t WHERE id = 5;", "\\view wal", read, "\\view wal rows=40"])
    let positions: [Substring] = shown.matches(of: /at=(\S+)/).map(\.1)
    try #require(positions.count == 2, "\(shown)")
    let views: [String] = shown.components(separatedBy: "─ wal ─")
    try #require(views.count == 3, "\(shown)")
    for view in views[1...] {
      #expect(view.contains("end \(positions[1]) · flushed \(positions[1]) "), "\(shown)")
      #expect(view.contains(" \(positions[0]) ") && !view.contains("SEQUENCE"), "\(shown)")
    }
  }
}
