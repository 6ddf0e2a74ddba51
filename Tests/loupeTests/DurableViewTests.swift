import Foundation
import TestKit
import Testing

/// A write that a view calls "on disk" survives `\crash`. On one node, no other write does.
@Suite struct DurableViewTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var family: String
    /// The kind of cluster; nil for one node.
    var topology: String?
    /// Statements that write the numbers 7001 to 7003.
    var writes: [String]
    var views: [String]
    /// Statements that return all numbers.
    var reads: [String]

    var testDescription: String { "\(family) \(topology ?? "on one node")" }

    func on(_ kind: String) -> Case {
      var copy: Case = self
      copy.topology = kind
      return copy
    }
  }

  private static let sql = Case(
    family: "sql",
    writes: [
      "CREATE TABLE t (n int);", "CREATE UNLOGGED TABLE u (n int);", "INSERT INTO u VALUES (7003);",
      "INSERT INTO t VALUES (7001);", "SET synchronous_commit = off;",
      "INSERT INTO t VALUES (7002);",
    ], views: ["wal", "wal rows=20"], reads: ["SELECT n FROM t UNION SELECT n FROM u;"])
  private static let doc = Case(
    family: "doc",
    writes: [
      "db.t.insertOne({n: 7001}, {writeConcern: {j: true}})",
      "db.t.insertOne({n: 7002}, {writeConcern: {w: 1, j: false}})",
    ], views: ["journal"], reads: ["db.t.find({}, {_id: 0})"])
  private static let kv = Case(
    family: "kv", writes: ["SET a 7001", "\\advance 2s", "SET b 7002", "SET c 7003"],
    views: ["wal"], reads: ["GET a", "GET b", "GET c"])
  private static let cql = Case(
    family: "cql",
    writes: [
      "CREATE KEYSPACE s WITH replication = {'class':'SimpleStrategy','replication_factor':3};",
      "CREATE TABLE s.t (n int PRIMARY KEY);", "INSERT INTO s.t (n) VALUES (7001);",
      "\\advance 11s",
      "INSERT INTO s.t (n) VALUES (7002);", "INSERT INTO s.t (n) VALUES (7003);",
    ], views: ["wal"], reads: ["SELECT n FROM s.t;"])
  private static let cypher = Case(
    family: "cypher", writes: ["CREATE (:N {n: 7001});"], views: ["wal"],
    reads: ["MATCH (x) RETURN x.n;"])
  private static let search = Case(
    family: "search",
    writes: [
      #"PUT /t {"settings": {"translog.durability": "async"}}"#, #"PUT /t/_doc/a {"n": 7001}"#,
      "\\advance 6s", #"PUT /t/_doc/b {"n": 7002}"#,
    ], views: ["translog"], reads: ["GET /t/_source/a", "GET /t/_source/b"])
  private static let stream = Case(
    family: "stream",
    writes: ["topic create t", "produce t 7001", "produce t acks=1 7002"],
    views: ["wal"], reads: ["consume t from=beginning"])
  private static let queue = Case(
    family: "queue",
    writes: [
      "queue.declare q durable", "publish q 7001 persistent", "\\advance 1s",
      "publish q 7002 persistent", "publish q 7003",
    ], views: ["journal", "queue q", "queue q rows=9"], reads: ["get q", "get q", "get q"])

  private static let cases: [Case] =
    [sql, doc, kv, cql, cypher, search, stream, queue]
    + [sql, doc, cql, cypher, search, stream, queue].map { $0.on("cluster") }
    + [kv.on("sentinel"), queue.on("raft")]

  @Test(arguments: cases) func `a write on disk survives a crash`(_ test: Case) throws {
    let mark: String = "\\echo ====="
    let lines: [String] =
      (test.topology.map { ["\\topology \($0)"] } ?? []) + test.writes
      + test.views.flatMap { [mark, "\\view \($0)"] } + [mark, "\\crash"]
      + (test.topology == nil ? [] : ["\\advance 40s"]) + [mark] + test.reads
    let output: String = try ScratchHome().run(
      lines: lines, ["--family", test.family, "--clock", "virtual", "--seed", "1"])
    let parts: [String] = output.components(separatedBy: "=====\n")
    try #require(parts.count == test.views.count + 3 && !output.contains("ERROR"), "\(output)")
    let numbers: [String] = ["7001", "7002", "7003"]
    let kept: Set<String> = Set(numbers.filter { parts[parts.count - 1].contains($0) })
    for view in parts[1...test.views.count] {
      let rows: [Substring] = view.split(separator: "\n").filter {
        $0.contains("✓") || $0.contains("on disk")
      }
      let claimed: Set<String> = Set(numbers.filter { n in rows.contains { $0.contains(n) } })
      #expect(claimed.contains("7001"), "\(view)")
      #expect(test.topology == nil ? claimed == kept : claimed.isSubset(of: kept), "\(output)")
    }
  }
}
