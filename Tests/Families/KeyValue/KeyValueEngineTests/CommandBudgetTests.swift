import EngineAPI
import Testing

@testable import KeyValueEngine

/// Commands whose result or reply is far larger than their arguments.
@Suite struct CommandBudgetTests {
  /// Reports less free memory on each poll.
  private final class Gauge: MemoryGauge {
    var leftBytes = Int.max

    func freeBytes(wanted: Int) -> Int {
      defer { leftBytes -= wanted }
      return leftBytes
    }
  }

  private static func times(_ word: String) -> String { String(repeating: " " + word, count: 100) }

  @Test(arguments: [
    "SETRANGE new 100000000 x", "SETBIT new 4000000000 1", "BITFIELD new SET u8 4000000000 1",
    "MGET" + times("a"), "BITOP OR new" + times("a"), "HMGET h" + times("f"),
    "SRANDMEMBER s -60000000", "ZRANDMEMBER z -60000000", "HRANDFIELD h -60000000",
    "SORT l BY nosort GET * STORE new", "SORT l BY * ALPHA", "DEBUG POPULATE 1000000",
    "XREAD STREAMS" + times("x") + times("0"),
    #"EVAL "local v = redis.call('get', 'a') while true do redis.call('rpush', 'new', v) end" 0"#,
  ])
  func `a command that runs out of memory fails and changes nothing`(command: String) throws {
    let gauge = Gauge()
    let engine = try KeyValueEngine(
      environment: Environment(
        time: VirtualClock(), disk: MemoryDisk(),
        budget: StatementBudget(interrupt: InterruptFlag(), memory: gauge, intervalBytes: 0),
        seed: 1))
    let session = engine.openSession(named: "main")
    let value = String(repeating: "v", count: 50_000)
    for line in [
      "SET a \(value)", "HSET h f \(value)", "SADD s 1", "ZADD z 1 m", "XADD x 1 f \(value)",
      "RPUSH l" + Self.times("a"),
    ] { _ = try session.execute(line) }
    gauge.leftBytes = 4 << 20
    let error = #expect(throws: EngineError.self) { _ = try session.execute(command) }
    #expect(error?.message.hasPrefix("OOM") == true, "\(error?.message ?? "")")
    #expect(engine.keyspace.keyCount == 6)
  }

  @Test func `an interrupt stops eviction, and the next command finishes it`() throws {
    let interrupt = InterruptFlag()
    let engine = try KeyValueEngine(
      environment: Environment(
        time: VirtualClock(), disk: MemoryDisk(), budget: StatementBudget(interrupt: interrupt),
        seed: 1))
    let session = engine.openSession(named: "main")
    _ = try session.execute("DEBUG POPULATE 1000")
    engine.keyspace.settings.pointee.maxMemoryBytes = engine.keyspace.heap.usedBytes / 2
    engine.keyspace.settings.pointee.evictionPolicy = .allKeysLRU
    interrupt.set()
    let error = #expect(throws: EngineError.self) { _ = try session.execute("SET a 1") }
    #expect(error?.code == EngineError.interrupted().code)
    #expect(engine.keyspace.keyCount == 1000)
    interrupt.clear()
    _ = try session.execute("SET a 1")
    #expect(engine.keyspace.keyCount < 600)
  }
}
