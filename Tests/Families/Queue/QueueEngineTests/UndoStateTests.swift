import EngineAPI
import TestKit
import Testing

@testable import QueueEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(queueEngineFamily, of: "queue.declare")
  }

  @Test func failedReadIsNoChange() throws {
    let harness = try FamilyHarness(queueEngineFamily)
    #expect(!harness.countsAsChange("get missing"))
    for line in ["queue.declare q", "publish q 1", "get q"] { _ = harness.run(line) }
    #expect(!harness.countsAsChange("peek missing"))
    // This error closes the channel, which requeues the message.
    #expect(harness.countsAsChange("get missing"))
  }
}
