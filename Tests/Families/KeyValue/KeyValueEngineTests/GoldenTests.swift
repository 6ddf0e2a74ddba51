import TestKit
import Testing

@testable import KeyValueEngine

@Suite struct GoldenTests {
  /// Every block starts from an empty keyspace.
  @Test(arguments: try GoldenScript.all())
  func `replies match redis-cli output in the golden scripts`(script: GoldenScript) throws {
    let harness = try Harness()
    try script.check(beforeBlock: { try harness.reset() }, harness.run)
  }
}
