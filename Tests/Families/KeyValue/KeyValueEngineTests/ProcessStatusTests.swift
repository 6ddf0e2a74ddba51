import EngineAPI
import Testing

@testable import KeyValueEngine

/// INFO's measurements of the process.
@Suite struct ProcessStatusTests {
  /// A process that grows with every reading.
  private final class Gauge: MemoryGauge {
    private var status = ProcessStatus()

    func freeBytes(wanted: Int) -> Int { .max }

    func processStatus() -> ProcessStatus? {
      status.residentBytes += 4096
      status.processorMicroseconds = (user: 1_500_000, system: 250)
      return status
    }
  }

  @Test func `a replayed script reads the same measurements`() throws {
    let clock = StatementClock()
    let budget = StatementBudget(interrupt: InterruptFlag(), memory: Gauge())
    budget.ports["kv"] = 6380
    let engine = try KeyValueEngine(
      environment: Environment(time: clock, disk: MemoryDisk(), budget: budget, seed: 1))
    defer { withExtendedLifetime(engine) {} }
    let session = engine.openSession(named: "main")
    func lines() throws -> Set<Substring> {
      let outcome = try session.execute("EVAL \"return redis.call('INFO')\" 0")
      guard case .reply(.bulk(let bytes)) = outcome else { return [] }
      return Set(String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline))
    }
    let expected: Set<Substring> = [
      "tcp_port:6380", "used_memory_rss:4096", "used_cpu_user:1.500000", "used_cpu_sys:0.000250",
    ]
    #expect(try lines().isSuperset(of: expected))
    let readings = try #require(clock.endStatement())
    #expect(try lines().contains("used_memory_rss:8192"))
    clock.beginReplaying(readings)
    #expect(try lines().isSuperset(of: expected))
  }
}
