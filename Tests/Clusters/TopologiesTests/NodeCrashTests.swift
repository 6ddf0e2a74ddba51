import DocumentFamily
import EngineAPI
import EngineHost
import KeyValueFamily
import SQLFamily
import ServerKit
import TestKit
import Testing
import Topologies

/// What remains of a node's unsynced writes after a disk error.
struct NodeCrashTests {
  /// Writes the logs' buffers after each line, as the workbench does.
  private static func run(_ lines: [String], on bench: ClusterBench) {
    for line in lines {
      #expect(!bench.run(line).hasPrefix("error"), "\(line)")
      try? bench.host.flushBuffers()
    }
  }

  private static func benchWithUnsyncedCommits(on disk: any Disk = MemoryDisk()) throws
    -> ClusterBench
  {
    let bench = try ClusterBench(sqlFamily, "cluster", disk: disk)
    let lines = [
      "CREATE TABLE t (n int);", "SET synchronous_commit = off;", "INSERT INTO t VALUES (1);",
      "INSERT INTO t VALUES (2);",
    ]
    run(lines, on: bench)
    #expect(bench.host.engine.unsyncedWrites.recordCount == 2)
    return bench
  }

  @Test(arguments: ["\\advance 1s", "\\stop n1 clean"])
  func `a full disk keeps the commits that sql has acknowledged`(_ end: String) throws {
    let bench = try Self.benchWithUnsyncedCommits()
    Self.run(["B: BEGIN;", "B: INSERT INTO t VALUES (3);", "\\disk n1 full", end], on: bench)
    #expect(bench.model?.cluster.isRunning(0) == false)
    Self.run(["\\disk n1 ok", "\\start n1", "\\settle"], on: bench)
    for node in ["n1", "n2"] { #expect(bench.run("\(node): SELECT sum(n) FROM t;") == "3") }
  }

  @Test func `a full disk keeps the writes that doc has acknowledged`() throws {
    let bench = try ClusterBench(documentFamily, "cluster")
    let insert = "n1: db.t.insertOne({}, {writeConcern: {w: 1}})"
    let lines = ["db.createCollection('t')", "\\settle", "\\partition n1 | n2 n3", insert, insert]
    Self.run(lines + ["\\disk n1 full"], on: bench)
    for line in [insert, "\\advance 1s"] { _ = bench.run(line) }
    #expect(bench.model?.cluster.isRunning(0) == false)
    Self.run(["\\disk n1 ok", "\\start n1"], on: bench)
    _ = bench.run("n1: db.getMongo().setReadPref('secondaryPreferred')")
    #expect(bench.run("n1: db.t.countDocuments()") == "2")
  }

  @Test(arguments: ["kill", "clean"])
  func `a kv node on a full disk acknowledges only what it keeps`(_ mode: String) throws {
    let bench = try ClusterBench(keyValueFamily, "replicas")
    Self.run(["SET a 1", "SET b 2", "\\disk n1 full"], on: bench)
    #expect(bench.run("SET c 3").contains("MISCONF") && bench.run("DBSIZE") == "2")
    Self.run(["\\stop n1 \(mode)", "\\disk n1 ok", "\\start n1", "\\settle"], on: bench)
    #expect(bench.run("n1: EXISTS a b") == "2" && bench.run("n1: EXISTS c") == "0")
  }

  @Test(arguments: ["full", "size 1"])
  func `earlier writes reach a disk before it is full`(_ limit: String) throws {
    let bench = try ClusterBench(keyValueFamily, "replicas")
    let lines = [
      "SET a 1", "SET b 2", "\\disk n1 \(limit)", "\\stop n1 clean", "\\disk n1 ok", "\\start n1",
    ]
    for line in lines { #expect(!bench.run(line).hasPrefix("error"), "\(line)") }
    #expect(bench.run("n1: DBSIZE") == "2")
  }

  @Test(arguments: ["on", "off"])
  func `a shard's full disk fails only its own commits`(_ level: String) throws {
    let bench = try ClusterBench(sqlFamily, "sharded")
    let setup = ["CREATE TABLE t (n int PRIMARY KEY);", "SET synchronous_commit = \(level);"]
    Self.run(setup + ["\\disk n1 full"], on: bench)
    let kept = (1...12).filter { bench.run("INSERT INTO t VALUES (\($0));") == "INSERT 0 1" }
    #expect((1..<12).contains(kept.count))
    Self.run(["\\disk n1 ok"], on: bench)
    let rows = bench.run("SELECT string_agg(n::text, ' ' ORDER BY n) FROM t;")
    #expect(rows.hasPrefix(kept.map(String.init).joined(separator: " ") + " (sent to"), "\(rows)")
  }

  @Test func `a sync is not repeated after it has failed`() throws {
    let disk = FaultyDisk(MemoryDisk())
    let bench = try Self.benchWithUnsyncedCommits(on: disk)
    let cluster = try #require(bench.model?.cluster)
    let names = try cluster.nodes[0].disk.names()
    let name = try #require(names.first { $0.contains("wal-0") })
    let log = try cluster.nodes[0].disk.open(name, create: false)
    disk.fault = .failing(at: disk.operationCount)
    cluster.attempt(on: 0) { () throws(EngineError) in
      do throws(DiskError) { try log.sync() } catch { throw .device(error) }
    }
    Self.run(["\\start n1"], on: bench)
    #expect(bench.run("n1: SELECT count(*) FROM t;") == "0")
  }
}
