import EngineAPI
import EngineHost
import KeyValueEngine
import KeyValueFamily
import SQLFamily
import ServerKit
import TestKit
import Testing

@testable import Topologies

/// Clusters reopen from their disks, wherever the writing process was killed.
@Suite struct StoredClusterTests {
  private static let table = [
    "CREATE TABLE t (id int PRIMARY KEY, n int);",
    "INSERT INTO t SELECT i, 0 FROM generate_series(1, 12) i;",
  ]
  private static let keys = (1...12).map { "SET k\($0) \($0)" }

  /// Runs `work` once for each of its disk operations, with the disk failing from that operation
  /// on.
  /// - Parameter step: the stride between the operations that are tried.
  /// - Returns: the distinct results of `queries` in a cluster reopened from the surviving data.
  private func resultsAfterKills(
    _ family: Family, _ topology: String, setup: [String], work: [String], queries: [String],
    step: Int = 1
  ) throws -> Set<String> {
    let start = MemoryDisk()
    let first = try ClusterBench(family, topology, disk: start)
    for line in setup { _ = first.run(line) }
    var results: Set<String> = []
    for count in stride(from: 0, to: .max, by: step) {
      let memory = MemoryDisk(try start.image())
      let disk = FaultyDisk(memory)
      let bench = try ClusterBench(family, topology, disk: disk)
      disk.fault = .failingFrom(disk.operationCount + count)
      for line in work { _ = bench.run(line) }
      let reopened = try ClusterBench(family, topology, disk: MemoryDisk(try memory.image()))
      let outputs = queries.map { reopened.run($0).prefix { $0 != "(" } }
      results.insert(outputs.joined(separator: " ").split(separator: " ").joined(separator: " "))
      if !disk.hasTriggered { break }
    }
    return results
  }

  @Test func `a two-phase commit is applied once or not at all`() throws {
    let results = try resultsAfterKills(
      sqlFamily, "sharded nodes=2", setup: Self.table, work: ["UPDATE t SET n = n + 1;"],
      queries: ["SELECT count(*), min(n), max(n) FROM t;"], step: Effort.size(short: 3, long: 1))
    #expect(results == ["12 | 0 | 0", "12 | 1 | 1"])
  }

  @Test(arguments: ["\\split n1", "\\merge n1 n2"])
  func `an interrupted move neither loses nor duplicates keys`(move: String) throws {
    let results = try resultsAfterKills(
      keyValueFamily, "sharded nodes=2", setup: Self.keys, work: [move, "\\advance 10s"],
      queries: ["DBSIZE"] + (1...12).map { "GET k\($0)" })
    #expect(results == ["12 1 2 3 4 5 6 7 8 9 10 11 12"])
  }

  @Test func `a commit and a split of ranges are atomic`() throws {
    let results = try resultsAfterKills(
      RangeClusterTests.family, "spanner", setup: ["put 9 1, commit", "\\split accounts at 5"],
      work: ["put 1 2, append 9 2, commit", "\\split accounts at 8"],
      queries: ["get 1, get 9, commit"], step: Effort.size(short: 9, long: 1))
    #expect(results == ["ok [] [1]", "ok [2] [1,2]"])
  }

  @Test func `a shard map from before 0.3.0 keeps its slots for binary keys`() throws {
    let disk = MemoryDisk()
    _ = try ClusterBench(keyValueFamily, "sharded nodes=2", disk: disk)
    let file = String(decoding: try #require(try disk.bytes(of: "cluster")), as: UTF8.self)
    try disk.replace("cluster", with: Array(file.replacing(#""bytes":true,"#, with: "").utf8))
    let bench = try ClusterBench(
      keyValueFamily, "sharded nodes=2", disk: MemoryDisk(try disk.image()))
    #expect(bench.run(#"n2: SET "\xff" 1"#) == "OK")
    for line in Self.keys + ["\\split n1", "\\advance 10s"] { _ = bench.run(line) }
    try bench.host.restart()
    #expect(bench.run(#"GET "\xff""#).hasPrefix("1"))
    #expect(bench.run(#"CLUSTER KEYSLOT "\xff""#) == "13381")
  }

  @Test func `a clean shutdown finishes a split`() throws {
    let bench = try ClusterBench(keyValueFamily, "sharded nodes=2")
    for line in Self.keys + ["\\split n1"] { _ = bench.run(line) }
    try bench.host.restart()
    #expect(NodeViews.nodeNames(of: bench.host.engine) == ["n1", "n2", "n3"])
    #expect(bench.run("DBSIZE").hasPrefix("12"))
  }

  @Test(arguments: ["raft", "replicas async"])
  func `nodes that joined and left are remembered`(topology: String) throws {
    let bench = try ClusterBench(keyValueFamily, topology)
    for line in [
      "CONFIG SET appendfsync always", "SET a 1", "\\join", "\\leave n1", "INCR a", "\\crash",
    ] { _ = bench.run(line) }
    #expect(NodeViews.nodeNames(of: bench.host.engine) == ["n2", "n3", "n4"])
    #expect(bench.run("n4: GET a") == "2")
  }

  @Test func `a write that is unblocked by a rollback is durable`() throws {
    let bench = try ClusterBench(sqlFamily, "raft")
    for line in Self.table + ["BEGIN;", "UPDATE t SET n = 1;", "B: UPDATE t SET n = 2;"] {
      _ = bench.run(line)
    }
    #expect(bench.run("ROLLBACK;") == "ROLLBACK; B gets UPDATE 12")
    _ = bench.run("\\crash")
    #expect(bench.run("SELECT min(n) FROM t;") == "2")
  }

  /// Without its support values, kv uses the generic `replicas`.
  @Test(arguments: ["raft", "replicas async"])
  func `a write is not acknowledged while the disk fails`(topology: String) throws {
    let disk = FullDisk()
    let bench = try ClusterBench(keyValueEngineFamily, topology, disk: disk)
    #expect(bench.run("SET a 1") == "OK")
    disk.isFull = true
    #expect(bench.run("SET b 2").hasPrefix("error device"))
    #expect(bench.run("SET b 3").hasPrefix("error device"))
    disk.isFull = false
    #expect(bench.run("SET c 4") == "OK")
    _ = bench.run("\\crash")
    #expect(["a", "c"].map { bench.run("GET \($0)") } == ["1", "4"])
  }

  @Test func `a node crash undoes unsynced overwrites`() throws {
    let node = FolderDisk("n1.", of: MemoryDisk())
    let file = try node.open("recycled", create: true)
    try file.write([0, 0, 0], at: 0)
    try file.sync()
    try node.syncNames()
    try file.write([1, 2], at: 1)
    try file.write([3, 4], at: 2)
    let predicted = try #require(try node.imageAfterCrash().files["recycled"])
    try node.crash()
    #expect(try node.open("recycled", create: false).read(at: 0, count: 9) == [0, 0, 0])
    #expect(predicted.read(at: 0, count: predicted.count) == [0, 0, 0])
  }

  @Test func `a node crash affects only that node's unsynced data`() throws {
    let disk = FaultyDisk(MemoryDisk())
    let (node, other) = (FolderDisk("n1.", of: disk), FolderDisk("n2.", of: disk))
    for name in ["table", "log"] {
      let file = try node.open(name, create: true)
      try file.write([1, 2, 3], at: 0)
      try file.sync()
    }
    try node.syncNames()
    try node.open("log", create: false).write([4], at: 3)
    try node.open("new", create: true).write([5], at: 0)
    try other.open("log", create: true).write([6], at: 0)
    let (predicted, count) = (try node.imageAfterCrash(), disk.operationCount)
    try node.crash()
    let operations = disk.operations[count...]
    #expect(!operations.contains { $0.hasPrefix("write") || $0.contains("table") }, "\(operations)")
    #expect(
      predicted.files == ["table": BlockedBytes([1, 2, 3]), "log": BlockedBytes([1, 2, 3])])
    #expect(try node.image() == predicted)
    #expect(try other.bytes(of: "log") == [6])
  }
}

/// A disk that can be set to fail opening files and restoring images.
private final class FullDisk: Disk {
  var isFull = false
  private let disk = MemoryDisk()

  private func check() throws(DiskError) {
    if isFull { throw DiskError(.full, .write, file: "", reason: "no space left") }
  }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    try check()
    return try disk.open(name, create: create)
  }

  func restore(_ image: DiskImage) throws(DiskError) {
    try check()
    try disk.restore(image)
  }

  func names() throws(DiskError) -> [String] { try disk.names() }
  func rename(_ name: String, to new: String) throws(DiskError) { try disk.rename(name, to: new) }
  func remove(_ name: String) throws(DiskError) { try disk.remove(name) }
  func syncNames() throws(DiskError) { try disk.syncNames() }
  func image() throws(DiskError) -> DiskImage { try disk.image() }
  func crash() throws(DiskError) { try disk.crash() }
}
