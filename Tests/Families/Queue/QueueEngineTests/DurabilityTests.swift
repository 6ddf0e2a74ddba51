import EngineAPI
import QueueEngine
import TestKit
import Testing

@Suite struct DurabilityTests {
  private static let workload = Workload(
    family: "queue",
    setup: [
      "journal.sync always", "exchange.declare x type=topic durable", "queue.declare a durable",
      "queue.declare b durable x-max-length=4 x-dead-letter-exchange=x",
      "queue.declare p durable x-max-priority=3", "queue.bind a x routing_key=#",
    ],
    queries: ["a", "b", "p"].flatMap { queue in
      ["queue.declare \(queue) passive", "peek \(queue) count=100"]
    } + ["rabbitmqctl list_bindings", "rabbitmqctl list_queues name durable"],
    nondeterministic: { _ in "get a" },
    statement: { random in
      let number = random.below(100)
      return Gen.oneOf(
        &random,
        [
          "publish a m\(number) persistent", "publish b m\(number) persistent",
          "publish p m\(number) persistent priority=\(number % 5)",
          "publish x/k m\(number) persistent",
          "get a no_ack", "get p no_ack", "get b no_ack", "purge \(number % 9 == 0 ? "a" : "p")",
          "queue.declare d\(number % 3) durable", "queue.delete d\(number % 3)",
          "queue.bind b x routing_key=k\(number % 3)",
          "queue.unbind b x routing_key=k\(number % 3)",
        ])
    })

  @Test func `no acknowledged write is lost after any disk fault or crash`() throws {
    let count = try FamilyHarness.checkFaults(queueEngineFamily, Self.workload, oneIn: 4)
    #expect(count > Effort.size(short: 20, long: 100))
    print("queue: \(count) faults and crash points")
  }
}
