import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import QueueEngine

/// Extreme durations and interrupted expiry.
@Suite struct ExpiryTests {
  private static let century = "\\advance 3153600000000"

  @Test func `the largest durations of a policy never expire`() throws {
    let harness = try FamilyHarness(queueEngineFamily)
    for line in [
      "queue.declare q", #"rabbitmqctl set_policy p q '{"expires": 10}'"#,
      #"rabbitmqctl set_policy p q '{"expires": \#(Int64.max), "message-ttl": \#(Int64.max - 9)}'"#,
      "publish q kept", Self.century,
    ] { #expect(!harness.run(line).contains("ERROR"), "\(line)") }
    #expect(harness.run("peek q").contains("kept"))
    #expect(harness.host.engine.nextDeadlineMilliseconds == nil)
  }

  @Test func `a dead-letter cycle of expiring queues stops after one round`() throws {
    let harness = try FamilyHarness(queueEngineFamily)
    for (name, next) in [("a", "b"), ("b", "a")] {
      let arguments =
        #"{"x-message-ttl":1,"x-dead-letter-exchange":"","x-dead-letter-routing-key":"\#(next)"}"#
      #expect(!harness.run("queue.declare \(name) arguments=\(arguments)").contains("ERROR"))
    }
    _ = harness.run("publish a one")
    #expect(harness.run(Self.century) == "")
    #expect(harness.run("rabbitmqctl list_queues -s") == "a\t0\nb\t0")
    #expect(harness.host.engine.nextDeadlineMilliseconds == nil)
  }

  @Test func `interrupted expiry loses no dead letter, and resumes`() throws {
    let (clock, interrupt) = (VirtualClock(), InterruptFlag())
    let configuration = EngineHost.Configuration(
      family: queueEngineFamily, clock: WorkbenchClock(virtual: clock),
      budget: StatementBudget(interrupt: interrupt), seed: 1)
    let host = try EngineHost(configuration, disk: MemoryDisk())
    let session = try host.hostedSession(named: "main").session
    for line in [
      "queue.declare dead", "queue.bind dead amq.fanout",
      "queue.declare q x-message-ttl=5 x-dead-letter-exchange=amq.fanout", "publish q 1",
      "publish q 2", "publish q 3",
    ] { _ = try session.execute(line) }
    let queues = try #require((host.engine as? QueueEngine)?.broker.metadata.hosts["/"])
      .sortedQueues
    clock.advance(byMilliseconds: 10)
    interrupt.set()
    #expect(throws: EngineError.self) { try host.advance() }
    #expect(queues.map(\.readyCount) == [1, 2])
    interrupt.clear()
    try host.advance()
    #expect(queues.map(\.readyCount) == [3, 0])
  }
}
