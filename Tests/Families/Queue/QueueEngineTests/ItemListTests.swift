import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import QueueEngine

/// The list of a queue's messages, and the marks that commands leave on it.
@Suite struct ItemListTests {
  private static let declarations = [
    "queue.declare a", "queue.declare p durable x-max-priority=2",
    "queue.declare b x-max-length=3 x-dead-letter-exchange=amq.direct",
    "queue.declare q durable x-queue-type=quorum",
    "queue.declare l durable x-queue-type=quorum x-delivery-limit=1",
    "queue.declare s durable x-queue-type=stream x-max-length-bytes=450 "
      + "x-stream-max-segment-size-bytes=200",
    "queue.declare e exclusive", "queue.bind a amq.direct routing_key=b",
  ]
  private static let names = ["a", "p", "b", "q", "l", "s", "e"]
  private static let setup = declarations + names.map { "queue.bind \($0) amq.fanout" }

  private static func statement(_ random: inout SeededRandom) -> String {
    let (number, queue) = (random.below(6), Gen.oneOf(&random, names))
    let rare = [
      "purge \(queue)", "queue.delete \(queue)", "connection.close", "B: channel.close",
      "B: tx.select", "B: tx.rollback", "basic.recover", Gen.oneOf(&random, declarations),
    ]
    return Gen.oneOf(
      &random,
      [
        "publish amq.fanout/k m priority=\(number % 3)", "publish amq.fanout/k m expiration=900",
        "publish \(queue) m persistent", "get \(queue)", "B: get \(queue)", "get \(queue) no_ack",
        "B: consume \(queue) prefetch=2", "C: consume b no_ack", "ack", "B: ack", "nack", "B: nack",
        "B: tx.commit", "reject requeue=false", "\\advance 500", Gen.oneOf(&random, rare),
        Gen.oneOf(&random, rare),
      ])
  }

  private static func messages(_ harness: FamilyHarness) throws -> [ItemID: String] {
    let broker = try #require(harness.host.engine as? QueueEngine).broker
    var messages: [ItemID: String] = [:]
    for queue in broker.queues.all {
      var entries = queue.returned.elements
      for part in queue.stream?.parts ?? queue.levels.flatMap(\.parts) {
        switch part {
        case .memory(let more): entries += more
        case .page(let page): entries += try broker.wal.pages.read(page)
        }
      }
      for entry in entries where entry.sequence >= queue.stream?.firstOffset ?? 0 {
        messages[ItemID(queue.collection, "\(entry.sequence)")] = "ready \(entry.deliveryCount)"
      }
      for entry in broker.connections.deliveries(of: queue).map(\.entry) {
        messages[ItemID(queue.collection, "\(entry.sequence)")] = "unacked \(entry.deliveryCount)"
      }
    }
    return messages
  }

  private static func checkLists(_ harness: FamilyHarness) throws {
    let messages = try messages(harness)
    for queue in try #require(harness.host.engine as? QueueEngine).broker.queues.sorted {
      let list = try harness.itemList("queue.queue", [queue.name])
      let rows = try list.map { try FamilyHarness.checkedRows(of: $0) } ?? []
      let expected = messages.keys.filter { $0.collection == queue.collection }
      #expect(Set(rows.map(\.key)) == Set(expected.map(\.key)), "\(queue.name)")
    }
  }

  @Test func `the marked messages are those that a command added, changed or removed`() throws {
    try FamilyHarness.checkMarks(
      queueEngineFamily, setup: Self.setup, seeds: 5, statementCount: 80, statement: Self.statement,
      state: Self.messages)
  }

  @Test func `a queue's list has all of its messages, in either direction`() throws {
    for seed in Effort.seeds(3, from: 1) {
      let harness = try FamilyHarness(queueEngineFamily)
      var random = SeededRandom(seed: seed)
      for line in Self.setup { _ = harness.run(line) }
      for _ in 0..<4 {
        for _ in 0..<20 { _ = harness.run(Self.statement(&random)) }
        try Self.checkLists(harness)
        #expect(harness.run("\\view queue.route").contains("─ route ─"))
      }
    }
  }

  @Test func `paged-out and redelivered messages are found`() throws {
    let harness = try FamilyHarness(queueEngineFamily)
    let large = String(repeating: "x", count: 200_000)
    let lines =
      ["queue.declare z x-queue-mode=lazy", "queue.declare s durable x-queue-type=stream"]
      + ["queue.bind z amq.fanout", "queue.bind s amq.fanout", "queue.declare a"]
      + Array(repeating: "publish amq.fanout/k \(large)", count: 23)
      + Array(repeating: "publish a m", count: 140) + Array(repeating: "get a", count: 135)
      + ["basic.nack 3", "get a"]
    for line in lines { _ = harness.run(line) }
    let broker = try #require(harness.host.engine as? QueueEngine).broker
    #expect(broker.queues[1]?.levels[0].pages.count == 2)
    try Self.checkLists(harness)
    for number in 1...140 {
      #expect(try harness.itemList("queue.queue", ["a"], path: ["\(number)"]) != nil)
    }
  }
}
