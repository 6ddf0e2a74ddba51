import EngineAPI
import TestKit

/// The queue family's workload.
extension Workload {
  static let broker = Workload(
    family: "queue",
    setup: [
      "exchange.declare x type=topic durable",
      "queue.declare a durable", "queue.declare b durable x-max-length=6 x-dead-letter-exchange=x",
      "queue.declare p durable x-max-priority=3", "queue.bind a x routing_key=#",
    ], sessionSetup: ["channel.open"],
    queries: ["a", "b", "p"].flatMap { queue in
      ["queue.declare \(queue) passive", "peek \(queue) count=100"]
    } + [
      "rabbitmqctl list_bindings", "rabbitmqctl list_queues name durable policy",
      "rabbitmqctl list_exchanges name type", "rabbitmqctl list_users",
      "rabbitmqctl list_permissions", "rabbitmqctl list_policies",
    ],
    nondeterministic: brokerScenario,
    statement: { random in
      let (number, queue) = (random.below(1000), Gen.oneOf(&random, ["a", "b", "p"]))
      return Gen.oneOf(
        &random,
        [
          "publish \(queue) m\(number) persistent", "publish \(queue) m\(number) persistent",
          "publish p m\(number) persistent priority=\(number % 5)",
          "publish x/k m\(number) persistent",
          "publish x/k.\(number % 9) m\(number) persistent message_id=\(number) header.n=\(number)",
          "get \(queue) no_ack", "get \(queue) no_ack",
          number % 9 == 0 ? "purge \(queue)" : "queues",
          "queue.declare d\(number % 3) durable", "queue.delete d\(number % 3)",
          "queue.bind b x routing_key=k.\(number % 3)",
          "queue.unbind b x routing_key=k.\(number % 3)",
          "exchange.declare e\(number % 3) type=fanout durable",
          "exchange.delete e\(number % 3)", "exchange.bind e\(number % 3) x routing_key=*",
          "rabbitmqctl set_policy limit ^p '{\"max-length\": \(number % 20)}'",
          "rabbitmqctl clear_policy limit", "rabbitmqctl set_permissions guest .* .* .*",
        ])
    })

  /// Generates a statement that exercises consumers, transactions, time or state that does not
  /// survive a restart.
  @Sendable private static func brokerScenario(_ random: inout SeededRandom) -> String {
    let (number, queue) = (random.below(1000), Gen.oneOf(&random, ["a", "b", "p", "t"]))
    let tag = 1 + random.below(5)
    let groups: [[String]] = [
      [
        "get \(queue)", "get \(queue)", "ack", "nack", "basic.ack \(tag)",
        "basic.nack \(tag) multiple",
        "reject requeue=false", "basic.recover", "channel.close", "connection.close",
      ],
      [
        "consume \(queue) prefetch=\(number % 3) consumer_tag=c\(number % 3)",
        "consume \(queue) no_ack x-priority=\(number % 3)", "cancel c\(number % 3)",
        "basic.qos prefetch_count=\(number % 4) global", "ack", "ack",
      ],
      [
        "queue.declare t", "queue.declare t x-message-ttl=\(number)", "queue.declare u exclusive",
        "queue.declare v auto_delete x-expires=900", "queue.bind t x routing_key=#",
        "queue.delete t",
        "publish t n\(number)", "publish t n\(number) expiration=\(number)", "publish a n\(number)",
        "exchange.declare late type=x-delayed-message x-delayed-type=fanout",
        "queue.bind a late", "publish late n\(number) header.x-delay=\(number)", "queue.declare",
      ],
      [
        "tx.select", "tx.commit", "tx.rollback", "confirm.select", "nonsense",
        "publish a n\(number) mandatory", "publish zz/k n\(number)",
        "basic.publish \(number) mandatory",
      ],
    ]
    return Gen.oneOf(&random, Gen.oneOf(&random, groups))
  }
}
