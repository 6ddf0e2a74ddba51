import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

/// Statements that build large values stop when memory runs out or an interrupt comes.
@Suite struct BudgetTests {
  /// Has 2 MB for any one request, and interrupts after a number of readings.
  private final class Gauge: MemoryGauge {
    let interrupt = InterruptFlag()
    private var count = 0
    var countMax = 2000

    func freeBytes(wanted: Int) -> Int {
      count += 1
      if count == countMax { interrupt.set() }
      return 2 << 20
    }
  }

  private static let text = "WITH reduce(s = 'ab', i IN range(1, 15) | s + s) AS s "
  private static let shared =
    "WITH [1, 2] AS a " + String(repeating: "WITH [a, a] AS a ", count: 17)

  @Test(arguments: [
    "RETURN size(range(1, 1000000));",
    "RETURN size(reduce(s = 'ab', i IN range(1, 24) | s + s));",
    text + "RETURN size(apoc.text.join(range(1, 100), s));",
    text + "UNWIND range(1, 100) AS i RETURN s;",
    text + "UNWIND range(1, 100) AS i CREATE ({text: s});",
    "UNWIND range(1, 200) AS i UNWIND range(1, 200) AS j CREATE ();",
    "UNWIND range(1, 500) AS i UNWIND range(1, 500) AS j RETURN size(collect(j));",
    "UNWIND range(1, 500) AS i UNWIND range(1, 500) AS j WITH j ORDER BY j RETURN count(*);",
    "RETURN size(COLLECT { UNWIND range(1, 500) AS i UNWIND range(1, 500) AS j RETURN j });",
    shared + "RETURN a;", shared + "WITH DISTINCT a RETURN 1;",
    shared + "RETURN size(apoc.convert.toJson(a));",
  ])
  func `a statement without enough memory fails and changes nothing`(statement: String) throws {
    let gauge = Gauge()
    let budget = StatementBudget(interrupt: gauge.interrupt, memory: gauge, intervalBytes: 1 << 20)
    let database = try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let session = GraphSession(name: "main", database)
    let error = #expect(throws: EngineError.self) { try session.execute(statement) }
    #expect(error?.category == .limit)
    #expect(database.store.nodeCount == 0)
  }

  @Test(arguments: [
    "FOREACH (i IN range(1, 3000) | FOREACH (j IN range(1, 30) | FOREACH (k IN [] | CREATE ())));",
    text + "RETURN size([i IN range(1, 3000) | size(toUpper(s))]);",
    "RETURN size([i IN range(1, 3000) | size(range(1, 100)[1..])]);",
  ])
  func `a long statement can be interrupted`(statement: String) throws {
    let gauge = Gauge()
    gauge.countMax = Effort.size(short: 200, long: 2000)
    let budget = StatementBudget(interrupt: gauge.interrupt, memory: gauge, intervalBytes: 0)
    let database = try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let error = #expect(throws: EngineError.self) {
      try GraphSession(name: "main", database).execute(statement)
    }
    #expect(error?.category == .interrupted)
  }

  @Test func `a value nested too deeply by many clauses is rejected`() throws {
    let wrapping =
      "WITH " + String(repeating: "[", count: 10) + "a" + String(repeating: "]", count: 10)
      + " AS a "
    let statement = "WITH 1 AS a " + String(repeating: wrapping, count: 120) + "RETURN 1;"
    let output = Fuzzing.onLargeStack { try? FamilyHarness(graphEngineFamily).run(statement) }
    #expect(output?.contains("nested too deeply") == true)
  }
}
