import Foundation
import TestKit
import Testing

/// Views describe the actual state in situations where a simpler description would be false.
@Suite struct ViewAccuracyTests {
  private static let flushedTable =
    [
      "cql",
      "CREATE KEYSPACE s WITH replication = {'class':'SimpleStrategy','replication_factor':1};",
      "CREATE TABLE s.t (k int PRIMARY KEY) WITH bloom_filter_fp_chance = 0.1;",
    ] + (0..<100).map { "INSERT INTO s.t (k) VALUES (\($0));" } + ["\\flush"]

  /// The output of `lines`, with wrapped lines joined and runs of spaces collapsed.
  private func output(_ setup: [String], _ lines: [String]) throws -> String {
    let all = try ScratchHome().run(
      lines: setup + ["\\echo ====="] + lines, ["--clock", "virtual", "--seed", "1"])
    let shown = all.components(separatedBy: "=====\n").last ?? ""
    return shown.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test func `the encoding of a small sorted set is repeatable and lists members`() throws {
    let (setup, view) = (["ZADD z 2 bo 1.5 al"], ["\\view kv.encoding z"])
    let shown = try output(setup, view)
    #expect(try shown == output(setup, view))
    #expect(shown.contains("member al") && shown.contains("score 1.5"), "\(shown)")
  }

  @Test func `the encoding of a small hash lists its first pairs`() throws {
    let pairs = (0..<10).map { "f\($0) v\($0)" }.joined(separator: " ")
    let shown = try output(["HSET h \(pairs)"], ["\\view kv.encoding h"])
    #expect(shown.contains("value v7") && shown.contains("and 2 more pairs"), "\(shown)")
  }

  @Test func `the expected false positive rate changes only with the filter`() throws {
    let alter = "ALTER TABLE s.t WITH bloom_filter_fp_chance = 0.001;"
    let view = ["\\view cql.bloom 7 s.t"]
    let before = try output(Self.flushedTable, view)
    #expect(before.contains("expected"), "\(before)")
    #expect(try output(Self.flushedTable + [alter], view) == before)
    let rewritten = try output(Self.flushedTable + [alter, "\\compact"], view)
    #expect(rewritten.contains("expected 0."), "\(rewritten)")
  }

  @Test func `the Bloom filter of one SSTable can avoid several lookups`() throws {
    let read = "SELECT * FROM s.t WHERE k IN (1, 2, 1001, 1002);"
    let shown = try output(Self.flushedTable + [read], ["\\why"])
    #expect(shown.contains("avoided 2 SSTable lookups"), "\(shown)")
  }

  @Test func `visible versions are proved after a line pointer is reused`() throws {
    let setup = [
      "sql", "CREATE TABLE t (k int);", "INSERT INTO t VALUES (1), (2);",
      "DELETE FROM t WHERE k = 1;",
      "VACUUM t;", "INSERT INTO t VALUES (3);", "\\view sql.mvcc t",
    ]
    let shown = try output(setup, ["\\prove"])
    #expect(shown.contains("✓ (0,1); (0,2)"), "\(shown)")
  }

  @Test(arguments: ["DROP TABLE t;", "TRUNCATE t;", "LOCK t;"])
  func `other sessions are affected only if a table is committed`(statement: String) throws {
    let create = "CREATE TABLE t (k int);"
    #expect(try output(["sql", create, "BEGIN;", statement], ["\\why"]).contains("so:"))
    #expect(try !output(["sql", "BEGIN;", create, statement], ["\\why"]).contains("so:"))
  }

  @Test func `a group predicts no offset that a transaction may change`() throws {
    let setup = [
      "stream", "topic create t", "produce t x count=9",
      "group reset-offsets g topic=t to=beginning", "begin",
      #"transaction send-offsets group=g offsets={"t-0": 3}"#,
    ]
    let view = ["\\view stream.group g"]
    #expect(try !output(setup, view).contains("will resume"))
    #expect(try output(setup + ["commit"], view).contains("will resume at offset 3"))
  }

  @Test func `two leaders are explained`() throws {
    let setup = [
      "\\topology kv raft", "\\pause n1", "\\advance 1s", "\\partition n1", "\\start n1",
    ]
    let shown = try output(setup, ["\\view nodes"])
    #expect(shown.contains("n1 is a stale leader and cannot commit new writes"), "\(shown)")
  }

  @Test func `a cluster without a quorum predicts no read`() throws {
    let setup = ["\\topology kv raft", "GET a"]
    #expect(try output(setup, ["\\why"]).contains("does not exist"))
    let shown = try output(setup + ["\\stop n2", "\\stop n3"], ["\\why"])
    #expect(shown.contains("not found") && !shown.contains("so:"), "\(shown)")
  }
}
