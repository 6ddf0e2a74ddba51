import DocumentFamily
import EngineAPI
import EngineHost
import Foundation
import KeyValueFamily
import SQLFamily
import TestKit
import Testing
import WideColumnFamily

@testable import Topologies

/// A cluster under faults against one engine alone: what a client has been told is so in both.
/// `REPLICATION_SEEDS=1000` makes the runs as many.
@Suite struct ReplicationModelTests {
  private static let seedCount =
    ProcessInfo.processInfo.environment["REPLICATION_SEEDS"].flatMap(UInt64.init) ?? 8

  @Test(arguments: [
    "kv raft", "kv raft nodes=5", "cql replicas semi", "cql replicas sync",
    "kv quorum", "sql raft", "cql raft", "doc raft", "doc replicas",
    "cql quorum r=2 w=2 commitlog_sync=batch",
  ])
  func `a cluster answers as one engine does`(setting: String) throws {
    let words = setting.split(separator: " ", maxSplits: 1).map(String.init)
    let family = try #require(ModelFamily.all.first { $0.family.name == words[0] })
    Fuzzing.onLargeStack {
      forAll(
        seeds: 0..<Self.seedCount,
        generate: { random in
          (0..<40).map { _ in family.line(&random, isLeaderless: words[1].hasPrefix("quorum")) }
        },
        holds: { lines in
          var comparison = try Comparison(family, on: words[1])
          return try comparison.complaint(about: lines)
        })
    }
  }
}

/// What a family is driven with here.
struct ModelFamily: Sendable {
  var family: Family
  var setup: [String] = []
  /// Tell all that there is.
  var questions: [String]
  var statements: @Sendable (inout SeededRandom) -> [String]
  var transaction: (begin: String, ends: [String])?
  /// Statements that decide the outcome of a write that timed out.
  var resolving: [String] = []

  func line(_ random: inout SeededRandom, isLeaderless: Bool) -> String {
    let node = "n\(1 + random.below(3))"
    let other = "n\(1 + random.below(3))"
    switch random.below(20) {
    case 0: return "\\stop \(node)"
    case 1, 2: return "\\start \(node)"
    case 3: return "\\partition \(node)"
    case 4, 5: return "\\heal"
    case 6: return "\\advance \(Gen.oneOf(&random, ["5ms", "100ms", "1s"]))"
    case 7: return Gen.oneOf(&random, ["\\pause \(node)", "\\partition \(node) > \(other)"])
    case 8: return "\(node): \(Gen.oneOf(&random, questions))"
    case 9: return "undo"
    case 10 where !isLeaderless:
      return transaction.map { Gen.oneOf(&random, [$0.begin] + $0.ends) } ?? "\\heal"
    case 11 where isLeaderless: return "\(node): \(Gen.oneOf(&random, statements(&random)))"
    default: return Gen.oneOf(&random, statements(&random))
    }
  }

  static let all = [keyValue, relational, wideColumn, document]

  static let keyValue = ModelFamily(
    family: keyValueFamily,
    questions: (0..<3).flatMap { ["GET s\($0)", "LRANGE l\($0) 0 -1", "SORT u\($0) ALPHA"] },
    statements: { random in
      let (key, value) = (random.below(3), random.below(100))
      return [
        "SET s\(key) \(value)", "INCR s\(key)", "DEL s\(key)", "APPEND s\(key) 1", "GET s\(key)",
        "RPUSH l\(key) \(value)", "LPOP l\(key)", "SADD u\(key) \(value % 5)",
        "SREM u\(key) \(value % 5)", "DEL l\(key) u\(key)",
      ]
    }, transaction: ("MULTI", ["EXEC", "EXEC", "DISCARD"]))

  static let relational = ModelFamily(
    family: sqlFamily,
    setup: ["CREATE TABLE t (a integer PRIMARY KEY, b integer);", "CREATE INDEX ON t (b);"],
    questions: ["SELECT * FROM t ORDER BY a;", "SELECT count(*) FROM t;"],
    statements: { random in
      let (key, value) = (random.below(8), random.below(100))
      return [
        "INSERT INTO t VALUES (\(key), \(value));", "UPDATE t SET b = b + 1 WHERE a = \(key);",
        "DELETE FROM t WHERE a = \(key);", "SELECT b FROM t WHERE a = \(key);",
        "INSERT INTO t VALUES (\(key), 0) ON CONFLICT (a) DO UPDATE SET b = \(value);",
      ]
    }, transaction: ("BEGIN;", ["COMMIT;", "COMMIT;", "ROLLBACK;"]))

  static let wideColumn = ModelFamily(
    family: wideColumnFamily,
    setup: [
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
      "CREATE TABLE k.t (p int, c int, v int, l list<int>, PRIMARY KEY (p, c));",
    ],
    questions: (0..<3).map { "SELECT * FROM k.t WHERE p = \($0);" },
    statements: { random in
      let (p, c, v) = (random.below(3), random.below(4), random.below(100))
      return [
        "INSERT INTO k.t (p, c, v) VALUES (\(p), \(c), \(v));",
        "INSERT INTO k.t (p, c, v) VALUES (\(p), \(c), \(v)) IF NOT EXISTS;",
        "UPDATE k.t SET l = l + [\(v)] WHERE p = \(p) AND c = \(c);",
        "UPDATE k.t SET v = \(v) WHERE p = \(p) AND c = \(c) IF EXISTS;",
        "DELETE FROM k.t WHERE p = \(p) AND c = \(c);", "SELECT v FROM k.t WHERE p = \(p);",
      ]
    }, resolving: ["CONSISTENCY SERIAL;"] + (0..<3).map { "SELECT v FROM k.t WHERE p = \($0);" })

  static let document = ModelFamily(
    family: documentFamily,
    questions: ["db.t.find().sort({_id: 1})", "db.t.countDocuments()"],
    statements: { random in
      let (key, value) = (random.below(8), random.below(100))
      return [
        "db.t.insertOne({_id: \(key), v: \(value)})", "db.t.deleteOne({_id: \(key)})",
        "db.t.updateOne({_id: \(key)}, {$inc: {v: 1}}, {upsert: true})",
        "db.t.updateMany({v: {$gt: \(value)}}, {$push: {l: \(key)}})",
        "db.t.findOne({_id: \(key)})",
      ]
    })
}

/// A cluster, and what one engine would have come to by what clients were told.
private struct Comparison {
  private let family: ModelFamily
  private let cluster: ClusterBench
  /// All that one engine has done.
  private var log: [String]
  private var model: ClusterBench
  /// For each line: how many steps it took the cluster, and how long the log was before.
  private var groups: [(stepCount: Int, logCount: Int)] = []
  private var stepCount = 0
  private var isInTransaction = false

  init(_ family: ModelFamily, on topology: String) throws(EngineError) {
    self.family = family
    cluster = try ClusterBench(family.family, topology)
    model = try ClusterBench(family.family, nil)
    log = family.setup
    for line in log { _ = (cluster.run(line), model.run(line)) }
  }

  private mutating func run(_ line: String) -> String {
    stepCount += 1
    return cluster.run(line)
  }

  private func alone(_ log: [String]) throws(EngineError) -> ClusterBench {
    let bench = try ClusterBench(family.family, nil)
    for line in log { _ = bench.run(line) }
    return bench
  }

  /// Another past of the one engine.
  private mutating func replaceLog(_ new: [String]) throws(EngineError) {
    (log, model) = (new, try alone(new))
  }

  mutating func complaint(about lines: [String]) throws(EngineError) -> String? {
    for line in lines {
      if line == "undo" {
        guard !isInTransaction, let last = groups.popLast() else { continue }
        try cluster.undo(stepCount: last.stepCount, skipsIdle: false)
        try replaceLog(Array(log.prefix(last.logCount)))
        continue
      }
      let logCount = log.count
      stepCount = 0
      let wasInTransaction = isInTransaction
      if let complaint = try step(line) { return "\(line): \(complaint)" }
      groups.append((stepCount, logCount))
      // Going back into a transaction would need the other half of it.
      if isInTransaction || wasInTransaction { groups.removeAll() }
    }
    if isInTransaction, let end = family.transaction?.ends.last, let complaint = try step(end) {
      return complaint
    }
    recover()
    return difference(cluster, alone: model)
  }

  private mutating func step(_ line: String) throws(EngineError) -> String? {
    let answer = run(line)
    // What is asked of a node may be old.
    if line.hasPrefix("\\") || family.questions.contains(where: { line.hasSuffix(": \($0)") }) {
      return nil
    }
    let text = line.hasPrefix("n") ? String(line.dropFirst(4)) : line
    if answer.contains("connection was lost") { return try rollBack() }
    let hasNotHappened = [
      "no-leader", "unreachable", "57P03", "CLUSTERDOWN", "ReadTimeout", "ReadConcern",
      "FailedToSatisfyReadPreference",
      "Unavailable",
    ]
    if hasNotHappened.contains(where: { answer.hasPrefix("error \($0)") }) {
      // A transaction that has only read is over, whether that can be told or not.
      let isOver = answer.hasPrefix("error CLUSTERDOWN") && isInTransaction && text == "EXEC"
      return isOver ? try rollBack() : nil
    }
    let isOpen = ["40003", "NOREPLICAS", "WriteTimeout", "WriteConcernFailed", "InterruptedDueTo"]
    if isOpen.contains(where: { answer.hasPrefix("error \($0)") }) { return try decide(text) }
    log.append(text)
    let due = model.run(text)
    if text == family.transaction?.begin { isInTransaction = true }
    if family.transaction?.ends.contains(text) == true { isInTransaction = false }
    return answer == due ? nil : "answers \(answer), and one engine \(due)"
  }

  /// The cluster has forgotten a transaction.
  private mutating func rollBack() throws(EngineError) -> String? {
    guard isInTransaction, let end = family.transaction?.ends.last else {
      return "a transaction was lost that nobody began"
    }
    isInTransaction = false
    log.append(end)
    _ = model.run(end)
    return nil
  }

  /// It is open whether a write has happened: either is right, and nothing else.
  private mutating func decide(_ line: String) throws(EngineError) -> String? {
    var without = log
    if isInTransaction, let end = family.transaction?.ends.last {
      _ = run(end)
      isInTransaction = false
      without.append(end)
    }
    recover()
    let isEnd = family.transaction?.ends.contains(line) == true
    for candidate in [without, isEnd || without.count == log.count ? log + [line] : without] {
      let bench = try alone(candidate)
      if difference(cluster, alone: bench) == nil {
        (log, model) = (candidate, bench)
        return nil
      }
    }
    return difference(cluster, alone: try alone(without))
  }

  private mutating func recover() {
    _ = run("\\heal")
    for node in 1...3 { _ = run("\\start n\(node)") }
    // Gossip needs a few rounds to mark a node up, and hints follow after that.
    _ = run(cluster.host.engine is RingEngine ? "\\advance 10s" : "\\advance 3s")
    for line in family.resolving { _ = run("serial: \(line)") }
  }

  private mutating func difference(_ cluster: ClusterBench, alone: ClusterBench) -> String? {
    for question in family.questions {
      let due = alone.run("look: \(question)")
      for prefix in ["look", "n1", "n2", "n3"] {
        let found = run("\(prefix): \(question)")
        if found != due { return "\(prefix): \(question) is \(found), and due is \(due)" }
      }
    }
    return nil
  }
}
