import EngineAPI
import Testing

@testable import QueueEngine

/// Each ``MachineVersion`` must keep its results, because Raft logs on disk depend on them.
@Suite struct QuorumReplicaTests {
  private func replay(
    _ operations: [QueueOperation], as version: MachineVersion, arguments: FieldTable = []
  ) throws -> Queue {
    let definition = Definition(.queue, ["name": "q", "vhost": "/"], arguments: arguments)
    let replica = try QuorumReplica(
      definition, messages: [], budget: StatementBudget(interrupt: InterruptFlag()))
    for (index, operation) in operations.enumerated() {
      var entry: [UInt8] = []
      entry.append(number: Int64(1))
      entry.append(version.rawValue << 4)
      QueueCommand(
        origin: 0, boot: 1, number: index + 1, receivedCount: 0, channel: "c#1",
        operation: operation
      ).write(to: &entry)
      _ = try replica.apply(entry)
    }
    try replica.restore(replica.snapshot())
    return replica.queue
  }

  @Test(arguments: [(UInt8(0), 2), (1, 1)])
  func `an entry is rejected for overflow by the rules of its version`(version: UInt8, count: Int)
    throws
  {
    let message = Message(exchange: "", routingKey: "q", properties: MessageProperties(), body: [])
    let publish = QueueOperation.enqueue(message, isAwaited: false)
    let queue = try replay(
      [publish, publish, .get(isAutomatic: true), publish],
      as: try #require(MachineVersion(rawValue: version)),
      arguments: [
        TableField("x-max-length", .integer(1, .int64)),
        TableField("x-overflow", .text("reject-publish")),
      ])
    #expect(queue.readyCount == count)
  }

  @Test(arguments: [(UInt8(0), 1), (1, 2)])
  func `an exclusive consumer blocks others only in old entries`(version: UInt8, count: Int) throws
  {
    let operations = ["a", "b"].map { tag -> QueueOperation in
      var request = QueueRequest(.consume)
      request[.consumerTag] = tag
      request.flags.append(.exclusive)
      return .consume(.init(request: request, prefetchCount: 1, sharedPrefetchCount: 0))
    }
    let queue = try replay(operations, as: try #require(MachineVersion(rawValue: version)))
    #expect(queue.consumerCount == count)
  }

  @Test(arguments: [(UInt8(0), 1), (1, 1), (2, 2), (3, 1)])
  func `the delivery limit grants extra credit only in version 2`(version: UInt8, count: Int)
    throws
  {
    let message = Message(exchange: "", routingKey: "q", properties: MessageProperties(), body: [])
    let publish = QueueOperation.enqueue(message, isAwaited: false)
    let request = QueueRequest(.consume, [.consumerTag: "a"])
    let queue = try replay(
      [
        .consume(.init(request: request, prefetchCount: 1, sharedPrefetchCount: 0)), publish,
        .settle(.requeue, tags: [1]), publish, publish, publish,
      ], as: try #require(MachineVersion(rawValue: version)),
      arguments: [TableField("x-delivery-limit", .number(0))])
    #expect(queue.unackedCount == count)
  }
}
