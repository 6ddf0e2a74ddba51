import EngineAPI
import GraphEngine
import TestKit
import Testing

@Suite struct GoldenTests {
  @Test(arguments: try GoldenScript.all())
  func `query results match the golden scripts`(script: GoldenScript) throws {
    let harness = try FamilyHarness(graphEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }
}
