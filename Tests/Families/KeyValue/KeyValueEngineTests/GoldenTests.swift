import EngineAPI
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

  @Test(arguments: [
    ("SET k v IFEQ w", true), ("BITOP DIFF d a b", true), ("XADD s ACKED * f v", true),
    ("SET ifeq v NOSUCH", false),
  ])
  func `an option of Redis 8 gets a hint`(command: String, isNewer: Bool) throws {
    let harness = try Harness()
    let error = #expect(throws: EngineError.self) { try harness.session().execute(command) }
    #expect((error?.hint?.contains("an option of Redis 8") == true) == isNewer)
  }
}
