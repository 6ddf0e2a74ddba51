import TestKit
import Testing

@testable import KeyValueEngine

@Suite struct GoldenTests {
  /// Every block starts from an empty keyspace.
  @Test(arguments: try GoldenScript.all())
  func `replies match redis-cli output in the golden scripts`(script: GoldenScript) throws {
    if script.path.hasSuffix("/items.golden") {
      // Only this harness has `\items` and `\prove`.
      let harness = try FamilyHarness(keyValueEngineFamily)
      return try script.check(beforeBlock: harness.reset, harness.run)
    }
    let harness = try Harness()
    try script.check(beforeBlock: { try harness.reset() }, harness.run)
  }
}
