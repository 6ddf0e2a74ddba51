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
  func `whatever runs in between, the rows are those of the statement`(between: String) throws {
    let harness = try Self.harness()
    let rows = try Self.begin(harness)
    _ = harness.run(between)
    #expect(try Self.rest(rows) == Self.count)
    #expect(rows.tag == "SELECT \(Self.count)")
  }

  @Test func `VACUUM leaves what is still being read`() throws {
    let harness = try Self.harness()
    let rows = try Self.begin(harness)
    #expect(harness.engine.views.count == 1)
    _ = try harness.engine.perform(.compact(oneStep: false))
    #expect(try Self.rest(rows) == Self.count)
    #expect(harness.engine.views.isEmpty)
  }

  @Test func `an error on the way fails the transaction`() throws {
    let harness = try Self.harness()
    _ = harness.run("BEGIN")
    let query = "SELECT 1 / (39999 - g) FROM t"
    guard case .rows(let rows) = try harness.session().execute(query) else {
      throw EngineError("test", .usage, "a query without rows")
    }
    #expect(throws: EngineError.self) { while try rows.nextBatch() != nil {} }
    #expect(harness.run("SELECT 1").hasPrefix("25P02"))
  }

  @Test func `a query that does more than read runs to its end`() throws {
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
