import EngineAPI
import EngineHost
import KeyValueFamily
import SQLFamily
import StreamFamily
import Testing

@testable import ChangeCapture
@testable import Workbench

/// A workbench flow caches its table's schema and its targets' offsets only while they are valid.
@Suite struct LiveFlowTests {
  private let workbench = Workbench(
    families: [sqlFamily, keyValueFamily, streamFamily], disks: .memory,
    clock: WorkbenchClock(virtual: VirtualClock()), interrupt: InterruptFlag())

  init() throws {
    try run("sql", "CREATE TABLE t (id int PRIMARY KEY, v int)")
    try workbench.flows.begin(ChangeFlow(from: "sql", "t", to: ["kv"], among: workbench.families))
    for id in 1...3 {
      try run("sql", "INSERT INTO t VALUES (\(id), 0)")
      _ = workbench.flows.retry()
    }
  }

  @discardableResult
  private func run(_ family: String, _ text: String) throws -> Reply? {
    let session = try workbench.hostedSession(
      family: workbench.families.requireIndex(named: family), session: "main")
    guard case .reply(let reply) = try workbench.execute(Array(text.utf8).span, in: session) else {
      return nil
    }
    return reply
  }

  private func statementCounts() -> [Int] { workbench.engines.openHosts.map(\.journal.end.event) }

  @Test func `a change needs no catalog query and no read of an offset`() throws {
    try run("sql", "INSERT INTO t VALUES (4, 0)")
    let before = statementCounts()
    #expect(workbench.flows.retry().claim?.words.hasSuffix("received every change to t") == true)
    // Expected statements in sql: three reads of the position, two peeks, and three writes of the
    // position and the slot. In kv: DEL, HSET and SET.
    #expect(Array(zip(statementCounts(), before).map(-).prefix(2)) == [8, 3])
  }

  @Test func `an altered table is detected, even after undo`() throws {
    for name in ["a", "b"] {
      try run("sql", "ALTER TABLE t ADD COLUMN \(name) int DEFAULT 7")
      #expect(try run("kv", "HGET t:1 \(name)") == .bulk(Array("7".utf8)))
      _ = try workbench.time.undo(in: nil)
    }
    #expect(try run("kv", "HLEN t:1") == .integer(2))
  }

  @Test func `a target that has lost its offset gets all rows again`() throws {
    try run("kv", "FLUSHALL")
    _ = workbench.flows.retry()
    #expect(try run("kv", "EXISTS t:1 t:2 t:3") == .integer(3))
  }
}
