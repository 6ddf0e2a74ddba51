import TestKit
import Testing

@testable import WideColumnEngine

@Suite struct GoldenTests {
  /// Every block starts from an empty keyspace. ``ItemListTests`` runs `items.golden`.
  @Test(arguments: try GoldenScript.all().filter { $0.testDescription != "items.golden" })
  func `results match cqlsh output in the golden scripts`(script: GoldenScript) throws {
    let harness = try Harness()
    try script.check(beforeBlock: { try harness.reset() }, harness.run)
  }
}
