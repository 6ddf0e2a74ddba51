import EngineAPI
import Foundation
import TestKit
import Testing

@testable import Labs

/// The labs' own solutions and mistakes are tested with their lessons.
@Suite struct LabJudgeTests {
  private static let forgetful =
    "let n = 0\nfunction request(node, id) { node.reply(id, node.id + ++n) }"

  private func judge(_ workload: String, _ code: String, _ settings: String...) throws -> LabReport
  {
    try LabJudge(
      NodeProgram(path: "a.js", text: "// workload: \(workload)\n\(code)"), settings: settings,
      budget: StatementBudget(interrupt: InterruptFlag()),
      callDepthMax: Environment.smallCallDepthMax
    ).report()
  }

  @Test(arguments: [
    ("ids", "", "unavailable"), ("broadcast", "", "unavailable"), ("counter", "", "unavailable"),
    ("store", "", "unavailable"), ("election", "", "unavailable"), ("register", "", "no progress"),
    ("cas", "node.fail(id)", "no progress"), ("commit", "", "undecided"),
    ("commit", "node.reply(id, 'aborted')", "no progress"),
    ("broadcast", "node.reply(id, [99])", "unknown value"),
    ("broadcast", "node.reply(id, ['1'])", "wrong result type"),
    ("counter", "node.reply(id, 0)", "wrong sum"), ("store", "node.reply(id, 'x')", "wrong value"),
    ("register", "node.reply(id, null)", "not linearizable"),
    ("election", "node.reply(id, 1)", "two leaders"),
    ("ids", "Math.n = (Math.n ?? 0) + 1; node.reply(id, node.id + Math.n)", "duplicate ID"),
    ("ids", "n = (globalThis.n ?? 0) + 1; node.reply(id, node.id + n)", "duplicate ID"),
    ("ids", "node.send('n0', 1)", "there is no node"), ("ids", "node.reply(0)", "not the ID"),
    ("ids", "node.save(new Set())", "not a JSON value"), ("store", "node.save(1)", "not available"),
    ("store", "for (let s = 'x'; ; s += s) node.disk.append('a', s)", "the disk is full"),
    ("ids", "op.op = op; node.save(op)", "contains itself"),
    ("ids", "let a = 'x'.repeat(999); for (;;) node.save(a = [a, a])", "larger than 1 MiB"),
    ("ids", "for (;;) node.send(node.id, 1)", "flood: a.js:2"),
    ("ids", "try { for (;;) {} } catch {}", "endless loop: a.js:2"),
    ("ids", "request(node)", "Maximum call stack"), ("ids", "let = = 1", "SyntaxError: a.js:2"),
    ("ids", "node.send(node.id, new Uint8Array(1))", "not a JSON value"),
    ("ids", "node.rewrite({})", "takes an array"), ("cas", "node.applied(1.5, 0)", "integer index"),
    ("cas", "node.applied(1, id)", "logs diverge"),
    ("cas", "node.applied(1, {a: 1, b: 2}); node.applied(1, {b: 2, a: 1})", "out of order"),
    ("ordered", "node.disk.readAt('a', -1, 1)", "not negative"),
    ("ids", "require('fs')", "not supported"),
    ("ids", "load('a.js')", "load is not defined"), ("ids", "db.c.drop()", "db is not defined"),
  ])
  func `a wrong program fails with its reason`(workload: String, body: String, reason: String)
    throws
  {
    let summary = try judge(workload, "function request(node, id, op) { \(body) }").summary
    #expect(summary.contains(reason))
  }

  @Test func `an exception has the line of each call, whatever the line ends are`() throws {
    let code = [
      "const next = ({counter}) =>", "  counter.value", "function request(node, id) {",
      "  try { next({}) } catch {}", "  ;[{counter: 1}, {}].forEach(next)", "}",
    ]
    for end in ["\n", "\r\n", "\r"] {
      let stack = try judge("ids", code.joined(separator: end)).violation?.stack
      #expect(stack?.map { $0.prefix { $0 != ")" } } == ["at next (a.js:3", "at request (a.js:6"])
    }
  }

  @Test func `messages are copies, and timers and clocks behave as documented`() throws {
    let code = """
      function check(isTrue) { if (!isTrue) throw new Error('wrong') }
      class Point { x = 1 }
      const make = () => ({b: [1, NaN, , make], 2: new Date(0), u: undefined, p: new Point()})
      let calls = 0
      function start(node) {
        const message = make()
        node.send(node.id, message)
        message.b.pop()
        node.setTimer(7, 5); node.setTimer(7, 9); node.setTimer('x', 1); node.cancelTimer('x')
      }
      function receive(node, from, message) {
        check(++calls && JSON.stringify(message) === JSON.stringify(make()) && !('u' in message))
      }
      function timer(node, name) { check(++calls && name === 7 && node.now === 9) }
      function request(node, id) {
        check((node.now < 10 || calls === 2) && Date.now() === node.now)
        Promise.resolve().then(() => node.reply(`${id}`, Math.random()))
      }
      """
    #expect(try judge("ids", code, "faults=none", "schedules=3").summary == "passed")
  }

  @Test func `a handler can await a timeout, and rewrite replaces the saved values`() throws {
    let code = """
      let n
      function start(node, saved) { n = saved[0] ?? 0 }
      async function request(node, id) {
        clearTimeout(setTimeout(() => node.reply(id, 0), 1))
        await new Promise(resolve => setTimeout(resolve, 5))
        node.rewrite([++n])
        node.reply(id, node.id + n)
      }
      """
    #expect(try judge("ids", code, "schedules=20").summary == "passed")
    #expect(try !judge("ids", code.replacing("rewrite([++n])", with: "save(++n)")).hasPassed)
  }

  private static func labFile(_ name: String) throws -> String {
    let file = URL(filePath: #filePath + "/../../../../Tutorials/labs/\(name)").standardized
    return try String(contentsOf: file, encoding: .utf8)
  }

  @Test(arguments: [
    ("key < to)", "key <= to)", "excludes the second"),
    ("from <= key &", "from < key &", "omitted"),
    ("? -1 : 1", "? 1 : -1", "ascending"), ("value !== null", "true", "wrong result type"),
  ])
  func `a wrong scan fails with its reason`(old: String, new: String, reason: String) throws {
    let code = try Self.labFile("lsm.js").replacing(old, with: new)
    #expect(try judge("ordered", code).summary.contains(reason))
  }

  @Test(arguments: [
    ("let index = message.prev", "votedFor = null; let index = message.prev", 601, "logs diverge"),
    (
      "snapshot.index > commitIndex", "snapshot.index > snapshot.index", 601, "applied out of order"
    ),
    (
      "index > commitIndex) install", "index > commitIndex && log.splice(1)) install", 691,
      "logs diverge"
    ),
  ])
  func `a withheld message exposes a mistake`(old: String, new: String, seed: Int, reason: String)
    throws
  {
    let judge = try LabJudge(
      NodeProgram(path: "a.js", text: Self.labFile("raft-snapshots.js").replacing(old, with: new)),
      settings: ["down=1", "retries=on", "saved=4000", "seed=\(seed)", "schedules=30"],
      budget: StatementBudget(interrupt: InterruptFlag()),
      callDepthMax: Environment.smallCallDepthMax)
    #expect(try judge.report(shrinks: false).violation?.name == reason)
  }

  @Test func `a partial read counts characters as slice does`() throws {
    let code = """
      function start({disk}) {
        disk.append('a', 'xé😀'); disk.sync('a'); disk.append('a', 'yz')
        throw new Error([disk.size('a'), disk.readAt('a', 1, 4), disk.readAt('a', 5, 9),
          disk.readAt('a', 9, 1), disk.size('b')].join('|'))
      }
      """
    #expect(try judge("ordered", code).summary.contains("6|é😀y|z||0"))
  }

  @Test func `a long report lists the disk changes before a power failure`() throws {
    let flush = """
      if (memtable.size > 11) {
        const text = disk.read("wal")
        disk.remove("wal")
        writeFile(disk, "wal", text)
      }
      """
    let line = "memtable.set(key, value)\n"
    let events = try judge("store", Self.labFile("lsm.js").replacing(line, with: line + flush))
      .events
    #expect(events.contains { $0.kind == .disk && $0.text.contains(#"remove("wal")"#) })
  }

  @Test func `a violation in the cost run has events and a replay`() throws {
    let code = "function request(node, id) { node.reply(id, id % 90) }"
    var report = try judge("ids", code, "schedules=1")
    #expect(report.summary.contains("measures the cost") && report.events.first?.operation == 0)
    report.isReplay = true
    #expect(report.playback?.frames.last(where: \.isFault)?.label == "violation")
  }

  @Test func `a log that is never reported is untested, or fails if it is required`() throws {
    let code = try Self.labFile("raft-complete.js").replacing("node.applied", with: "void ")
    #expect(try judge("cas", code, "schedules=1").untested != nil)
    let report = try judge("cas", code, "schedules=1", "applied=required")
    #expect(report.violation?.name == "entries not applied")
  }

  @Test func `a failure is shrunk, repeats after adding print, and plays`() throws {
    var report = try judge("ids", Self.forgetful)
    #expect(report.events.map(\.kind) == [.response, .fault, .response])
    let printing = try judge("ids", Self.forgetful.replacing("{", with: "{ print('n is', n);"))
    #expect(printing.violation == report.violation && printing.seed == report.seed)
    #expect(printing.events.contains { $0.text.hasSuffix("prints: n is 0") })
    report.isReplay = true
    #expect(report.playback?.frames.filter(\.isFault).map(\.label) == ["", "violation"])
    #expect(try judge("ids", Self.forgetful, "faults=partitions,loss", "schedules=20").hasPassed)
  }

  @Test func `costs are counted, and a limit is enforced`() throws {
    let code =
      "function request(node, id) { node.peers.map(p => node.send(p, 'abc')); node.reply(id, id) }"
    #expect(try judge("ids", code, "schedules=1", "messages=4").costs.map(\.value) == [4, 20, 0])
    #expect(try judge("ids", code, "schedules=1", "messages=3.9").violation?.name == "over budget")
  }

  @Test(arguments: [
    "nodes=99", "faults=fire", "faults=crashes,corruption", "faults=", "down=1", "messages=x",
    "workload=no", "x",
  ])
  func `an invalid setting is refused`(setting: String) {
    #expect(throws: EngineError.self) { try judge("ids", "", setting) }
  }

  /// The lesson's test finds all of them too, but does not shrink them.
  private static let raftBugs = [
    (" && log[index].term === term", ""),
    ("setTermAndVote(node, term, from)", "votedFor = from"),
    ("save({ term, votedFor })", "save({ term: 0, votedFor })"), (" && isUpToDate(message)", ""),
    ("commit(node, Math", "log.length = index + 1; commit(node, Math"),
    (
      "setEntry(node, log.length",
      "if (op.f === 'read' && log[commitIndex].term === term) return node.reply(id, value)\n"
        + "setEntry(node, log.length"
    ),
  ]

  @Test(arguments: raftBugs.prefix(Effort.size(short: 1, long: 6)))
  func `each classic Raft bug is found and shrunk`(old: String, new: String) throws {
    // Without the applied entries, the clients' results have to show the bug.
    let code = try Self.labFile("raft-complete.js").replacing("node.applied", with: "void ")
    let report = try judge("cas", code.replacing(old, with: new))
    #expect(report.violation?.name == "not linearizable" && report.events.count <= 30)
  }
}
