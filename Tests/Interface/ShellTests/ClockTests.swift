import EngineAPI
import EngineHost
import Testing

@testable import Shell
@testable import Workbench

/// Advancing the clock processes every intermediate deadline, and can be interrupted at each one.
@Suite struct ClockTests {
  /// An engine that has a deadline every second and raises an interrupt at the tenth.
  private final class Ticker: Engine {
    let environment: Environment
    var events = EventQueue()
    var tickCount = 0

    init(_ environment: Environment) { self.environment = environment }

    var nextDeadlineMilliseconds: Int64? { environment.time.nowMilliseconds + 1000 }

    var recovery: any ViewModel { FlowsViewModel(flows: []) }

    func advance() {
      tickCount += 1
      if tickCount == 10 { environment.budget.interrupt.set() }
    }

    func openSession(named name: String) throws(EngineError) -> any Session {
      throw .interrupted()
    }
  }

  @Test func `an interrupt stops the clock at the next deadline`() throws {
    let family = Family(
      FamilyNames("tick"), system: "Ticker", summary: "", manual: { Manual(pages: []) },
      open: { Ticker($0) })
    let workbench = Workbench(
      families: [family], disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      interrupt: InterruptFlag())
    _ = try workbench.engines.host(0)
    let start = workbench.clock.nowMilliseconds
    #expect(throws: EngineError.interrupted()) {
      try workbench.timekeeper.moveClock(byMilliseconds: 3_600_000)
    }
    #expect(workbench.clock.nowMilliseconds == start + 10_000)
  }
}
