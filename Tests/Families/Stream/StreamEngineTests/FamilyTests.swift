import Foundation
import StreamEngine
import TestKit
import Testing

/// The family as its users see it.
@Suite struct FamilyTests {
  /// Every block starts from an empty broker.
  @Test(arguments: try GoldenScript.all())
  func `commands answer as the scripts say`(script: GoldenScript) throws {
    let harness = try FamilyHarness(streamEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test func `every example of the manual answers as its page says`() throws {
    try FamilyHarness(streamEngineFamily).checkManual()
  }

  /// `FAULT_SEEDS=20` makes the runs as many.
  private static let faultSeedCount =
    ProcessInfo.processInfo.environment["FAULT_SEEDS"].flatMap(UInt64.init) ?? 1

  @Test func `nothing acknowledged is lost, whatever the disk refuses`() throws {
    for seed in 1...Self.faultSeedCount {
      let count = try FamilyHarness.checkFaults(streamEngineFamily, .durable, seed: seed)
      #expect(count > 100)
    }
  }
}
