import EngineAPI
import EngineHost
import ServerKit
import TestKit
import Testing
import WideColumnFamily

@testable import Simulation
@testable import Topologies

/// Compares a cql ring at QUORUM with a single engine, while replicas miss writes and ranges move.
@Suite struct RingModelTests {
  private static let schema = [
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
    "USE k;", "CREATE TABLE n (p int, c int, v counter, PRIMARY KEY (p, c));",
    "CREATE TABLE t (p int, c int, s int STATIC, v int, l list<int>, PRIMARY KEY (p, c));",
    "CREATE INDEX ON t (v);", "CONSISTENCY QUORUM;",
  ]

  private static func statement(_ random: inout SeededRandom) -> String {
    let (p, c, v) = (random.below(6), random.below(300), random.below(4))
    let (row, limit) = ("p = \(p) AND c = \(c)", 1 + random.below(4))
    let many = (0..<130).map { "\($0 * 2 + v)" }.joined(separator: ", ")
    return Gen.oneOf(
      &random,
      [
        "INSERT INTO t (p, c, v) VALUES (\(p), \(c), \(v));",
        "UPDATE t SET v = \(v) WHERE p = \(p) AND c IN (\(many));",
        "INSERT INTO t (p, c, v) VALUES (\(p), \(c % 3), \(v)) IF NOT EXISTS;",
        "UPDATE t SET s = \(v), l = l + [\(c)] WHERE \(row);",
        "UPDATE t SET l = [\(v), 9] WHERE \(row);", "UPDATE t SET l = l - [9] WHERE \(row);",
        "DELETE FROM t WHERE p = \(p) AND c >= \(c) AND c < \(c + 40 * limit);",
        "DELETE FROM t WHERE p = \(p);", "DELETE v FROM t WHERE \(row);",
        "UPDATE n SET v = v + \(limit) WHERE p = \(p) AND c = \(v);", "SELECT * FROM n;",
        "SELECT * FROM t WHERE p = \(p) LIMIT \(limit);", "SELECT * FROM t PER PARTITION LIMIT 2;",
        "SELECT c, v FROM t WHERE p = \(p) ORDER BY c DESC;", "SELECT DISTINCT p, s FROM t;",
        "SELECT * FROM t WHERE p = \(p) AND c < \(c) ORDER BY c DESC LIMIT \(limit);",
        "SELECT p, c FROM t WHERE v = \(v) LIMIT 20;", "SELECT count(*), sum(v) FROM t;",
        "SELECT c FROM t WHERE token(p) > token(\(p)) LIMIT \(limit);",
      ])
  }

  @Test func `quorum reads and writes give the same results as a single engine`() throws {
    Fuzzing.onLargeStack {
      forAll(seeds: 1) { random in
        let ring = try ClusterBench(wideColumnFamily, "cluster nodes=5 hints=off tokens=4")
        let single = try ClusterBench(wideColumnFamily, nil)
        for line in Self.schema {
          _ = (ring.run(line), single.run(line.replacing("factor': 3", with: "factor': 1")))
        }
        for round in 0..<6 {
          // In two of three rounds, one replica misses the writes. In the third, ranges move.
          let away = round % 3 == 2 ? nil : 2 + random.below(3)
          let faults = away.map { ["\\partition n\($0)", "\\advance 40s"] }
          for line in faults ?? [round == 2 ? "\\join" : "\\leave n5"] { _ = ring.run(line) }
          for _ in 0..<20 {
            let line = Self.statement(&random)
            let (found, expected) = (ring.run(line), single.run(line))
            if found != expected { return "\(line) gives \(found), not \(expected)" }
            if away == nil { _ = ring.run("\\advance 150ms") }
          }
          for line in ["\\heal", "\\advance 20s"] { _ = ring.run(line) }
        }
        return nil
      }
    }
  }

  private static func baseWrite(_ random: inout SeededRandom) -> String {
    let (row, v) = ("WHERE k = \(random.below(3))", random.below(3))
    let using = random.chance(1, in: 5) ? "USING TTL \(30 + random.below(100))" : ""
    let assignments = [
      "v = \(v)", "v = \(v), w = \(v)", "v = NULL", "w = \(v)", "w = NULL", "s = {\(v)}",
      "s = s + {\(v)}", "s = s - {\(v)}",
    ]
    return Gen.oneOf(
      &random,
      assignments.map { "UPDATE b \(using) SET \($0) \(row);" } + [
        "DELETE FROM b \(row);", "INSERT INTO b (k, v) VALUES (\(random.below(3)), \(v)) \(using);",
      ])
  }

  /// The first writes are stored by a single node, whose view cells are those of earlier releases.
  @Test func `a view agrees with its base table although replicas have missed writes`() throws {
    let views = [
      ("v IS NOT NULL", "(v, k)", "*"), ("w IS NOT NULL", "(k)", "*"),
      ("k > -1", "(k)", "*"), ("k > -1", "(k)", "k, w"),
    ]
    Fuzzing.onLargeStack {
      forAll(seeds: 2) { random in
        let disk = MemoryDisk()
        let (condition, key, columns) = views[random.below(views.count)]
        let single = try ClusterBench(wideColumnFamily, nil, disk: disk)
        let definitions = [
          Self.schema[0], "USE k;", "CREATE TABLE b (k int PRIMARY KEY, v int, w int, s set<int>);",
          "CREATE MATERIALIZED VIEW m AS SELECT \(columns) FROM b "
            + "WHERE k IS NOT NULL AND \(condition) PRIMARY KEY \(key);",
        ]
        for line in definitions + (0..<10).map({ _ in Self.baseWrite(&random) }) {
          _ = single.run(line)
        }
        try single.host.flushBuffers()
        let ring = try ClusterBench(wideColumnFamily, "cluster hints=off", disk: disk)
        var lines = ["USE k;", "CONSISTENCY QUORUM;"]
        for line in lines + ["SELECT * FROM m;"] where ring.run(line).hasPrefix("error") {
          return "\(line) fails"
        }
        for _ in 0..<8 {
          var round = ["\\partition n3", "\\advance 25s"]
          for index in 0..<8 {
            if index == 5 { round += ["\\heal", "\\advance 5s"] }
            round.append(Self.baseWrite(&random))
          }
          round.append("\\advance 1s")
          for line in round { _ = ring.run(line) }
          lines += round
          let selected = columns == "*" ? "k, v, w, s, writetime(w)" : columns
          func rows(of table: String) -> [String] {
            ring.run("SELECT \(selected) FROM \(table) USING CONSISTENCY ALL;")
              .split(separator: "; ").map(String.init).filter { $0.contains(" | ") }.sorted()
          }
          let found = rows(of: "m")
          let required: Int? = condition.hasPrefix("k") ? nil : condition.hasPrefix("v") ? 1 : 2
          let expected = rows(of: "b").filter { row in
            required.map { row.split(separator: " | ")[$0] != "NULL" } ?? true
          }
          if found != expected { return "\(definitions[3]) \(lines): \(found), not \(expected)" }
        }
        return nil
      }
    }
  }

  private static func loaded(_ topology: String, disk: MemoryDisk = MemoryDisk()) throws
    -> (ClusterBench, RingCluster)
  {
    let bench = try ClusterBench(wideColumnFamily, topology, disk: disk)
    for line in schema { _ = bench.run(line) }
    let keys = (0..<500).map(String.init).joined(separator: ", ")
    #expect(bench.run("UPDATE t SET v = 1 WHERE p IN (\(keys)) AND c = 0;") == "nothing")
    return (bench, try #require(bench.model as? RingCluster))
  }

  private static func partitionCounts(_ cluster: RingCluster) throws -> [Int] {
    let table = try #require(cluster.database.tables.first { $0.name == "t" })
    return try cluster.present.map { member in
      var count = 0
      try member.replica?.forEachPartition(of: table.id) { _ in count += 1 }
      return count
    }
  }

  @Test func `a join moves a fifth of the replicas, and cleanup removes the old copies`() throws {
    let (bench, cluster) = try Self.loaded("cluster nodes=4")
    let before = try Self.partitionCounts(cluster)
    #expect(before.reduce(0, +) == 1500)
    for line in ["\\join", "\\advance 10s"] { _ = bench.run(line) }
    let movement = try #require(cluster.movement)
    #expect(movement.isFinished && movement.streams.allSatisfy { $0.target == 4 })
    #expect((250...350).contains(movement.partitionCount))
    #expect(try Self.partitionCounts(cluster) == before + [movement.partitionCount])
    for member in cluster.present {
      for table in cluster.database.tables { _ = try cluster.cleanUp(table, on: member) }
    }
    #expect(try Self.partitionCounts(cluster).reduce(0, +) == 1500)
    // The old owners get the ranges back, so cleanup must have left no tombstones.
    for line in ["\\leave n5", "\\advance 10s", "CONSISTENCY ONE;"] { _ = bench.run(line) }
    #expect(try Self.partitionCounts(cluster) == before)
    #expect(bench.run("SELECT count(*) FROM t WHERE v = 1;") == "500")
  }

  @Test func `a join that a restart interrupts is completed, and timestamps keep rising`() throws {
    let (bench, _) = try Self.loaded("cluster nodes=4 commitlog_sync=batch")
    for line in [
      "\\advance 600s", "UPDATE t SET v = 2 WHERE p = 1 AND c = 0;", "\\join", "\\crash",
    ] {
      _ = bench.run(line)
    }
    for line in [
      "\\advance 5s", "CONSISTENCY ALL;", "n3: UPDATE k.t SET v = 3 WHERE p = 1 AND c = 0;",
    ] {
      _ = bench.run(line)
    }
    #expect(bench.run("n5: SELECT count(*), sum(v) FROM k.t;") == "500 | 502")
  }

  @Test func `repeated writes to one key do not grow the tables or the system tables`() throws {
    let disk = MemoryDisk()
    let (bench, cluster) = try Self.loaded("cluster", disk: disk)
    func sizeBytes(after count: Int) throws -> Int {
      for number in 0..<count { _ = bench.run("UPDATE t SET s = \(number % 10) WHERE p = 1;") }
      _ = try bench.host.perform(.flush)
      _ = try bench.host.perform(.compact(oneStep: false))
      // The commit log keeps a spare segment, whose size depends on the writes since the last
      // flush.
      let files = try disk.image().files.filter { !$0.key.contains("commitlog") }
      return DiskImage(files: files).sizeBytes
    }
    let small = try sizeBytes(after: 100)
    #expect(try sizeBytes(after: Effort.size(short: 400, long: 1000)) < small + 4096)
    #expect(cluster.recentWrites.count == 10)
  }
}
