import EngineAPI
import Testing

@testable import WideColumnEngine

/// Short statements whose results are far larger than their input.
@Suite struct MemoryLimitTests {
  private final class Gauge: MemoryGauge {
    func freeBytes(wanted: Int) -> Int { 2 << 20 }
  }

  private static let list = "(" + (0..<101).map { "\($0)" }.joined(separator: ", ") + ")"

  private static func times(_ text: String, _ count: Int) -> String {
    String(repeating: text, count: count)
  }

  @Test(
    arguments: [
      (
        "cartesian",
        ["SELECT * FROM k.t WHERE a = 'a' AND b IN \(list) AND c IN \(list) AND d IN \(list)"]
      ),
      (
        "cartesian",
        ["UPDATE k.t SET v = '' WHERE a = 'a' AND b IN \(list) AND c IN \(list) AND d IN \(list)"]
      ),
      (
        "cannot allocate",
        [
          "UPDATE k.t SET v = '\(times("x", 20_000))' WHERE a = 'a' AND b IN \(list) AND c = 1 AND d = 1"
        ]
      ),
      ("cannot allocate", ["SELECT \(times("v, ", 100))v FROM k.t"]),
      ("cannot allocate", ["SELECT \(times("toJson(", 19))a\(times(")", 19)) FROM k.t"]),
      (
        "too complex",
        ["CREATE TYPE k.u0 (a int)"]
          + (0..<13).map { "CREATE TYPE k.u\($0 + 1) (a frozen<u\($0)>, b frozen<u\($0)>)" }
      ),
    ] as [(String, [String])])
  func `a statement that needs too much memory is rejected`(reason: String, statements: [String])
    throws
  {
    let budget = StatementBudget(interrupt: InterruptFlag(), memory: Gauge(), intervalBytes: 0)
    let engine = try WideColumnEngine(
      environment: Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let session = engine.openSession(named: "main")
    func run(_ statement: String) throws(EngineError) {
      guard case .rows(let rows) = try session.execute(statement) else { return }
      while try rows.nextBatch() != nil {}
    }
    let setup = [
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
      "CREATE TABLE k.t (a text, b int, c int, d int, v text, PRIMARY KEY (a, b, c, d))",
      "INSERT INTO k.t (a, b, c, d, v) VALUES ('a', 1, 1, 1, '\(Self.times("x", 20_000))')",
    ]
    for statement in setup + statements.dropLast() { try run(statement) }
    let count = engine.changeCount
    let error = #expect(throws: EngineError.self) { try run(statements.last ?? "") }
    #expect(error?.message.contains(reason) == true, "\(error?.message ?? "")")
    #expect(engine.changeCount == count)
  }
}
