import EngineAPI
import SearchEngine
import TestKit
import Testing

@Suite struct GoldenTests {
  @Test(arguments: try GoldenScript.all())
  func `requests answer as their scripts say`(script: GoldenScript) throws {
    let harness = try FamilyHarness(searchEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test func `the manual is true`() throws { try FamilyHarness(searchEngineFamily).checkManual() }
}
