import Testing

@testable import GraphEngine

@Suite struct CypherTypeTests {
  @Test(arguments: [("INT VALUE", "INTEGER"), ("LIST", "LIST<ANY>"), ("ANY VALUE", "ANY")])
  func `type names that earlier releases stored still parse`(stored: String, name: String) {
    #expect(CypherType(named: stored)?.name == name)
  }
}
