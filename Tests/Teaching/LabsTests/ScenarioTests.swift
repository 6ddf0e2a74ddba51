import EngineAPI
import Simulation
import TestKit
import Testing

@testable import Labs

/// Bursts, late commits and competing proposers.
@Suite struct ScenarioTests {
  private static let isLong = Effort.size(short: 0, long: 1) == 1

  private func judge(_ text: String, _ settings: String...) throws -> LabJudge {
    try LabJudge(
      NodeProgram(path: "a.js", text: text), settings: settings,
      budget: StatementBudget(interrupt: InterruptFlag()),
      callDepthMax: Environment.smallCallDepthMax)
  }

  /// Plays one schedule, without the runs that explain a failure or measure the costs.
  private func violation(of text: String, seed: UInt64) throws -> LabViolation? {
    let judge = try judge(text)
    let make =
      judge.settings.workload.name == "cas"
      ? CompetingProposers.schedule : judge.settings.workload.schedule
    let run = LabRun(make(seed, judge.settings), for: judge)
    defer { #expect(!run.isAbandoned) }
    return run.play()
  }

  /// A program, a seed that exposes the mistake, and the change that makes it.
  private static let mistakes: [(String, UInt64, String, String)] = [
    // Bursts: one ID beyond a block, a partial recovery, and too large an acknowledgment.
    ("ids", 213, "next >= limit", "next > limit"),
    ("broadcast", 123, "saved.forEach", "saved.slice(-100).forEach"),
    ("counter", 200, "count: log.length", "count: length"),
    // Commit: a participant or the coordinator overlooks its timeout, or a restart undoes it.
    ("commit", 433, "&& canPrepare(tx)", "&& (canPrepare(tx) || records[tx]?.isLate)"),
    ("commit", 434, "!canPrepare(tx)", "!canPrepare(tx) && !records[tx]?.isLate"),
    (
      "commit", 436, #"set(node, tx, "aborted", { isLate: true })"#,
      #"records[tx].state = "aborted""#
    ),
    // Paxos: the acceptor's rules, and then the proposer's.
    ("paxos", 47, "{ promised: ballot, accepted", "{ promised, accepted"),
    ("paxos", 38, #""prepare") node.save("#, #""prepare") ("#),
    ("paxos", 11, " + Number(node.id.slice(1))", ""),
    (
      "paxos", 17, "node.save(acceptor = { ...acceptor, promised: ballot })\n  b",
      "seen = ballot; b"
    ),
    ("paxos", 20, "b.accepted - a.accepted", "b.value - a.value"),
    ("paxos", 44, " || vote.ballot !== round.ballot", ""),
    ("paxos", 14, "set(from, vote)", "set({}, vote)"),
    (
      "paxos", 23, "const value =",
      "if (op.to && op.from !== old) return finish(node, false)\nconst value ="
    ),
    ("paxos", 14, #""accept") queue.shift()"#, #""accept") queue[0].op.value ?? queue.shift()"#),
  ]

  /// These need bursts of 300 to 4,200 requests.
  private static let largeMistakes: [(String, UInt64, String, String)] = [
    ("ids", 218, "next >= limit", "next >= limit && next % 1000"),
    ("ids", 219, "`${node.id}-${next++}`", "node.id[1] * 1000 + next++"),
    ("ids", 220, "`${node.id}-${next++}`", "Math.floor(Math.random() * 1e6)"),
    ("broadcast", 125, "value of batch)", "value of batch.slice(0, 256))"),
    ("broadcast", 128, "if (isOwn)", "if (isOwn && outbox.length < 2000)"),
  ]

  @Test(arguments: mistakes + (isLong ? largeMistakes : []))
  func `a mistake is found`(program: String, seed: UInt64, old: String, new: String) throws {
    let correct = try #require(CorrectPrograms.all[program])
    let wrong = correct.replacing(old, with: new)
    let names = ["duplicate ID", "missing value", "wrong sum", "not atomic", "not linearizable"]
    #expect(try violation(of: correct, seed: seed) == nil)
    #expect(try names.contains(violation(of: wrong, seed: seed)?.name ?? "passed"))
  }

  @Test func `in a long run, the correct programs pass the default schedules`() throws {
    for (name, text) in CorrectPrograms.all where Self.isLong {
      #expect(try judge(text).report().summary == "passed", "\(name)")
    }
  }

  @Test func `a program without a leader gets competing proposers`() throws {
    let text = CorrectPrograms.paxos.replacing("{ promised: ballot, acc", with: "{ promised, acc")
    #expect(try !judge(text, "seed=47", "schedules=1").report(shrinks: false).hasPassed)
  }

  @Test func `a slow program gets more time in a burst`() throws {
    let counter = CorrectPrograms.counter.replacing("offset + 64", with: "offset + 1")
    #expect(try violation(of: counter, seed: 200) == nil)
    let ids = """
      // workload: ids
      let due = 0
      function request(node, id) {
        due = Math.max(due, node.now) + 5
        setTimeout(() => node.reply(id, id), due - node.now)
      }
      """
    #expect(try violation(of: ids, seed: 219) == nil)
  }

  @Test func `a burst that exceeds a limit is reported as untested`() throws {
    let text = """
      // workload: ids
      let count = 0
      function request(node, id) { node.reply(id, id); if (++count > 99) "x".repeat(2 ** 40) }
      """
    let report = try judge(text, "seed=199", "schedules=14").report()
    #expect(report.hasPassed && report.untested?.hasPrefix("bursts") == true)
    let abandoned = try judge(text, "seed=212", "schedules=9").report()
    #expect(!abandoned.hasPassed && abandoned.summary.hasPrefix("not checked"))
  }

  @Test func `a burst is shrunk to the size of the block, and takes one line`() throws {
    let text = CorrectPrograms.ids.replacing("next >= limit", with: "next > limit")
    let events = try judge(text, "seed=213", "schedules=1").report().events
    #expect(events.count == 4 && events[0].text.hasPrefix("100 operations"))
  }

  @Test func `every scenario keeps to the faults that are on`() throws {
    let program = NodeProgram(path: "a.js", text: "")
    for name in ["ids", "broadcast", "commit"] {
      let settings = try LabSettings(
        ["workload=\(name)", "faults=none"], for: program, callDepthMax: 9)
      for seed in settings.workload.randomScheduleCount..<settings.scheduleCount {
        for step in settings.workload.schedule(seed: UInt64(seed), settings).steps {
          if case .common(.noise(let noise)) = step {
            #expect(noise.lost + noise.delayed + noise.duplicated == 0)
          }
          if step.fault != nil { Issue.record("\(name), seed \(seed): \(step)") }
        }
      }
    }
  }
}
