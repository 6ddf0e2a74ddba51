import EngineAPI
import EngineHost
import KeyValueFamily
import SQLFamily
import Testing
import Workbench

/// A program that sends statements, and reconnects after a lost connection.
private final class Application {
  struct ConnectionError: Error {}

  /// It takes the role of the system's clock.
  let time = VirtualClock()
  let workbench: Workbench
  private var clientCount = 0

  init(_ family: Family = keyValueFamily, setup: String...) throws {
    workbench = Workbench(
      families: [family], disks: .memory, clock: WorkbenchClock(time), interrupt: InterruptFlag())
    for statement in setup { try send(statement) }
  }

  /// - Returns: an integer reply, or 0.
  @discardableResult func send(_ statement: String) throws -> Int64 {
    for client in workbench.hub.clients where client.isLost { client.leave() }
    clientCount += 1
    let client =
      workbench.hub.clients.first
      ?? Client(number: clientCount, address: "test", familyIndex: 0, of: workbench.hub)
    let text = Array(statement.utf8)
    var result: ClientSession.StatementResult?
    if !client.isLost { try client.session().run(text.span) { result = $0 } }
    guard let result, !client.losesResponse else {
      client.leave()
      throw ConnectionError()
    }
    if case .reply(.integer(let number)) = try result.get() { return number }
    return 0
  }

  func retry(_ statement: String, pauseMilliseconds: Int64 = 0) throws {
    for _ in 0..<5 {
      if (try? send(statement)) != nil { return }
      time.advance(byMilliseconds: pauseMilliseconds)
    }
    throw ConnectionError()
  }

  func shake(
    faults: String? = nil, replay: String? = nil, _ program: () throws -> Void,
    check: (() throws -> Bool)? = nil
  ) throws -> (verdict: ApplicationShake.Verdict, schedule: String, report: [String]) {
    var settings = ApplicationShake.Settings(runCount: 12)
    (settings.faults, settings.replay) = (faults, replay)
    let shake = try ApplicationShake(workbench, settings)
    while true {
      var hasPassed: Bool
      repeat {
        hasPassed = (try? program()) != nil
      } while shake.restartProgram(hasFailed: !hasPassed && check != nil)
      shake.endFaults()
      if let check, hasPassed || shake.mayProgramFail { hasPassed = try check() }
      if let verdict = try shake.finishRun(hasPassed: hasPassed) {
        return (verdict, shake.failingSchedule, shake.report)
      }
    }
  }
}

@Suite struct ApplicationShakeTests {
  @Test(arguments: [0, 1, 2])
  func `a search whose faults miss the program does not pass`(activeRunCount: Int) throws {
    let app = try Application()
    var count = 0
    let found = try app.shake {
      count += 1
      if count <= activeRunCount { try app.retry("SET a 1") }
    }
    #expect(found.verdict == .untested)
    for replay in ["kv set 1 drop", ""] {
      #expect(try app.shake(replay: replay) { try app.send("GET a") }.verdict == .untested)
    }
  }

  @Test(arguments: [3...3, 3...99])
  func `a fault is blamed only if the failure needs it`(failing: ClosedRange<Int>) throws {
    let app = try Application()
    var count = 0
    let found = try app.shake {
      try app.retry("SET a 1")
      count += 1
    } check: {
      !failing.contains(count)
    }
    #expect(found.verdict == (failing.count == 1 ? .unrepeatable : .failedWithoutFaults))
  }

  @Test func `reads and recovery requests fail too`() throws {
    let app = try Application()
    #expect(try app.shake { try app.send("GET a") }.schedule == "kv get 1 drop")
    let found = try app.shake(faults: "drop") {
      try app.retry("SET seat held")
      do { try app.send("SADD tickets t") } catch { try app.send("DEL seat") }
    } check: {
      try app.send("EXISTS seat tickets") != 1
    }
    #expect(found.schedule == "kv sadd 1 drop; kv del 1 drop")
  }

  @Test func `a crashed program cannot recover, and starts again`() throws {
    let app = try Application(setup: "SADD jobs j")
    let found = try app.shake(faults: "crash") {
      if try app.send("SREM jobs j") == 1 { try app.retry("SADD done j") }
    } check: {
      try app.send("SCARD done") == 1
    }
    #expect(found.schedule == "kv sadd 1 crash")
  }

  @Test(arguments: [0, 4000] as [Int64])
  func `an outage outlasts retries without a pause`(pause: Int64) throws {
    let app = try Application()
    let found = try app.shake(faults: "outage") {
      try app.retry("SET a 1", pauseMilliseconds: pause)
    }
    #expect(found.verdict == (pause == 0 ? .failed : .passed))
    #expect(
      found.report.contains("Kinds not tried (without a cluster): failover, lag.") == (pause > 0))
  }

  @Test(arguments: [false, true])
  func `the clock suits the setup's TTLs, or else the program`(needsRealTime: Bool) throws {
    let app = try Application(setup: "SET session u EX 3")
    let found = try app.shake {
      try app.retry("SET a 1")
      app.time.advance(byMilliseconds: 1000)
    } check: {
      try needsRealTime ? app.workbench.clock.offsetMilliseconds == 0 : app.send("TTL session") == 2
    }
    #expect(found.verdict == .passed)
    #expect(app.workbench.clock.offsetMilliseconds == 0)
  }

  @Test(arguments: [("READ COMMITTED", "40P01"), ("REPEATABLE READ", "40001")])
  func `the injected error suits the isolation level`(level: String, code: String) throws {
    let app = try Application(sqlFamily, setup: "CREATE TABLE t AS SELECT 1 AS n")
    let found = try app.shake(faults: "error") {
      for text in ["BEGIN ISOLATION LEVEL \(level)", "UPDATE t SET n = 2", "COMMIT"] {
        try app.send(text)
      }
    }
    #expect(found.schedule == "sql update 1 \(code)")
  }

  @Test func `an anchored event counts only first words`() throws {
    let app = try Application()
    let program = {
      try app.retry("GET incr")
      try app.retry("INCR n")
    }
    for replay in [nil, "kv ^incr 1 drop after", "kv incr 2 drop after"] {
      try app.send("DEL n")
      let found = try app.shake(replay: replay, program) { try app.send("INCR n") == 2 }
      #expect(found.verdict == .failed && found.schedule == replay ?? "kv ^incr 1 drop after")
    }
  }

  @Test func `the report has values and a column for each connection, but no secret`() throws {
    let app = try Application(setup: "MSET a tea password hunter2")
    let found = try app.shake(replay: "kv get 2 drop") {
      try app.send("GET password")
      try app.retry("GET a")
    } check: {
      false
    }
    #expect(
      found.report.dropFirst(2) == [
        "  kv #1                            │ kv #2",
        "  GET password [hidden] -> 7 bytes │",
        "! GET a -> no reply                │",
        "! fault: drop the connection       │",
        "                                   │ GET a -> 'tea'",
      ])
  }
}
