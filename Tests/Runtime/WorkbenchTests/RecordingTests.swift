import Topologies
import Experiments
import DateTime
import EngineAPI
import EngineHost
import Rendering
import Simulation
import TestKit
import Testing
import Workbench

@testable import Shell

/// `\record all`, and running an experiment again.
struct RecordingTests {
  /// A console on a clock that passes by itself. It keeps the results of statements, and verdicts.
  private final class Sitting {
    let (time, output, errors) = (VirtualClock(), TextBuffer(), TextBuffer())
    let console: Console
    private var results: [String] = []
    private var statement: String?
    private(set) var typed: [String] = []

    init(seed: UInt64) {
      time.advance(byMilliseconds: Int64(seed % 1000) * 7919)
      let workbench = Workbench(
        families: FamilyScript.all.map(\.family), disks: .memory, clock: WorkbenchClock(time),
        interrupt: InterruptFlag(), options: .init(seed: seed))
      console = Console(
        workbench: workbench, presentation: Presentation(), output: output, errors: errors,
        files: SessionFiles())
      console.sittingLog.keepLines()
      console.observers.append(
        EventHandler { [unowned self] event in
          switch event {
          case .started(let text, _):
            endStatement()
            statement = text.hasPrefix("\\") ? nil : text.trimmed
          case .failed: statement = nil
          case .verdict(let text): results.append(text)
          default: break
          }
        })
    }

    private func endStatement() {
      // A replay can announce an anomaly a step earlier, after the time that has played.
      let text = output.take().replacing(/(?m)^✗ .*\n/, with: "")
      if let statement = statement.take() { results.append("\(statement) → \(text)") }
    }

    func takeResults() -> [String] {
      endStatement()
      return exchange(&results, with: [])
    }

    /// Types lines, with a pause before each.
    func type(_ lines: [String], pause: Int64 = 1234) {
      typed += lines
      for line in lines {
        let end = time.nowMilliseconds + pause
        while time.nowMilliseconds < end {
          let due = Int64(console.workbench.timekeeper.millisecondsToDeadline ?? .max)
          time.advance(byMilliseconds: min(max(1, due), end - time.nowMilliseconds))
          try? console.workbench.timekeeper.advanceDue()
        }
        _ = console.runText(line, keepsGoing: true)
      }
    }

    func play(ticks: Int) {
      let players = (console.comparison?.sides.map(\.console) ?? [console]).map(\.player)
      for player in players where player.hasLoad || player.workbench.clusters.time != nil {
        for _ in 0..<ticks { player.advance(by: 50 * Ticks.millisecond, stopsAtEvent: false) }
        player.pause()
      }
    }

    var script: String { get throws { try console.sittingLog.script(as: .script, at: console).0 } }
  }

  private func expectReplay(of sitting: Sitting, _ note: String = "") throws {
    sitting.console.sittingLog.appendPlayedTime()
    let (script, replay) = (try sitting.script, Sitting(seed: 987))
    #expect(replay.console.runText(script) == .ok, "\(note): \(replay.errors.text)\n\(script)")
    let (expected, results) = (sitting.takeResults(), replay.takeResults())
    let first = zip(expected, results).first { $0 != $1 }.map { "\($0)\nreplayed: \($1)" }
    #expect(
      first == nil && expected.count == results.count,
      "\(note): \(first ?? "")\n\(script)typed: \(sitting.typed)")
  }

  @Test func `a random sitting replays with the same results and verdicts`() throws {
    for seed in Effort.seeds(5) {
      var random = SeededRandom(seed: seed)
      let (sitting, script) = (Sitting(seed: seed), FamilyScript.all[Int(seed % 8)])
      func pick(_ texts: [String]) -> String { texts[random.below(texts.count)] }
      func statement() -> String {
        pick([script.put, script.put] + script.generate + script.reads)
          .replacing("$K", with: "\(1 + random.below(4))").replacing(
            "$V", with: "v\(random.below(99))")
      }
      sitting.type([script.name] + script.setup)
      for _ in 0..<25 {
        let lines: [String]
        switch random.below(16) {
        case 0: lines = [pick(["SELEC 1 );", "\\stpo n1", "\\stop", "\\import missing.csv"])]
        case 1: lines = [pick(["\\undo", "\\back 2", "\\forward", "\\redo"])]
        case 2: lines = ["\\topology \(pick(script.topologies))"]
        case 3:
          lines = [pick(["\\stop n1", "\\start n1", "\\partition n2", "\\heal", "\\advance 3s"])]
        case 4: lines = [pick(["\\load 5/s", "\\load 5/s", "\\load off"])]
        case 5: lines = script.transaction.prefix(1) + [statement()] + script.transaction.suffix(1)
        case 6: lines = [pick(["\\save saved\(random.below(3))", "\\clock +1m", "\\fork try"])]
        case 7:
          sitting.type(["\\compare default vs raft", statement(), "\\stop n1"])
          sitting.play(ticks: 10)
          lines = [statement(), "\\compare off"]
        case 8:
          lines =
            ["\\race"] + ["A", "B"].map { "\(script.name)/\($0) \(statement())" } + ["\\race end"]
        case 9:
          sitting.play(ticks: random.below(40))
          lines = []
        default: lines = [statement()]
        }
        sitting.type(lines, pause: Int64(1 + random.below(3000)))
      }
      sitting.type(script.reads)
      try expectReplay(of: sitting, "seed \(seed)")
    }
  }

  @Test func `a typo before a save does not change the random results after it`() throws {
    let sitting = Sitting(seed: 186)
    sitting.type([
      "kv", "\\topology quorum", "SADD s 1 2 3 4 5 6 7 8 9", "SELEC 1", "\\save saved", "SPOP s 4",
    ])
    try expectReplay(of: sitting)
  }

  @Test func `typos are left out, and the errors of the story are marked`() throws {
    let sitting = Sitting(seed: 5)
    sitting.type(
      [
        "sql", "# One row.", "CREATE TABLE t (n int PRIMARY KEY);", "INSERT INTO t VALUES (1);",
        "INSERT INTO t VALUES (1);", "INSERT INTO t VALUES (2);", "SELEC 1;", "\\stpo", "\\back 2",
        "BEGIN;", "SELEC 2;", "ROLLBACK;", "SELECT max(n) AS m FROM t \\gset",
        "CREATE ROLE ann PASSWORD 'Sesame';", "\\import parts.csv",
      ], pause: 0)
    #expect(
      try sitting.script == #"""
        # One row.
        #! seed=5 clock=\#(InstantText.text(ofMilliseconds: sitting.time.nowMilliseconds))
        sql CREATE TABLE t (n int PRIMARY KEY);
        sql INSERT INTO t VALUES (1);
        ! sql INSERT INTO t VALUES (1);
        sql INSERT INTO t VALUES (2);
        sql
        \back 1
        sql BEGIN;
        !(42601) sql SELEC 2;
        sql ROLLBACK;
        sql SELECT max(n) AS m FROM t \gset
        \warn a statement with a password was not recorded
        #! step sql
        \import parts.csv

        """#)
  }

  @Test func `a replay repeats expiry, a timeout and Ctrl-C`() throws {
    let sitting = Sitting(seed: 1)
    sitting.type(["kv", "SET a 1 EX 2", "GET a", "GET a", "kv/B BLPOP list 0", "kv/B"])
    sitting.console.cancelCurrentWait()
    sitting.type(["RPUSH list 1", "LLEN list", "kv/C BLPOP other 0"])
    let replay = Sitting(seed: 2)
    #expect(try replay.console.runText(sitting.script) == .ok && replay.console.awaitAll() == .ok)
    let results = replay.takeResults()
    #expect(results[1...2] == ["GET a → 1\n", "GET a → \n"] && results.contains("LLEN list → 1\n"))
  }

  private static let lostUpdate = [
    "sql/A BEGIN;", "sql/A SELECT n FROM t \\gset", "sql/B BEGIN;", "sql/B SELECT n FROM t \\gset",
    "sql/A UPDATE t SET n = :n + 1;", "sql/A COMMIT;", "sql/B UPDATE t SET n = :n + 1;",
    "sql/B COMMIT;",
  ]

  @Test(arguments: [
    ("\\race", "\\race end", "\\race serializable last"),
    (
      "\\compare default vs \"read committed\"", "\\compare off",
      "\\compare serializable vs \"repeatable read\" last"
    ),
  ])
  func `an experiment runs again under other settings`(start: String, end: String, again: String)
    throws
  {
    let sitting = Sitting(seed: 1)
    sitting.type(["sql", "CREATE TABLE t AS SELECT 1 AS n;", again])
    #expect(sitting.errors.take().contains("there is no last"))
    sitting.type([start] + Self.lostUpdate + [end])
    let (verdict, text) = (
      sitting.console.experiments.verdict, sitting.console.experiments.editableText
    )
    #expect(verdict?.contains("lost update") == true)
    sitting.type([again])
    #expect(sitting.console.experiments.verdict?.contains("lost update") == false)
    sitting.type([try #require(text)])
    #expect(sitting.console.experiments.verdict == verdict && sitting.errors.text.isEmpty)
  }

  @Test func `a finished load can be shown after saving`() {
    let sitting = Sitting(seed: 1)
    sitting.type(["kv", "\\load 10/s", "\\advance 2s", "\\load off"])
    let before = sitting.console.workbench.loads.viewModel()?.sent
    sitting.type(["\\save kept", "\\view load"])
    #expect(before == 20 && sitting.console.workbench.loads.viewModel()?.sent == before)
    #expect(sitting.errors.text.isEmpty)
  }
}
