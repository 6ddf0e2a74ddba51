import EngineAPI
import EngineHost
import GraphEngine
import Testing

/// Free memory differs between a statement and its replay.
@Suite struct MemoryReplayTests {
  private final class Gauge: MemoryGauge {
    var sizeBytes = 1 << 40

    func freeBytes(wanted: Int) -> Int { sizeBytes }
  }

  @Test func `a statement that ran out of memory has no effect after an undo either`() throws {
    let gauge = Gauge()
    let budget = StatementBudget(interrupt: InterruptFlag(), memory: gauge, intervalBytes: 0)
    let host = try EngineHost(
      .init(
        family: graphEngineFamily, clock: WorkbenchClock(virtual: VirtualClock()), budget: budget,
        seed: 1
      ), disk: MemoryDisk())
    func run(_ text: String) throws -> Outcome {
      try host.execute(Array(text.utf8).span, in: try host.hostedSession(named: "main"))
    }
    gauge.sizeBytes = 1000
    #expect(throws: EngineError.self) { try run("CREATE (:Large {n: range(1, 10000)});") }
    gauge.sizeBytes = 1 << 40
    let position = host.journal.end
    _ = try run("CREATE (:Small);")
    try host.rewind(to: position)
    guard case .rows(let rows) = try run("MATCH (n) RETURN n.n;") else {
      Issue.record("no rows")
      return
    }
    #expect(try rows.nextBatch()?.rowCount ?? 0 == 0)
  }
}
