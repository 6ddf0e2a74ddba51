import EngineAPI
import Foundation
import TestKit
import Testing

/// Kills the program in the middle of its work.
@Suite struct KillTests {
  @Test(arguments: Workload.names)
  func `acknowledged writes survive a kill`(name: String) throws {
    var workload = try #require(Workload.all.first { $0.family == name })
    if name == "stream" {
      // The cleanup after a segment roll is a commit of its own, which a kill can separate from the
      // write. `CleanupTests` interrupts it; here only statements clean, so the logs match exactly.
      workload.setup.append("broker log.cleaner.enable=false")
      workload.queries = (0..<2).map { "log clean-by-retention t0/\($0)" } + workload.queries
      workload.setup += [
        "CREATE TABLE c (k VARCHAR PRIMARY KEY, w VARCHAR) "
          + "WITH (KAFKA_TOPIC='c0', VALUE_FORMAT='KAFKA');",
        "CREATE STREAM j AS SELECT s.k, w FROM s JOIN c ON s.k = c.k;",
      ]
      workload.queries.append("consume J")
    }
    try kill(workload, as: name, count: 2)
  }

  /// stream has a separate test, because this workload writes to several brokers at once.
  @Test(arguments: Workload.names.filter { $0 != "stream" })
  func `a replicated cluster keeps acknowledged writes through a kill`(name: String) throws {
    var workload = try #require(Workload.all.first { $0.family == name })
    let kind = ["kv", "cql"].contains(name) ? "replicas async" : "raft"
    workload.setup.append("\\topology \(name) \(kind)")
    let statement = workload.statement
    workload.statement = { random in
      guard random.chance(1, in: 20) else { return statement(&random) }
      return random.chance(1, in: 2) ? "\\join" : "\\leave n\(1 + random.below(5))"
    }
    try kill(workload, as: "\(name)-replicated", count: 1)
  }

  @Test func `a Kafka cluster keeps acknowledged records through a kill`() throws {
    let workload = Workload(
      family: "stream", setup: ["\\topology stream cluster", "topic create t partitions=1"],
      queries: ["consume t from=beginning"], nondeterministic: { _ in "topic describe t" },
      statement: { "produce t timestamp=1000 v\($0.below(1000))" })
    try kill(workload, as: "stream-cluster", count: 1)
  }

  @Test(arguments: Workload.sharded.map(\.family))
  func `a sharded cluster keeps acknowledged writes through a kill`(name: String) throws {
    var workload = try #require(Workload.sharded.first { $0.family == name })
    workload.setup.insert("\\topology \(name) sharded", at: 0)
    let statement = workload.statement
    workload.statement = { random in
      guard random.chance(1, in: 8) else { return statement(&random) }
      let node = "n\(2 + random.below(3))"
      let move = Gen.oneOf(&random, ["join", "split n1", "merge n1 \(node)", "leave \(node)"])
      return "\\\(move)\n\\advance 60s"
    }
    try kill(workload, as: "\(name)-sharded", count: 1)
  }

  private func kill(_ workload: Workload, as name: String, count: Int) throws {
    let seed = Effort.seeds(1, from: 1).lowerBound
    let folder = FileManager.default.temporaryDirectory
      .appending(path: "loupe-kill-\(name)-\(ProcessInfo.processInfo.processIdentifier)")
    let report = try KillLoop(ProgramTests.program, workload, folder: folder)
      .run(killCount: Effort.times(count), seed: seed)
    print(
      "kills: \(name): \(report.killCount), \(report.acknowledgedCount) statements acknowledged")
    if let failure = report.failure { Issue.record(Comment(rawValue: failure)) }
  }
}

extension Workload {
  /// Each query reads one key, so that its result does not depend on the shard map.
  fileprivate static let sharded = [
    Workload(
      family: "kv", queries: ["DBSIZE"] + (0..<40).map { "GET c\($0)" },
      nondeterministic: { _ in "PING" },
      statement: { "INCRBY c\($0.below(40)) \($0.below(1000))" }),
    Workload(
      family: "doc", queries: ["db.c.find().sort({_id: 1}).toArray()"],
      nondeterministic: { _ in "1" },
      statement: { "db.c.updateOne({_id: \($0.below(40))}, {$inc: {n: 1}}, {upsert: true})" }),
    Workload(
      family: "sql",
      setup: [
        "CREATE TABLE t (id int PRIMARY KEY, n int);",
        "INSERT INTO t SELECT i, 0 FROM generate_series(0, 39) i;",
      ], queries: ["SELECT * FROM t ORDER BY id;"], nondeterministic: { _ in "SELECT 1;" },
      statement: { "UPDATE t SET n = n + \($0.below(1000)) WHERE id % 7 = \($0.below(7));" }),
  ]
}
