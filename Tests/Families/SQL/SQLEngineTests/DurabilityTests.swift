import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// After any disk fault or crash, acknowledged commits are present and uncommitted changes are not.
@Suite struct DurabilityTests {
  /// Concurrent transfers in two sessions, with commits, rollbacks, savepoints, failing statements,
  /// transactional DDL, sequences and interleaved checkpoints.
  static let workload: [String] = {
    var lines = [
      "CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL CHECK (balance >= 0))",
      "CREATE TABLE history (id serial PRIMARY KEY, note text, amount numeric(10,2))",
      "INSERT INTO accounts SELECT n, 100 FROM generate_series(1, 8) AS n",
    ]
    for round in 0..<4 {
      let (a, b) = (round + 1, 8 - round)
      lines += [
        "A: BEGIN", "A: UPDATE accounts SET balance = balance - 10 WHERE id = \(a)",
        "B: BEGIN", "B: UPDATE accounts SET balance = balance - 7 WHERE id = \(b)",
        "B: SAVEPOINT s", "B: UPDATE accounts SET balance = 0", "B: ROLLBACK TO s",
      ]
      if round % 2 == 0 { lines.append("checkpoint") }
      lines += [
        "A: UPDATE accounts SET balance = balance + 10 WHERE id = \(a % 4 + 1)",
        "A: INSERT INTO history (note, amount) VALUES ('A\(round)', \(round).5)",
        "B: UPDATE accounts SET balance = balance + 7 WHERE id = \(9 - a)",
        round == 1 ? "A: ROLLBACK" : "A: COMMIT", "B: CREATE TABLE t\(round) (x int)",
        "B: INSERT INTO t\(round) VALUES (\(round))",
        round == 2 ? "B: UPDATE accounts SET balance = -1" : "B: SELECT 1", "B: COMMIT",
        "INSERT INTO history (note) VALUES ('round \(round)'), ('x')",
        "DELETE FROM history WHERE note = 'x'",
      ]
      if round == 0 { lines += ["CREATE INDEX ON history (lower(note))", "ANALYZE accounts"] }
      if round == 3 { lines += ["VACUUM", "ANALYZE"] }
      if round == 1 { lines += ["ALTER TABLE history ADD COLUMN extra int DEFAULT 5", "settle"] }
      if round == 2 { lines += ["TRUNCATE t0", "DROP TABLE t1", "CREATE INDEX ON history (note)"] }
    }
    return lines
  }()

  /// Returns the committed state, including the sum of the balances for `sumViolation` to check.
  private static func contents(_ harness: Harness) -> [String] {
    let queries = [
      "SELECT id, balance FROM accounts ORDER BY id", "SELECT sum(balance) FROM accounts",
      "SELECT * FROM history ORDER BY id", "SELECT x FROM t0", "SELECT x FROM t1",
      "SELECT x FROM t2", "SELECT x FROM t3",
    ]
    // To other sessions, an uncommitted table is either missing or empty.
    return queries.map { query in
      harness.rows(query).filter { !$0.hasPrefix("42P01") }.joined(separator: "; ")
    }
  }

  private static func sumViolation(_ contents: [String]) -> String? {
    ["800", "-", ""].contains(contents[1])
      ? nil : "the sum of the balances is \(contents[1])"
  }

  private static var loop: FaultLoop<[String]> {
    FaultLoop(
      workload, isRefusal: { $0.contains("58030") || $0.contains("device") }
    ) { disk in
      let harness = try Harness(disk: disk)
      return FaultLoop.Trial(run: harness.run, contents: { contents(harness) })
    }
  }

  @Test func `the workload gives the expected results without faults`() throws {
    let states = try Self.loop.states()
    for state in states { #expect(Self.sumViolation(state) == nil) }
    #expect(states.last?[0].split(separator: ";").count == 8)
    #expect(Set(states.map { $0.joined() }).count > 15)
  }

  @Test func `no acknowledged write is lost when any one disk operation fails`() throws {
    let report = try Self.loop.failEveryOperation(oneIn: 20)
    #expect(report.failure == nil)
    #expect(report.trialCount > 0)
    print(
      "sql faults: \(report.trialCount) faults in \(report.operationCount) disk operations")
  }

  @Test func `after a failed disk operation the engine continues from the on-disk state`() throws {
    let report = try Self.loop.continueAfterEveryFault(oneIn: 50, Self.sumViolation)
    #expect(report.failure == nil)
    #expect(report.trialCount > 0)
  }

  @Test func `recovery from every crash point restores the acknowledged writes`() throws {
    let report = try Self.loop.crashEverywhere(tearCount: 4, oneIn: 20)
    #expect(report.failure == nil)
    print("sql crashes: \(report.trialCount) crash points recovered")
  }

  /// A two-phase commit workload. One prepared transaction runs DDL, one is rolled back, and one is
  /// still in doubt at the end.
  static let twoPhaseWorkload = [
    "CREATE TABLE stock (id int PRIMARY KEY, n int)",
    "INSERT INTO stock SELECT n, 10 FROM generate_series(1, 4) AS n", "A: BEGIN",
    "A: UPDATE stock SET n = n - 1 WHERE id = 1", "A: CREATE TABLE made (x int PRIMARY KEY)",
    "A: INSERT INTO made VALUES (1), (2)", "A: PREPARE TRANSACTION 'a'",
    "INSERT INTO stock VALUES (5, 5)", "checkpoint", "B: BEGIN",
    "B: DELETE FROM stock WHERE id = 2", "B: PREPARE TRANSACTION 'b'", "settle",
    "UPDATE stock SET n = 0 WHERE id = 3", "COMMIT PREPARED 'a'", "checkpoint", "B: BEGIN",
    "B: TRUNCATE made", "B: PREPARE TRANSACTION 'c'", "ROLLBACK PREPARED 'b'",
    "DELETE FROM stock WHERE id = 2", "ROLLBACK PREPARED 'c'", "B: BEGIN",
    "B: INSERT INTO made VALUES (3)", "B: PREPARE TRANSACTION 'd'",
  ]

  /// Covers disk faults and crashes at any point between PREPARE and COMMIT PREPARED.
  @Test
  func `a prepared transaction survives until it commits or rolls back atomically`()
    throws
  {
    let queries = [
      "SELECT * FROM stock ORDER BY id",
      "SELECT gid, transaction FROM pg_prepared_xacts ORDER BY 1",
      "SELECT relation, mode FROM pg_locks WHERE pid IS NULL ORDER BY 1, 2",
      "SELECT count(*) FROM pg_class WHERE relname = 'made'",
    ]
    let loop = FaultLoop(
      Self.twoPhaseWorkload, isRefusal: { $0.contains("58030") || $0.contains("device") }
    ) { disk in
      let harness = try Harness(disk: disk)
      return FaultLoop.Trial(
        run: harness.run,
        contents: { queries.map { harness.rows($0).joined(separator: "; ") } })
    }
    let states = try loop.states()
    #expect(states.last?[0] == "1|9; 3|0; 4|10; 5|5")
    #expect(states.last?[1].hasPrefix("d|") == true)
    #expect(Set(states.map { $0[1] }).count == 7)
    for report in [
      try loop.failEveryOperation(oneIn: 10), try loop.crashEverywhere(tearCount: 3, oneIn: 10),
      try loop.continueAfterEveryFault(oneIn: 10) { _ in nil },
    ] {
      #expect(report.failure == nil)
      #expect(report.trialCount > Effort.size(short: 1, long: 20))
    }
  }

  @Test func `a flipped byte is reported as corruption or truncated away, never accepted`() throws {
    let loop = FaultLoop(Self.small, isRefusal: { $0.contains("58030") }) { disk in
      let harness = try Harness(disk: disk)
      return FaultLoop.Trial(
        run: harness.run, contents: { ["a", "b"].map { harness.rows("SELECT * FROM \($0)") } })
    }
    let memory = MemoryDisk()
    let harness = try Harness(disk: memory)
    for line in Self.small { _ = harness.run(line) }
    try harness.engine.close()
    let report = try loop.flipEveryByte(of: try memory.image(), oneIn: 16)
    #expect(report.failure == nil)
    #expect(report.rejectedCount > 0)
  }

  @Test func `a data directory with a missing or truncated file is rejected`() throws {
    let memory = MemoryDisk()
    let harness = try Harness(disk: memory)
    for line in Self.small { _ = harness.run(line) }
    try harness.engine.close()
    let violation = try undetectedTruncation(in: memory.image()) { disk in
      let harness = try Harness(disk: disk)
      return ["a", "b"].map { harness.rows("SELECT * FROM \($0)") }
    }
    #expect(violation == nil)
  }

  /// A workload that produces a checkpoint and a log of a few hundred bytes each.
  private static let small = [
    "CREATE TABLE a (x int PRIMARY KEY, y text)", "INSERT INTO a VALUES (1, 'one'), (2, 'two')",
    "checkpoint", "UPDATE a SET y = 'eins' WHERE x = 1", "CREATE TABLE b (z numeric DEFAULT 1.5)",
    "INSERT INTO b DEFAULT VALUES", "DELETE FROM a WHERE x = 2",
  ]

  @Test func `under group commit a crash loses only a suffix of whole commits`() throws {
    forAll(seeds: 15) { random in
      let memory = MemoryDisk()
      let harness = try Harness(disk: memory)
      _ = harness.run("CREATE TABLE t (n int)")
      _ = harness.run("SET durability = \(random.chance(1, in: 2) ? "group" : "none")")
      for number in 0..<(1 + random.below(40)) {
        _ = harness.run("INSERT INTO t VALUES (\(number)), (\(number))")
        if random.chance(1, in: 8) { _ = harness.run("advance 150") }
        if random.chance(1, in: 10) { _ = harness.run("settle") }
        if random.chance(1, in: 15) { _ = harness.run("checkpoint") }
      }
      memory.crash(tearing: &random)
      let recovered = try Harness(disk: memory)
      let rows = recovered.rows("SELECT n FROM t ORDER BY n").compactMap { Int($0) }
      let expected = (0..<rows.count / 2).flatMap { [$0, $0] }
      return rows == expected ? nil : "\(rows) is no run from the beginning"
    }
  }
}
