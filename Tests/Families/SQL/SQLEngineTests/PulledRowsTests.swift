import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// The rows of a large result are produced lazily, with no visible difference to the client.
@Suite struct PulledRowsTests {
  private static let count = 40_000

  private static func begin(_ harness: Harness) throws -> any RowSource {
    guard case .rows(let rows) = try harness.session().execute("SELECT g FROM t") else {
      throw EngineError("test", .usage, "a query without rows")
    }
    #expect(rows.isStreaming)
    #expect(try rows.nextBatch() != nil)
    return rows
  }

  private static func rest(_ rows: any RowSource) throws -> Int {
    var count = PulledRows.firstRowCount
    while let batch = try rows.nextBatch() { count += batch.rowCount }
    return count
  }

  private static func harness() throws -> Harness {
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t AS SELECT g FROM generate_series(1, \(count)) g")
    return harness
  }

  @Test(arguments: [
    "DELETE FROM t", "B: DELETE FROM t", "TRUNCATE t", "DROP TABLE t", "UPDATE t SET g = 0",
    "VACUUM t", "checkpoint", "settle", "SET statement_timeout = 1", "SELECT count(*) FROM t",
  ])
  func `a streamed result is unaffected by statements that run while it is read`(between: String)
    throws
  {
    let harness = try Self.harness()
    let rows = try Self.begin(harness)
    _ = harness.run(between)
    #expect(try Self.rest(rows) == Self.count)
    #expect(rows.tag == "SELECT \(Self.count)")
  }

  @Test func `VACUUM keeps the rows that a streamed result still needs`() throws {
    let harness = try Self.harness()
    let rows = try Self.begin(harness)
    #expect(harness.engine.activeSnapshots.count == 1)
    _ = try harness.engine.perform(.compact(oneStep: false))
    #expect(try Self.rest(rows) == Self.count)
    #expect(harness.engine.activeSnapshots.isEmpty)
  }

  @Test func `an error in the middle of a streamed result aborts the transaction`() throws {
    let harness = try Self.harness()
    _ = harness.run("BEGIN")
    let query = "SELECT 1 / (39999 - g) FROM t"
    guard case .rows(let rows) = try harness.session().execute(query) else {
      throw EngineError("test", .usage, "a query without rows")
    }
    #expect(throws: EngineError.self) { while try rows.nextBatch() != nil {} }
    #expect(harness.run("SELECT 1").hasPrefix("25P02"))
  }

  @Test func `a query with side effects runs to completion instead of streaming`() throws {
    let harness = try Self.harness()
    _ = harness.run("CREATE SEQUENCE s")
    for query in ["SELECT nextval('s') FROM t", "SELECT g FROM t FOR UPDATE"] {
      guard case .rows(let rows) = try harness.session().execute(query) else {
        throw EngineError("test", .usage, "a query without rows")
      }
      #expect(!rows.isStreaming, "\(query)")
    }
    #expect(harness.rows("SELECT last_value FROM s") == ["\(Self.count)"])
  }
}
