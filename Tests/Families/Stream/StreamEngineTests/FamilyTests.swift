import StreamEngine
import TestKit
import Testing

/// User-level tests of the stream engine.
@Suite struct FamilyTests {
  /// Every block starts from an empty broker.
  @Test(arguments: try GoldenScript.all())
  func `command output matches the golden scripts`(script: GoldenScript) throws {
    let harness = try FamilyHarness(streamEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }

  @Test func `the manual's examples produce their documented output`() throws {
    try FamilyHarness(streamEngineFamily).checkManual()
  }

  @Test func `no acknowledged write is lost after any disk fault`() throws {
    for seed in Effort.seeds(1, from: 1) {
      let count = try FamilyHarness.checkFaults(
        streamEngineFamily, .durable, seed: seed, oneIn: 8, postponesWork: true)
      #expect(count > Effort.size(short: 11, long: 100), "seed \(seed)")
    }
  }
}
