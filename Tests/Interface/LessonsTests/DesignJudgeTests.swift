import DocumentFamily
import EngineAPI
import EngineHost
import GraphFamily
import KeyValueFamily
import Rendering
import SQLFamily
import Shell
import Testing
import WideColumnFamily
import Workbench

/// Tests `\operation` and `\judge` on real engines.
@Suite struct DesignJudgeTests {
  private final class WorkloadFile: FileStore {
    var text = """
      \u{FEFF}reference sql
      setup CREATE TABLE t (k int PRIMARY KEY, v int)
      decision put INSERT INTO t VALUES ($k, $v) ON CONFLICT DO NOTHING
      list get SELECT v FROM t WHERE k = $k
      require Results are correct.
      measure put SELECT k, k + 10 AS v
        FROM generate_series(1, 6) k
      measure get SELECT k FROM t
      require The tested requirement holds.

      """

    func open(_ path: String) -> any InputSource { MemoryInput(text) }
    func create(_ path: String) -> any TextOutput { TextBuffer() }
    func paths(startingWith prefix: String) -> [String] { [] }
  }

  /// Judges a correct kv design after some changes. Both texts separate their lines with ` / `.
  private func judge(_ changes: String, _ tests: String, then last: String = "") -> (
    status: Shell.ExitStatus, text: String
  ) {
    let (output, file) = (TextBuffer(), WorkloadFile())
    file.text += tests.replacing(" / ", with: "\n")
    let workbench = Workbench(
      families: [keyValueFamily, sqlFamily, documentFamily, wideColumnFamily, graphFamily],
      disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()), interrupt: InterruptFlag())
    let console = Console(
      workbench: workbench, presentation: Presentation(), output: output, errors: output,
      files: file)
    let script = "+put SET $k $v NX / +get GET $k / \(changes) / \\judge file"
    let status = console.runText(
      script.replacing(" / ", with: "\n").replacing("+", with: "\\operation "))
    if !last.isEmpty { _ = (output.take(), console.runText(last)) }
    return (status, output.take().split(whereSeparator: \.isWhitespace).joined(separator: " "))
  }

  @Test func `an open transaction in any session is refused`() {
    let text = judge("\(Self.sql) / sql/B BEGIN;", Self.read).text
    #expect(text.contains("end the transaction in sql/B"), "\(text)")
  }

  @Test func `an operation can start with a product name`() {
    #expect(judge("+get redis GET $k", Self.read).status == .ok)
  }

  private static let read = "run get SELECT k FROM t"
  private static let sharded = "\\topology kv sharded"
  private static let oneKey = "\(sharded) / +put HSETNX h $k $v / +get HGET h $k"
  private static let sql =
    "sql CREATE TABLE t (k int, v int); / +put sql INSERT INTO t VALUES ($k, $v) / "
    + "+get sql SELECT v FROM t WHERE k = $k"
  private static let doc =
    "+put doc db.t.insertOne({k: $k, v: $v}) / +get doc db.t.find({k: $k}, {_id: 0, v: 1})"
  private static let guardedInsert =
    "\(sql) / +put sql INSERT INTO t SELECT $k, $v WHERE NOT EXISTS (SELECT FROM t WHERE k = $k)"
  private static let upsert =
    "\(doc) / +put doc db.t.updateOne({k: $k}, {$setOnInsert: {v: $v}}, {upsert: true})"
    + ".upsertedCount"
  private static func cql(key: String) -> String {
    "cql CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};"
      + " / cql USE s; / cql CREATE TABLE t (k int, v int, PRIMARY KEY (\(key))); / "
      + "+put cql INSERT INTO t (k, v) VALUES ($k, $v) IF NOT EXISTS / "
      + "+get cql SELECT v FROM t WHERE k = $k ALLOW FILTERING"
  }

  /// A requirement, a design that meets it, one that violates it, and the reported reason.
  private static let verdicts: [[String]] = [
    [read, "", "+get GET other", "returned nothing instead of 11"],
    [read, "+get GET other / +get else GET $k", "+get ECHO 11", "returned 11 instead of 12"],
    [read, "+get KEYS $k / +get each GET $it", "+get LLEN $k", "failed:"],
    [read, sql, "+get then sql BEGIN", "left a transaction open"],
    [
      read, "+get then sql SELECT $it; -- a comment", "+get sql SELECT 1; SELECT 2",
      "must be one statement",
    ],
    [
      read, doc, "+get then doc db.getMongo().startSession().startTransaction()",
      "transaction open",
    ],
    [
      "fault evict / \(read)", "CONFIG SET maxmemory 1gb",
      "CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lru", "returned nothing",
    ],
    [
      "fault evict / \(read)", doc,
      "\(doc) / doc db.createCollection('t', {capped: true, size: 1e9})", "returned nothing",
    ],
    ["wait 2 hours / \(read)", "+put SET $k $v EX 7300", "+put SET $k $v EX 7100", "nothing"],
    [read, "", "+get BLPOP empty 0", "no response within"],
    [
      "race put SELECT 9 AS k, generate_series(1, 2) AS v", "",
      "+put EVAL \"return 1 - redis.call('EXISTS', KEYS[1])\" 1 $k / +put if SET $k $v",
      "yes instead of no",
    ],
    [
      "retry put SELECT 9 AS k, 1 AS v / \(read)", "+put SET $k $v", "+put INCRBY $k $v",
      "returned 2 instead of 1",
    ],
    [
      "race put SELECT 9 AS k, generate_series(1, 2) AS v",
      "\(guardedInsert) / sql SET default_transaction_isolation = serializable;", guardedInsert,
      "paused inside statement 1",
    ],
    [
      "race put SELECT 9 AS k, 1 AS v / with put SELECT 9 AS k, 2 AS v / \(read)",
      "\(upsert) / doc db.t.createIndex({k: 1}, {unique: true})", upsert,
      "paused inside statement 1",
    ],
    [
      "race put SELECT 9 AS k, generate_series(1, 2) AS v", "\\topology kv raft",
      "\\topology kv quorum", "✗ race condition",
    ],
    ["fault crash / \(read)", sql, "\(sql) / sql ALTER TABLE t SET UNLOGGED;", "returned nothing"],
    ["wait 900 days / \(read)", "", "+put SET $k $v EX 31536000", "returned nothing"],
    ["rowsize 9", "", "+put then APPEND all $v", "all has 12 bytes"],
    [
      "run put SELECT 7 AS k, 1 AS v / remeasure get SELECT 1 AS k / limit get read 6", "", sql,
      "With more data",
    ],
    ["fault crash / \(read)", "CONFIG SET appendfsync always", "", "returned nothing"],
    ["wait 9 / \(read)", "", "+put SET $k $v EX 5", "returned nothing"],
    ["fault stop / wait 1 / \(read)", "\\topology kv raft", "", "only kv node failed"],
    ["tolerate 70 / fault stop / \(read)", sharded, oneKey, "earlier calls failed"],
    ["capacity 9", sharded, oneKey, "133% of capacity, overloaded"],
    ["capacity 99", "", "\\topology kv quorum", "cannot count"],
    ["nodes 2", "", sharded, "uses 3 nodes"],
    ["limit put written 1", "", "+put then SET last $k", "2 rows written"],
    ["limit get messages 2", "", "+get then GET $k", "4 messages"],
    ["limit get read 1", "\(sql) / sql CREATE INDEX ON t (k);", sql, "6 rows read"],
    ["limit get read 1", "\(doc) / doc db.t.createIndex({k: 1})", doc, "6 rows read"],
    ["limit get read 1", cql(key: "k"), cql(key: "v"), "6 rows read"],
    ["limit get read 9", "", "+get then cypher RETURN $it", "cannot count"],
    [
      "limit get nodes 1", "\(sql) / \\topology sql sharded by=k",
      "\(sql) / \\topology sql sharded by=v", "3 nodes",
    ],
  ]

  @Test(arguments: verdicts)
  func `each verdict can hold and can be violated`(row: [String]) {
    let (good, bad) = (judge(row[1], row[0]), judge(row[2], row[0]))
    #expect(good.status == .ok && good.text.contains("PASSED"), "\(good.text)")
    #expect(bad.status == .checkFailed && bad.text.contains(row[3]), "\(bad.text)")
  }

  @Test(arguments: [
    ("", "at least one test"), ("capacity 0", "file:10"), ("par get nan 1 1 1", "file:10"),
    ("with wait 1", "file:10"), ("wait 2 weeks", "file:10"),
    ("run other SELECT 1", "file:10"), ("run get SELECT 1 WHERE false", "must return rows"),
    ("run get SELECT 1 AS other", "reference failed"), ("nodes 1 / set all TABLE t", "not defined"),
  ])
  func `an invalid workload is an error`(tests: String, message: String) {
    let result = judge("", tests)
    #expect(result.status == .statementFailed && result.text.contains(message), "\(result.text)")
  }

  @Test func `a pass lists what was not tested`() {
    let text = judge("", "race put SELECT 9 AS k, generate_series(1, 2) AS v").text
    #expect(text.contains("not tested races of get; client crashes in put; power"), "\(text)")
    #expect(text.contains("✓ no violation, in 14 calls and 2 orders"), "\(text)")
  }

  @Test(arguments: [
    ("", "fault crash"),
    (
      "+put cypher MERGE (t:T {k: $k}) ON CREATE SET t.v = $v RETURN t.v = $v / "
        + "+get cypher MATCH (t:T {k: $k}) RETURN t.v",
      "race put SELECT 9 AS k, generate_series(1, 2) AS v"
    ),
  ])
  func `a requirement without evidence does not hold`(design: String, tests: String) {
    let result = judge(design, tests)
    #expect(result.status == .checkIncomplete, "\(result.text)")
    #expect(result.text.contains("? not checked"), "\(result.text)")
  }

  @Test(arguments: ["\(sharded) capacity=9/s", "\(sql) / \\topology sql spanner"])
  func `a topology that cannot be judged is refused`(design: String) {
    let result = judge(design, "nodes 3")
    #expect(result.status == .statementFailed && result.text.contains("judge does not support"))
  }

  @Test func `a run leaves only the capacity view behind`() {
    #expect(judge("", "nodes 1", then: "DBSIZE").text == "0")
    #expect(judge(Self.oneKey, "capacity 9", then: "\\view capacity").text.contains("overloaded"))
  }
}
