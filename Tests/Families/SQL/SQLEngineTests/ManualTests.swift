import EngineAPI
import Testing

@testable import SQLEngine

@Suite struct ManualTests {
  private let pages = SQLManual.pages

  @Test func `every example produces its documented output`() throws {
    let harness = try Harness()
    for page in pages {
      try harness.reset()
      for line in SQLManual.setup { _ = harness.run(line) }
      for example in page.examples {
        let output = harness.run(example.statement)
        #expect(output == example.output, "\(page.name): \(example.statement)")
      }
    }
  }

  @Test func `every page has an example, a final period and a unique name`() {
    #expect(Set(pages.map(\.name)).count == pages.count)
    for page in pages {
      #expect(
        page.summary.hasSuffix(".") && !page.group.isEmpty && !page.examples.isEmpty,
        "\(page.name)")
    }
  }

  @Test func `names are completed after a view's topic`() throws {
    let harness = try Harness()
    for line in SQLManual.setup { _ = harness.run(line) }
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
