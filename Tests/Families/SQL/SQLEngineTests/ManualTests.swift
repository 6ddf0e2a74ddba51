import EngineAPI
import Testing

@testable import SQLEngine

@Suite struct ManualTests {
  @Test func `names are completed after a view's topic`() throws {
    let harness = try Harness()
    let page = try #require(SQLManual.pages.first { $0.name == "SELECT" })
    for example in page.examples { _ = harness.run(example.statement) }
    let rows: [(String, [String], [String])] = [
      ("sql.btree", [], ["orders_pkey", "stock_pkey"]), ("sql.pages", [], ["orders", "stock"]),
      ("sql.stats", ["stock"], ["sku", "qty", "price"]), ("sql.plan", [], ["main"]),
      ("sql.pages", ["stock"], []),
    ]
    for (topic, words, expected) in rows {
      #expect(Set(harness.engine.arguments(of: topic, after: words)) == Set(expected), "\(topic)")
    }
  }
}
