import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

/// Compares each lookup table and heap with the scan that it replaces.
@Suite struct LookupTests {
  private static let options = "VALUE_FORMAT='JSON', PARTITIONS=2);"

  private static func rows(_ query: String, _ client: Client) throws -> [[String?]] {
    let session = client.engine.openSession(named: "query")
    defer { session.close() }
    guard case .rows(let source) = try session.execute(query) else { return [] }
    return try source.cellTexts()
  }

  @Test func `a pull query by key returns the same rows as a scan`() {
    forAll(seeds: 3) { random in
      let client = try Client()
      try client.run("topic create t partitions=2 cleanup.policy=compact,delete")
      try client.run(
        "CREATE TABLE t (k INT PRIMARY KEY, v INT) WITH (KAFKA_TOPIC='t', KEY_FORMAT='DELIMITED', "
          + Self.options)
      for step in 0..<24 {
        let (key, log) = (random.below(4), "t/\(random.below(2))")
        let statements =
          switch random.below(12) {
          case 0: ["produce t key=\(key)"]
          case 1: ["produce t key=\(key) unreadable"]
          case 2: ["log roll \(log)", "log compact \(log)"]
          case 3: ["log delete-records \(log) before=-1"]
          case 4: ["produce t key=3 partition=\(step % 2) {\"v\": \(step)}"]
          case 5: ["produce t key=0\(key) {\"v\": \(step)}"]
          default: ["produce t key=\(key) {\"v\": \(step)}"]
          }
        for statement in statements { try client.run(statement) }
        let condition = ["k = \(key)", "k IN (0, \(key)) AND v > 3", "1 = k OR k = 2"][step % 3]
        let found = try Self.rows("SELECT * FROM t WHERE \(condition);", client)
        let scanned = try Self.rows("SELECT * FROM t WHERE NOT (NOT (\(condition)));", client)
        if found != scanned { return "\(condition): \(found), not \(scanned)" }
      }
      return nil
    }
  }

  @Test func `a pull query by key reads one record for each window`() throws {
    let client = try Client()
    try client.run("CREATE STREAM s (k VARCHAR KEY, v INT) WITH (KAFKA_TOPIC='s', " + Self.options)
    try client.run(
      "CREATE TABLE c AS SELECT k, COUNT(*) AS n FROM s WINDOW TUMBLING (SIZE 1 SECOND) GROUP BY k;"
    )
    for step in 0..<12 {
      try client.run("produce s key=k\(step % 3) timestamp=\(step * 150) {\"v\": 1}")
    }
    let query = "SELECT n FROM c WHERE k = 'k0';"
    #expect(try Self.rows(query, client) == [["3"], ["1"]])
    let queries = client.engine.queries
    var plan = QueryPlan(source: try queries.source("C"))
    plan.condition = .binary("=", .slot(0), .literal(.text("k0")))
    #expect(try queries.indexedRecords(for: plan)?.count == 2)
  }

  @Test func `committed readers skip the aborted transactions from every offset`() {
    forAll(seeds: 3) { random in
      let client = try Client()
      try client.run("topic create t")
      let log = try client.engine.broker.topic("t").partitions[0]
      var open: [[Int64]] = [[], [], []]
      var committed: [Int64] = []
      for step in 0..<33 {
        let producer = step < 30 ? random.below(3) : step - 30
        let name = "p\(producer)"
        if step < 30, random.below(3) > 0 {
          if open[producer].isEmpty { try client.run("begin", as: name) }
          open[producer].append(log.endOffset)
          try client.run("produce t x", as: name)
        } else if !open[producer].isEmpty {
          let isCommit = random.below(2) == 0
          try client.run(isCommit ? "commit" : "abort", as: name)
          if isCommit { committed += open[producer] }
          open[producer] = []
        }
      }
      for start in 0...log.endOffset {
        let read = try log.fetch(from: start, isCommittedOnly: true).messages.map(\.offset)
        if read != committed.sorted().filter({ $0 >= start }) { return "from \(start): \(read)" }
      }
      return nil
    }
  }

  @Test func `the next timeout is the earliest of all groups`() {
    forAll(seeds: 3) { random in
      let client = try Client()
      try client.run("topic create t")
      for _ in 0..<30 {
        let (name, interval) = ("s\(random.below(4))", 1000 + random.below(3000))
        switch random.below(4) {
        case 0: client.close(name)
        case 1: try client.advance(Int64(random.below(2000)))
        default:
          try client.run(
            "subscribe t group=g\(random.below(4)) max.poll.interval.ms=\(interval)", as: name)
        }
        let groups = client.engine.broker.groups
        let scanned = groups.sorted.compactMap(\.deadline).min()
        if groups.deadline != scanned { return "the heap differs from the groups" }
        if scanned.map({ $0 <= client.engine.now }) == true {
          return "a member outlived its timeout"
        }
      }
      return nil
    }
  }

  @Test func `out-of-order records form the same session windows as sorted ones`() {
    forAll(seeds: 3) { random in
      let client = try Client()
      try client.run(
        "CREATE STREAM s (k VARCHAR KEY, v INT) WITH (KAFKA_TOPIC='s', " + Self.options)
      let times = (0..<25).map { _ in random.below(40) * 500 }
      for time in times { try client.run("produce s key=k timestamp=\(time) {\"v\": 1}") }
      var (counts, last) = ([Int](), -2000)
      for time in times.sorted() {
        if time - last > 1000 { counts.append(0) }
        counts[counts.count - 1] += 1
        last = time
      }
      let rows = try Self.rows(
        "SELECT k, COUNT(*) FROM s WINDOW SESSION (1 SECOND) GROUP BY k;", client)
      return rows.map { $0[1] } == counts.map { "\($0)" } ? nil : "\(rows), not \(counts)"
    }
  }

  @Test func `partitions that expire together share one change, which survives a crash`() throws {
    let client = try Client()
    try client.run("topic create t partitions=8")
    for number in 0..<8 {
      try client.run("produce t partition=\(number) x")
      try client.run("log roll t/\(number)")
    }
    try client.run("topic alter t retention.ms=1000")
    let before = client.engine.broker.changeCount
    try client.advance(600_000)
    #expect(client.engine.broker.changeCount == before + 1)
    var random = SeededRandom(seed: 1)
    try client.crash(&random)
    #expect(try client.engine.broker.topic("t").partitions.allSatisfy { $0.startOffset == 1 })
  }
}
