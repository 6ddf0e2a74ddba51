import EngineAPI
import Testing

@testable import WideColumnEngine

@Suite struct ManualTests {
  @Test func `completion offers keyspaces, tables and columns`() throws {
    let harness = try Harness()
    let page = try #require(WideColumnManual.manual.pages.first { $0.name == "SELECT" })
    for example in page.examples { _ = harness.run(example.statement) }
    let rows = [
      ("SEL", "SELECT"), ("USE s", "shop"), ("SELECT * FROM or", "orders"),
      ("SELECT * FROM shop.o", "orders"), ("SELECT * FROM orders WHERE pr", "price"),
      ("CONSISTENCY QU", "QUORUM"), ("DROP IN", "INDEX"), ("nodet", "nodetool"),
      ("nodetool rep", "repair"), ("nodetool repair -pr s", "shop"),
      ("nodetool flush shop o", "orders"), ("SELECT * FROM orders USING C", "CONSISTENCY"),
    ]
    for (text, expected) in rows {
      let list = harness.session().completions(in: text, at: text.utf8.count)
      #expect(list.candidates.contains { $0.text == expected }, "\(text)")
    }
    #expect(
      harness.session().hint(after: "CREATE INDEX ")
        == "[name] ON table (column) [USING 'sai' [WITH OPTIONS = {…}]]")
    #expect(harness.session().restoreStatements == ["USE shop;"])
  }
}
