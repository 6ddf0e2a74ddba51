import EngineAPI
import TestKit
import Testing

@testable import QueueEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(queueEngineFamily, of: "queue.declare")
  }

  @Test func imageKeepsExclusiveQueue() throws {
    try FamilyHarness.checkImage(
      queueEngineFamily, after: ["queue.declare q exclusive"], keeps: ["B: get q"])
  }

  @Test(arguments: ["old", "new"])
  func imageKeepsDeliveriesOfCanceledConsumer(nextTag: String) throws {
    try FamilyHarness.checkImage(
      queueEngineFamily,
      after: [
        "queue.declare q", "publish q 1", "publish q 2", "publish q 3", "publish q 4",
        "basic.qos prefetch_count=2 global", "consume q consumer_tag=old prefetch=1", "cancel old",
        "consume q consumer_tag=\(nextTag) prefetch=1",
      ], keeps: ["ack", "B: queues", "consume q consumer_tag=third", "B: queues"])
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
