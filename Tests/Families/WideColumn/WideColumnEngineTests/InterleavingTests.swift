import EngineAPI
import Testing

@testable import WideColumnEngine

/// Which statements other sessions may run while a statement is paused.
@Suite struct InterleavingTests {
  private final class Scheduler: StatementScheduler {
    var work: () -> Void = {}

    func pause() { work() }
  }

  private static let others = [
    "SELECT * FROM k.t WHERE id = 1", "INSERT INTO k.t (id, v) VALUES (9, 1)", "TRUNCATE k.t",
  ]

  @Test(arguments: [
    (paused: "SELECT count(*) FROM k.t", admitted: [true, true, false]),
    ("SELECT count(*) FROM k.t WHERE v = 1", [true, false, false]),
    ("SELECT count(*), uuid() FROM k.t", [false, false, false]),
    ("SELECT count(*), toDate(NOW ()) FROM k.t", [false, false, false]),
  ])
  func `a paused scan admits only statements that cannot affect it`(
    paused: String, admitted: [Bool]
  ) throws {
    let budget = StatementBudget(interrupt: InterruptFlag())
    let engine = try WideColumnEngine(
      environment: Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let (reader, other) = (engine.openSession(named: "a"), engine.openSession(named: "b"))
    let setup = [
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
      "CREATE TABLE k.t (id int PRIMARY KEY, v int)", "CREATE INDEX ON k.t (v)",
    ]
    for text in setup + (1...3).map({ "INSERT INTO k.t (id, v) VALUES (\($0), 1)" }) {
      _ = try other.execute(text)
    }
    let scheduler = Scheduler()
    var decisions: [Bool] = []
    scheduler.work = {
      budget.interrupt.isPauseRequested = false
      let statement = PausedStatement(session: reader, elapsedMilliseconds: 0, interrupt: {})
      for text in Self.others {
        let admission = engine.admission(of: .text(Array(text.utf8), other), alongside: [statement])
        guard case .run = admission else {
          decisions.append(false)
          continue
        }
        decisions.append((try? other.execute(text)) != nil)
      }
    }
    (budget.scheduler, budget.interrupt.isPauseRequested) = (scheduler, true)
    guard case .rows(let rows) = try reader.execute(paused) else { throw EngineError.interrupted() }
    #expect(try rows.cellTexts().map(\.[0]) == ["3"])
    #expect(decisions == admitted)
    budget.scheduler = nil
    withExtendedLifetime(scheduler) {}
  }
}
