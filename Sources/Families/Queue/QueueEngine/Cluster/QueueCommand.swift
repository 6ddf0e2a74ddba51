import EngineAPI

/// An operation that a channel requests from a queue on another node, or from a quorum queue.
enum QueueOperation {
  /// The fields of `basic.consume` that the queue needs.
  struct Subscription {
    var request: QueueRequest
    var prefetchCount: Int
    var sharedPrefetchCount: Int
  }

  /// `isAwaited`: the publisher waits for a confirm, so a persistent message must be synced.
  case enqueue(Message, isAwaited: Bool)
  case get(isAutomatic: Bool)
  case consume(Subscription)
  case cancel(tag: String)
  /// The tags are the queue's own, not those that the client sees.
  case settle(Transaction.Disposition, tags: [UInt64])
  /// The client has read its deliveries, or changed the channel's prefetch limit.
  case credit(sharedPrefetchCount: Int)
  case closeChannel
  /// Counts messages and consumers. `isUse` restarts the `x-expires` timer.
  case count(isUse: Bool)
  case purge
  /// `rabbitmqadmin get`: fetches messages and settles them at once.
  case take(count: Int, Transaction.Disposition)
  /// The sending node has started, or is connected again.
  case resume
  /// Enqueues a dead letter in a quorum queue, which accepts it even with `reject-publish`.
  case deadLetter(Message)

  var name: String {
    switch self {
    case .enqueue, .deadLetter: "enqueue"
    case .get: "basic_get"
    case .consume: "basic_consume"
    case .cancel: "basic_cancel"
    case .settle(.acknowledge, _): "ack"
    case .settle: "reject"
    case .credit: "credit"
    case .closeChannel: "channel_down"
    case .count: "stat"
    case .purge: "purge"
    case .take: "get_messages"
    case .resume: "nodeup"
    }
  }
}

/// A ``QueueOperation`` sent from a client's node to a queue.
///
/// In a Raft log it is stored as the origin, boot, number, received count and channel, then a byte
/// for the operation and the operation's fields in the order of their declaration.
package struct QueueCommand {
  package let origin: Int
  /// The number of times that the origin node has started.
  let boot: Int
  /// Counts the origin's commands to this queue from 1, so that a resent one is applied once.
  let number: Int
  /// How many of the queue's events the origin has received.
  let receivedCount: Int
  /// The channel's name at the queue; empty if the operation needs no channel.
  let channel: String
  let operation: QueueOperation

  package var name: String { operation.name }

  private static let dispositions: [Transaction.Disposition] = [.acknowledge, .requeue, .discard]

  func write(to bytes: inout [UInt8]) {
    for field in [origin, boot, number, receivedCount] { bytes.append(number: field) }
    bytes.append(text: channel)
    switch operation {
    case .enqueue(let message, _):
      bytes.append(0)
      bytes.append(message: message)
    case .get(let isAutomatic): bytes += [1, isAutomatic ? 1 : 0]
    case .consume(let subscription):
      let request = subscription.request
      bytes += [2, request.has(.noAck) ? 1 : 0, request.has(.exclusive) ? 1 : 0]
      bytes.append(text: request[.consumerTag])
      bytes.append(table: request.arguments)
      bytes.append(number: subscription.prefetchCount)
      bytes.append(number: subscription.sharedPrefetchCount)
    case .cancel(let tag):
      bytes.append(3)
      bytes.append(text: tag)
    case .settle(let verdict, let tags):
      bytes += [4, UInt8(Self.dispositions.firstIndex(of: verdict) ?? 0)]
      bytes.append(list: tags) { $0.append(number: $1) }
    case .credit(let count):
      bytes.append(5)
      bytes.append(number: count)
    case .closeChannel: bytes.append(6)
    case .count(let isUse): bytes += [7, isUse ? 1 : 0]
    case .purge: bytes.append(8)
    case .take(let count, let verdict):
      bytes.append(9)
      bytes.append(number: count)
      bytes.append(UInt8(Self.dispositions.firstIndex(of: verdict) ?? 0))
    case .resume: bytes.append(10)
    case .deadLetter(let message):
      bytes.append(11)
      bytes.append(message: message)
    }
  }

  static func read(_ reader: inout RecordReader) throws(RecordError) -> QueueCommand {
    QueueCommand(
      origin: try reader.number(), boot: try reader.number(), number: try reader.number(),
      receivedCount: try reader.number(), channel: try reader.text(),
      operation: try readOperation(&reader))
  }

  private static func readOperation(_ reader: inout RecordReader) throws(RecordError)
    -> QueueOperation
  {
    switch try reader.byte() {
    case 0: return .enqueue(try reader.message(), isAwaited: false)
    case 1: return .get(isAutomatic: try reader.flag())
    case 2:
      var request = QueueRequest(.consume)
      if try reader.flag() { request.flags.append(.noAck) }
      if try reader.flag() { request.flags.append(.exclusive) }
      request[.consumerTag] = try reader.text()
      request.arguments = try reader.table()
      return .consume(
        .init(
          request: request, prefetchCount: try reader.number(),
          sharedPrefetchCount: try reader.number()))
    case 3: return .cancel(tag: try reader.text())
    case 4:
      let verdict = try readDisposition(&reader)
      return .settle(
        verdict, tags: try reader.list { (reader) throws(RecordError) in try reader.varint() })
    case 5: return .credit(sharedPrefetchCount: try reader.number())
    case 6: return .closeChannel
    case 7: return .count(isUse: try reader.flag())
    case 8: return .purge
    case 9: return .take(count: try reader.number(), try readDisposition(&reader))
    case 10: return .resume
    case 11: return .deadLetter(try reader.message())
    default: throw reader.makeError("a queue command has an unknown kind")
    }
  }

  private static func readDisposition(_ reader: inout RecordReader) throws(RecordError)
    -> Transaction.Disposition
  {
    let index = Int(try reader.byte())
    guard index < dispositions.count else { throw reader.makeError("a verdict is unknown") }
    return dispositions[index]
  }
}
