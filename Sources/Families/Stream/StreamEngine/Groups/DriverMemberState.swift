import EngineAPI

/// The coordinator's state for a driver member, which joins, assigns and leaves through protocol
/// requests.
struct DriverMemberState: Equatable, Sendable {
  struct Subscription: Equatable, Sendable {
    var assignor: String
    /// The subscription metadata that the group leader receives for this assignor.
    var metadata: [UInt8]
  }

  var host: String
  var subscriptions: [Subscription]
  var rebalanceTimeoutMilliseconds: Int64
  /// The member's assignment, as encoded by the group leader.
  var assignment: [UInt8] = []
  /// Whether the member has sent JoinGroup and is waiting for the other members.
  var isJoining = false
  /// The time at which the rebalance proceeds without this member; nil if no rebalance is waiting
  /// for it.
  var joinDeadline: Int64?

  /// - Parameter heartbeat: the deadline for the member's next heartbeat.
  func deadline(_ heartbeat: Int64?, hasJoined: Bool) -> Int64? {
    if isJoining { return nil }
    return [heartbeat, hasJoined ? nil : joinDeadline].compactMap { $0 }.min()
  }
}

extension ConsumerGroup.Member {
  /// Requires the member to rejoin for a new rebalance. A driver with a pending JoinGroup counts as
  /// joined.
  mutating func beginJoining(now: Int64) {
    hasJoined = driver?.isJoining ?? false
    guard !hasJoined, let driver else { return }
    let deadline = driver.joinDeadline ?? now.later(by: driver.rebalanceTimeoutMilliseconds)
    self.driver?.joinDeadline = deadline
  }

  mutating func endJoining(now: Int64) {
    guard driver != nil else { return }
    driver?.isJoining = false
    driver?.joinDeadline = nil
    recordHeartbeat(now: now)
  }

  /// Records a heartbeat from the driver and extends its session.
  mutating func recordHeartbeat(now: Int64) {
    pollDeadline = now.later(by: sessionTimeoutMilliseconds)
  }

  /// Returns the member's subscription metadata for the group leader.
  func metadata(for assignor: String) -> [UInt8] {
    guard let driver else { return ConsumerProtocol.subscription(to: topics, owning: owned) }
    return driver.subscriptions.first { $0.assignor == assignor }?.metadata ?? []
  }

  /// The member's assignment, encoded in the consumer protocol.
  var assignment: [UInt8] { driver?.assignment ?? ConsumerProtocol.assignment(of: owned) }
}

/// Kafka's consumer protocol: the subscriptions and assignments that members exchange through the
/// coordinator.
///
/// **Source:** Kafka's ConsumerProtocolSubscription and ConsumerProtocolAssignment.
enum ConsumerProtocol {
  private static let subscription = WireSchema(
    "version:i2 topics:[s] data:d? owned:[name:s partitions:[i4]]@1")
  private static let assignment = WireSchema(
    "version:i2 topics:[name:s partitions:[i4]] data:d?")

  static func subscription(to topics: [String], owning owned: [TopicPartition]) -> [UInt8] {
    let message: Value = [
      "version": 1, "topics": .array(topics.map { .text($0) }), "owned": value(of: owned),
    ]
    return bytes(of: message, subscription)
  }

  static func assignment(of partitions: [TopicPartition]) -> [UInt8] {
    bytes(of: ["version": 1, "topics": value(of: partitions)], assignment)
  }

  private static func bytes(of message: Value, _ schema: WireSchema) -> [UInt8] {
    var writer = MessageWriter(WireForm(version: 1))
    writer.write(message, schema)
    return writer.bytes
  }

  /// Groups partitions by topic, as `[{name, partitions}]`.
  static func value(of partitions: [TopicPartition]) -> Value {
    .array(
      Dictionary(grouping: partitions, by: \.topic).sorted { $0.key < $1.key }.map { topic, own in
        let numbers = own.map(\.partition).sorted()
        return ["name": .text(topic), "partitions": .array(numbers.map { .number($0) })]
      })
  }

  /// Decodes the subscribed topics; empty if the bytes belong to another protocol.
  static func topics(in subscription: [UInt8]) -> [String] {
    message(subscription, Self.subscription)?.texts("topics") ?? []
  }

  /// Decodes the assigned partitions; empty if the bytes belong to another protocol.
  static func partitions(in assignment: [UInt8]) -> [TopicPartition] {
    (message(assignment, Self.assignment)?.list("topics") ?? []).flatMap { topic in
      topic.list("partitions").map { TopicPartition(topic.text("name"), $0.partition) }
    }.sorted()
  }

  /// Decodes a message as version 0, which works because later versions only append fields.
  private static func message(_ bytes: [UInt8], _ schema: WireSchema) -> MessageFields? {
    guard bytes.count >= 2 else { return nil }
    var reader = MessageReader(bytes[...], WireForm(version: 0))
    do throws(MessageReader.MalformedError) { return try reader.message(schema) } catch {
      return nil
    }
  }
}

extension DriverMemberState {
  func encode(to output: inout [UInt8]) {
    output.append(text: host)
    output.append(list: subscriptions) { output, subscription in
      output.append(text: subscription.assignor)
      output.append(sized: subscription.metadata)
    }
    output.append(number: rebalanceTimeoutMilliseconds)
    output.append(sized: assignment)
    output.append(optional: joinDeadline) { $0.append(number: $1) }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    host = try reader.text()
    subscriptions = try reader.list { (reader) throws(RecordError) in
      Subscription(assignor: try reader.text(), metadata: try reader.array())
    }
    rebalanceTimeoutMilliseconds = try reader.number()
    assignment = try reader.array()
    joinDeadline = try reader.optional { (reader) throws(RecordError) in
      try reader.number(Int64.self)
    }
  }
}
