import EngineAPI
import Foundation
import Testing

@testable import Topologies

/// All five tools must agree on what a statement did, in every family.
struct ExperimentTests {
  enum Situation: CaseIterable { case success, refusal, timeout, openTransaction }

  /// Runs one family's statements on Raft, where a write without a majority gets no response.
  struct Case: CustomTestStringConvertible {
    let script: FamilyScript
    let situation: Situation
    let statements: [String]

    var name: String { script.name }
    var testDescription: String { "\(name), \(situation)" }
    var faults: [String] { situation == .timeout ? ["stop n2", "stop n3"] : [] }

    func prompt(withFaults: Bool = true) -> TimelineTests.Prompt {
      let run = TimelineTests.Prompt([script.family])
      for line in script.setup + [#"\topology raft"#]
        + (withFaults ? faults : []).map({ "\\" + $0 })
      {
        run(line, "")
      }
      return run
    }
  }

  private static let refusals = [
    "sql": "INSERT INTO t VALUES (NULL);", "doc": "db.t.insertMany([{_id: 1}, {_id: 1}])",
    "kv": "INCRBY n x", "cql": "INSERT INTO k.t (id) VALUES (null);",
    "cypher": "CREATE (:T {id: 1}), (:T {id: 1});", "search": #"PUT /i/_doc/1 {"k": "x"}"#,
    "stream": "produce e partition=9 x", "queue": "queue.declare q",
  ]

  /// Cassandra and Elasticsearch have no transactions.
  private static let beginnings = [
    "sql": ["BEGIN;"], "doc": ["db.getMongo().startSession().startTransaction()"],
    "kv": ["MULTI"], "cypher": [":begin"], "stream": ["begin"],
    "queue": ["tx.select", "publish q x"],
  ]

  private static let cases = FamilyScript.all.flatMap { script in
    Situation.allCases.compactMap { situation -> Case? in
      let statements: [String]? =
        switch situation {
        case .success, .timeout: [script.put.replacing("$K", with: "1").replacing("$V", with: "x")]
        case .refusal: refusals[script.name].map { [$0] }
        case .openTransaction: beginnings[script.name]
        }
      return statements.map { Case(script: script, situation: situation, statements: $0) }
    }
  }

  @Test(arguments: cases) func `a comparison counts what succeeded`(_ own: Case) {
    let run = own.prompt(withFaults: false)
    for line in [#"\compare default vs raft"#] + own.faults.map({ "\\" + $0 }) + own.statements {
      run(line)
    }
    let (summary, total) = (run(#"\compare off"#), own.statements.count)
    let count = [.success, .openTransaction].contains(own.situation) ? total : 0
    #expect(summary.ranges(of: "\(count) of \(total) statement").count == 2, "\(summary)")
    #expect(!summary.contains("✗"), "\(summary)")
  }

  @Test(arguments: cases) func `a load acknowledges only what committed`(_ own: Case) throws {
    let run = own.prompt()
    // In queue, a load's channels confirm their messages, so they refuse `tx.select`.
    let text = run(
      #"\load 2/s "# + own.statements[0], #"\advance 1s"#, #"\load off"#,
      own.situation == .timeout ? #"\advance 61s"# : #"\advance 1s"#, #"\view load --json"#)
    let totals = try JSON(parsing: Array(text.utf8))
    let expected: [JSON?] = own.situation == .success ? [2, 0] : [0, 2]
    #expect([totals["acknowledged"], totals["failed"]] == expected, "\(text.prefix(600))")
  }

  @Test(arguments: cases) func `a race runs only what works alone`(_ own: Case) {
    let lines = ["A", "B"].flatMap { name in own.statements.map { "\(own.name)/\(name) \($0)" } }
    let text = own.prompt()(([#"\race"#] + lines + [#"\race end"#]).joined(separator: "\n"))
    let expected =
      switch own.situation {
      case .success: ["no anomaly", "only the 2 serial orders"]
      case .refusal, .timeout: ["fails even without a race"]
      case .openTransaction: ["does not end its transaction"]
      }
    #expect(expected.contains(where: text.contains), "\(text)")
  }

  @Test(arguments: cases) func `the judge passes only calls that committed`(_ own: Case) {
    let run = TimelineTests.Prompt()
    run.files.texts["w"] =
      "reference sql\nwrite put SELECT 1\nrequire It works.\nrun put SELECT 1 AS n"
    run(own.name, "")
    for line in own.script.setup + [#"\topology raft"#] + own.faults.map({ "\\" + $0 }) {
      run(line, "")
    }
    for (index, text) in own.statements.enumerated() {
      run(#"\operation put "# + (index == 0 ? "" : "then ") + "\(own.name) \(text)", "")
    }
    let report = run(#"\judge w"#)
    #expect(report.contains("1 of 1 requirement held") == (own.situation == .success), "\(report)")
    #expect(
      report.contains(/left\s+a\s+transaction\s+open/) == (own.situation == .openTransaction),
      "\(report)")
    #expect(!report.hasPrefix("ERROR"), "\(report)")
  }

  @Test(arguments: cases) func `a shake acknowledges only what committed`(_ own: Case) throws {
    let family = own.script.family.adding {
      ShakeSupport { _ in
        var profile = ShakeProfile()
        profile.adapt = { workload in
          workload.schema = own.script.setup
          workload.sessionSetup = []
          workload.operations = [.write(own.statements)]
          workload.finalRead = .read([own.script.reads[0]])
        }
        return profile
      }
    }
    let schedule =
      ["loupe schedule 1", "family \(own.name) raft", "seed 1", "clients 2", "duration 3s"]
      + own.faults.map { "at 0s " + $0 }
    let report = try Shake.replay(
      schedule.joined(separator: "\n"), among: [family], StatementBudget(interrupt: InterruptFlag())
    )
    let totals = try #require(report as? ShakeReport).totals
    // The requests that still wait at the end succeed when the nodes return.
    let canSucceed = [.success, .timeout].contains(own.situation)
    #expect((totals.acknowledgedCount > 0) == canSucceed, "\(totals)")
    #expect((totals.failedCount > 0) == (own.situation != .success), "\(totals)")
  }

  /// Each has its setup, the statements that A and B run in turn, and its anomaly if it has one.
  private static let orders: [(family: String, setup: String, lines: [String], anomaly: String?)] =
    [
      ("sql", table, skew("READ COMMITTED"), "write skew"),
      ("sql", table, skew("REPEATABLE READ"), "write skew"),
      ("sql", table, skew("SERIALIZABLE"), nil),
      ("sql", table, skew("REPEATABLE READ").dropLast() + ["COMMIT AND CHAIN;", "END;"], "✗"),
      (
        "sql", table,
        ["BEGIN;", "SELECT n FROM t WHERE k = 1;", "UPDATE t SET n = % WHERE k = 1;"]
          + ["COMMIT;"], "lost update"
      ),
      ("doc", documents, transaction("countDocuments()", "deleteOne({_id: %})"), "write skew"),
      ("doc", documents, transaction("findOne({_id: %})", "deleteOne({_id: %})"), nil),
      ("kv", "SET n 1", ["MULTI", "INCR n", "INCR m", "EXEC"], nil),
    ]
  private static let table = "CREATE TABLE t AS SELECT generate_series(1, 2) AS k, 0 AS n;"
  private static let documents = "db.t.insertMany([{_id: 1}, {_id: 2}])"

  private static func skew(_ level: String) -> [String] {
    [
      "BEGIN ISOLATION LEVEL \(level);", "SELECT count(*) FROM t;", "DELETE FROM t WHERE k = %;",
      "COMMIT;",
    ]
  }

  private static func transaction(_ statements: String...) -> [String] {
    ["void (s = db.getMongo().startSession()).startTransaction()"]
      + statements.map { "s.getDatabase('test').t." + $0 } + ["s.commitTransaction()"]
  }

  @Test(arguments: orders.indices)
  func `a comparison and a race give the same verdict`(index: Int) {
    let (family, setup, lines, anomaly) = Self.orders[index]
    let turns = lines.flatMap { line in
      [("A", "1"), ("B", "2")].map { "\(family)/\($0) \(line.replacing("%", with: $1))" }
    }
    let run = TimelineTests.Prompt()
    let raced = run(
      family, setup, ([#"\race"#] + turns + [#"\race end"#]).joined(separator: "\n"))
    for line in [#"\compare default vs raft"#] + turns { run(line) }
    for verdict in [raced, run(#"\compare off"#)] {
      #expect(verdict.contains(anomaly ?? "✓"), "\(verdict)")
      #expect(verdict.contains("✗") == (anomaly != nil), "\(verdict)")
    }
  }
}
