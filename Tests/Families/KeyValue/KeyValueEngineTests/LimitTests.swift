import EngineAPI
import TestKit
import Testing

@testable import KeyValueEngine

/// Edge cases of numeric ranges, time and memory.
@Suite struct LimitTests {
  @Test func `maximum integer arguments do not crash the engine`() throws {
    let harness = try Harness()
    _ = harness.run("SET a 1 PXAT 9223372036854775807")
    _ = harness.run("SET b 1 PXAT 9223372036854775807")
    #expect(harness.run("INFO keyspace").contains("avg_ttl=9223370332787575807"))
    #expect(harness.run("COMMAND GETKEYS EVAL x 9223372036854775807 k") == "(empty array)")
    let dump = try harness.payload(of: "a")
    #expect(harness.run("RESTORE c 0 \(dump) IDLETIME 9223372036854775807") == "OK")
  }

  private final class StepClock: TimeSource {
    private var now: Int64 = 1_700_000_000_000
    /// Milliseconds added each time the clock is read.
    var step: Int64 = 0
    var nowMilliseconds: Int64 {
      now += step
      return now
    }
    var monotonicNanoseconds: UInt64 { 0 }

    func advance(by milliseconds: Int64) { now += milliseconds }
  }

  /// Runs `line` in a new engine opened on the same disk, and returns the reply.
  private func reopened(_ engine: KeyValueEngine, _ line: String) throws -> String {
    try engine.flushBuffers()
    let other = try KeyValueEngine(environment: engine.environment)
    let session = other.openSession(named: "main")
    guard case .reply(let reply) = try session.execute(line) else { return "no reply" }
    return "\(reply)"
  }

  /// Their log records share one timestamp, so a key that expired midway would differ after
  /// recovery.
  @Test func `time is frozen during scripts and transactions`() throws {
    let clock = StepClock()
    clock.step = 1
    let engine = try KeyValueEngine(
      environment: Environment(
        time: clock, disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let session = engine.openSession(named: "main")
    for line in [
      "SET a 5 PX 100", "EVAL \"for i = 1, 200 do redis.call('INCR', 'a') end\" 0",
      "PERSIST a", "SET b 5 PX 100", "MULTI",
    ] + Array(repeating: "INCR b", count: 200) + ["PERSIST b", "EXEC"] {
      _ = try session.execute(line)
    }
    let expected = "\(Reply.array([.text("205"), .text("205")]))"
    #expect(try reopened(engine, "MGET a b") == expected)
  }

  /// Going by the log's timestamps, the old value would not have expired yet.
  @Test func `setting the clock back does not resurrect expired keys`() throws {
    let clock = StepClock()
    let engine = try KeyValueEngine(
      environment: Environment(
        time: clock, disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let session = engine.openSession(named: "main")
    _ = try session.execute("SET a old PX 100")
    clock.advance(by: 200)
    _ = try session.execute("GET a")
    clock.advance(by: -150)
    _ = try session.execute("SET a new NX")
    #expect(try reopened(engine, "GET a") == "\(Reply.text("new"))")
  }

  /// The payload has a valid checksum, but one of its scores is NaN.
  @Test func `RESTORE REPLACE with a corrupt payload keeps the old value`() throws {
    let harness = try Harness()
    var payload: [UInt8] = [5, 2, 1, 0x61]
    DumpWriter.append(littleEndian: 1.0.bitPattern, to: &payload)
    payload += [1, 0x62]
    DumpWriter.append(littleEndian: Double.nan.bitPattern, to: &payload)
    DumpWriter.appendFooter(&payload)
    let dump = QuotedBytes.text(of: payload)
    for line in ["RPUSH k a b", "PEXPIRE k 5000", "SET other 1"] { _ = harness.run(line) }
    #expect(harness.run("RESTORE k 0 \(dump) REPLACE") == "(error) ERR Bad data format")
    for _ in 0..<2 {
      #expect(harness.run("LRANGE k 0 -1") == "1) \"a\"\n2) \"b\"")
      #expect(harness.run("PTTL k") == "(integer) 5000")
      #expect(harness.run("DBSIZE") == "(integer) 2")
      try harness.engine.flushBuffers()
      try harness.reopen()
    }
    #expect(harness.run("RESTORE k 0 \(try harness.payload(of: "other")) REPLACE") == "OK")
    #expect(harness.run("GET k") == "\"1\"")
    #expect(harness.run("DBSIZE") == "(integer) 2")
  }

  /// Scripts that run few instructions but produce huge results.
  @Test(arguments: [
    "local t = {1} for i = 1, 60 do t = {t, t} end return t",
    "local t = {1} for i = 1, 60 do t = {t, t} end return cjson.encode(t)",
    "local t = {1} for i = 1, 60 do t = {t, t} end while true do pcall(cjson.encode, t) end",
    "cjson.encode_sparse_array(false, 0) return cjson.encode({[2^40] = 1})",
  ])
  func `an interrupt also cancels the conversion of a script's result`(body: String) throws {
    let harness = try Harness()
    harness.engine.environment.interrupt.set()
    #expect(harness.run("EVAL \"\(body)\" 0") == "(error) the statement was cancelled")
    harness.engine.environment.interrupt.clear()
    #expect(harness.run("EVAL 'return {1, {2}}' 0") == "1) (integer) 1\n2) 1) (integer) 2")
  }

  /// Lua never collects a function that still has a registry reference.
  @Test func `replacing a library releases its functions`() throws {
    let harness = try Harness()
    let text = """
      "#!lua name=a\\nredis.register_function('f', function() return 1 end)"
      """
    for _ in 0..<100 { _ = harness.run("FUNCTION LOAD REPLACE \(text)") }
    #expect(harness.run("FCALL f 0") == "(integer) 1")
    let library = try #require(harness.engine.keyspace.libraries.first)
    #expect(library.functions.allSatisfy { $0.reference < 20 })
  }
}

extension Harness {
  /// Returns the DUMP payload of `key`, quoted for use in a command.
  fileprivate func payload(of key: String) throws -> String {
    guard case .reply(.bulk(let bytes)) = try session().execute("DUMP \(key)") else { return "" }
    return QuotedBytes.text(of: bytes)
  }
}
