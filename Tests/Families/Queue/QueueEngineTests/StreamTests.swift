import EngineAPI
import QueueEngine
import TestKit
import Testing

@Suite struct StreamTests {
  /// Each message is 100 kB, so three of them fill a page and four fill a segment.
  @Test(arguments: [["\\crash"], ["\\checkpoint", "\\crash"], ["\\restart"]])
  func `a stream with pages and deleted segments reopens intact`(steps: [String]) throws {
    let harness = try FamilyHarness(queueEngineFamily)
    let limits = "x-max-length-bytes=900000 x-stream-max-segment-size-bytes=400000"
    _ = harness.run("queue.declare s durable x-queue-type=stream \(limits)")
    _ = harness.run("confirm.select")
    let padding = String(repeating: "x", count: 100_000)
    for number in 0..<13 { _ = harness.run("publish s m\(number)-\(padding)") }
    for step in steps { #expect(!harness.run(step).contains("ERROR"), "\(step)") }
    _ = harness.run("publish s m13-")
    let stored = harness.run("peek s count=100")
    #expect((0...13).filter { stored.contains(" m\($0)-") } == Array(4...13))
    #expect(harness.run("\\view queue.queue s").contains("next offset 14"))
  }
}
