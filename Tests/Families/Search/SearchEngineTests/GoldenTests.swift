import EngineAPI
import SearchEngine
import TestKit
import Testing

@Suite struct GoldenTests {
  @Test(arguments: try GoldenScript.all())
  func `responses match the golden scripts`(script: GoldenScript) throws {
    let harness = try FamilyHarness(searchEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }
}
