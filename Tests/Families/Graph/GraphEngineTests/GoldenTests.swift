import EngineAPI
import GraphEngine
import TestKit
import Testing

@Suite struct GoldenTests {
  @Test(arguments: try GoldenScript.all())
  func `queries answer as their scripts say`(script: GoldenScript) throws {
    let harness = try FamilyHarness(graphEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test func `the manual is true`() throws { try FamilyHarness(graphEngineFamily).checkManual() }
}
