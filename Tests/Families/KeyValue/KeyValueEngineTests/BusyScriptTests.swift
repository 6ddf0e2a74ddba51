import EngineAPI
import Testing

@testable import KeyValueEngine

/// The replies are those of Redis 7.0.15.
@Suite struct BusyScriptTests {
  private static let busy =
    "(error) BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE."

  private final class Pause: StatementScheduler {
    var work: (() -> Void)?

    func pause() { work.take()?() }
  }

  /// Runs a command, and offers another session's commands during its first pause.
  /// - Returns: their replies, followed by the command's own.
  private func replies(
    during command: String, after milliseconds: Int = 5000, _ others: [String], in harness: Harness
  ) -> [String] {
    let (engine, pause) = (harness.engine, Pause())
    let budget = engine.environment.budget
    let paused = PausedStatement(session: harness.session(), elapsedMilliseconds: milliseconds) {
      budget.interrupt.set()
    }
    var replies: [String] = []
    pause.work = {
      replies = others.map { line in
        let work = PendingWork.text(Array(line.utf8), harness.session("B"))
        switch engine.admission(of: work, alongside: [paused]) {
        case .wait: return "waits"
        case .run: return harness.run("B: \(line)")
        case .respond(.failure(let error)): return "(error) \(error.message)"
        case .respond(.success(.reply(.status(let text)))): return text
        case .respond: return "other reply"
        }
      }
    }
    (budget.scheduler, budget.interrupt.isPauseRequested) = (pause, true)
    let own = harness.run(command)
    (budget.scheduler, budget.interrupt.isPauseRequested) = (nil, false)
    budget.interrupt.clear()
    return replies + [own]
  }

  @Test(arguments: [(5000, 4999, false), (5000, 5000, true), (10, 10, true), (0, 9000, false)])
  func `clients wait until the threshold`(threshold: Int, elapsed: Int, isBusy: Bool) throws {
    let harness = try Harness()
    _ = harness.run("CONFIG SET lua-time-limit \(threshold)")
    let script = "EVAL \"return redis.call('PING')\" 0"
    #expect(
      replies(during: script, after: elapsed, ["GET a", "MULTI"], in: harness)
        == [isBusy ? Self.busy : "waits", isBusy ? "OK" : "waits", "PONG"])
  }

  @Test func `a BUSY error aborts an open transaction`() throws {
    let harness = try Harness()
    #expect(
      replies(during: "EVAL \"return redis.call('PING')\" 0", ["MULTI", "INCR a"], in: harness)
        == ["OK", Self.busy, "PONG"])
    #expect(harness.run("B: EXEC").hasPrefix("(error) EXECABORT"))
  }

  @Test func `a script that has not written can be killed`() throws {
    let others = ["GET", "FUNCTION KILL", "SCRIPT KILL"]
    #expect(
      replies(during: "EVAL 'while true do end' 0", others, in: try Harness()) == [
        "(error) ERR wrong number of arguments for 'get' command", Self.busy, "OK",
        "(error) ERR Script killed by user with SCRIPT KILL... "
          + "script: 694a5fe1ddb97a4c6a1bf299d9537c7d3d0f84e7, on @user_script:1.",
      ])
  }

  @Test func `only FUNCTION KILL stops a function`() throws {
    let harness = try Harness()
    _ = harness.run(
      #"FUNCTION LOAD "#
        + ##""#!lua name=l\nredis.register_function('f', function() while true do end end)""##)
    #expect(
      replies(during: "FCALL f 0", ["SCRIPT KILL", "FUNCTION KILL"], in: harness) == [
        "(error) BUSY Redis is busy running a script. "
          + "You can only call FUNCTION KILL or SHUTDOWN NOSAVE.", "OK",
        "(error) ERR Script killed by user with SCRIPT KILL... script: f, on @user_function:2.",
      ])
  }

  @Test func `a script that has written stays atomic`() throws {
    let harness = try Harness()
    _ = harness.run("C: BLPOP q 0")
    let script = "EVAL \"redis.call('RPUSH', 'q', 'x') return redis.call('RPOP', 'q')\" 0"
    let found = replies(during: script, ["SCRIPT KILL", "UNWATCH"], in: harness)
    #expect(found.first?.hasPrefix("(error) UNKILLABLE Sorry") == true)
    #expect(found.suffix(2) == ["OK", "\"x\""])
  }
}
