import TestKit
import Testing

@testable import SQLEngine

@Suite struct GoldenTests {
  /// Every block starts from an empty database.
  @Test(arguments: try GoldenScript.all())
  func `results match psql output in the golden scripts`(script: GoldenScript) throws {
    let harness = try Harness()
    harness.showsNotices = true
    try script.check(beforeBlock: { try harness.reset() }, harness.run)
  }
}
