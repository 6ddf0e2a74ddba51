import TestKit
import Testing

@testable import SQLEngine

@Suite struct GoldenTests {
  /// Every block starts from an empty database. ``ItemListTests`` runs the folder `Items`.
  @Test(arguments: try GoldenScript.all().filter { !$0.path.contains("/Scripts/Items/") })
  func `results match psql output in the golden scripts`(script: GoldenScript) throws {
    let harness = try Harness()
    harness.showsNotices = true
    try script.check(beforeBlock: { try harness.reset() }, harness.run)
  }
}
