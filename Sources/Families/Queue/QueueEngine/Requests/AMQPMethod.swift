/// An AMQP method that a client sends to the broker. The raw value is its name at the prompt.
///
/// ``layout`` is the only description of a method's fields. The server's frame reader, the client's
/// frame writer, the prompt's parser and ``QueueRequest/storedWords`` all follow it.
///
/// **Source:** the AMQP 0-9-1 XML specification, with RabbitMQ's extensions.
package enum AMQPMethod: String, CaseIterable, Sendable {
  case connectionOpen = "connection.open"
  case connectionClose = "connection.close"
  case channelOpen = "channel.open"
  case channelClose = "channel.close"
  case exchangeDeclare = "exchange.declare"
  case exchangeDelete = "exchange.delete"
  case exchangeBind = "exchange.bind"
  case exchangeUnbind = "exchange.unbind"
  case queueDeclare = "queue.declare"
  case queueBind = "queue.bind"
  case queuePurge = "queue.purge"
  case queueDelete = "queue.delete"
  case queueUnbind = "queue.unbind"
  case qos = "basic.qos"
  case consume = "basic.consume"
  case cancel = "basic.cancel"
  case publish = "basic.publish"
  case get = "basic.get"
  case ack = "basic.ack"
  case reject = "basic.reject"
  case recover = "basic.recover"
  case nack = "basic.nack"
  case confirmSelect = "confirm.select"
  case txSelect = "tx.select"
  case txCommit = "tx.commit"
  case txRollback = "tx.rollback"

  /// A field that holds a short string. The raw value is its name at the prompt.
  package enum Name: String, Sendable {
    case queue, exchange, destination, source, type, vhost, user, password
    case routingKey = "routing_key"
    case consumerTag = "consumer_tag"
  }

  /// A field that holds a bit. The raw value is its name at the prompt.
  package enum Flag: String, Sendable {
    case passive, durable, exclusive, `internal`, global, mandatory, immediate, multiple, requeue
    case autoDelete = "auto_delete"
    case ifUnused = "if_unused"
    case ifEmpty = "if_empty"
    case noLocal = "no_local"
    case noAck = "no_ack"
    case noWait = "nowait"
  }

  /// A part of a method's frame.
  package enum Field: Sendable {
    /// Two bytes that are always zero.
    case reserved
    case name(Name)
    /// Bit fields packed into one byte. The first is the lowest bit.
    case flags([Flag])
    /// The prefetch size and count.
    case prefetch
    case deliveryTag, arguments
  }

  package typealias Layout = (classID: Int, methodID: Int, fields: [Field])

  /// The position in ``allCases``, for tables that are computed once.
  var index: Int { Int(unsafeBitCast(self, to: UInt8.self)) }

  private static let layouts = allCases.map { $0.makeLayout() }

  /// The method's numbers and fields. For the classes 10 and 20, which the wire protocol encodes
  /// itself, the fields are those that the broker needs.
  package var layout: Layout { Self.layouts[index] }

  private func makeLayout() -> Layout {
    let (queue, exchange, key) = (
      Field.name(.queue), Field.name(.exchange), Field.name(.routingKey)
    )
    let noWait = Field.flags([.noWait])
    switch self {
    case .connectionOpen: return (10, 40, [.name(.vhost), .name(.user), .name(.password)])
    case .connectionClose: return (10, 50, [])
    case .channelOpen: return (20, 10, [])
    case .channelClose: return (20, 40, [])
    case .exchangeDeclare:
      let flags = Field.flags([.passive, .durable, .autoDelete, .internal, .noWait])
      return (40, 10, [.reserved, exchange, .name(.type), flags, .arguments])
    case .exchangeDelete: return (40, 20, [.reserved, exchange, .flags([.ifUnused, .noWait])])
    case .exchangeBind, .exchangeUnbind:
      let fields = [.reserved, .name(.destination), .name(.source), key, noWait, .arguments]
      return (40, self == .exchangeBind ? 30 : 40, fields)
    case .queueDeclare:
      let flags = Field.flags([.passive, .durable, .exclusive, .autoDelete, .noWait])
      return (50, 10, [.reserved, queue, flags, .arguments])
    case .queueBind: return (50, 20, [.reserved, queue, exchange, key, noWait, .arguments])
    case .queuePurge: return (50, 30, [.reserved, queue, noWait])
    case .queueDelete: return (50, 40, [.reserved, queue, .flags([.ifUnused, .ifEmpty, .noWait])])
    case .queueUnbind: return (50, 50, [.reserved, queue, exchange, key, .arguments])
    case .qos: return (60, 10, [.prefetch, .flags([.global])])
    case .consume:
      let flags = Field.flags([.noLocal, .noAck, .exclusive, .noWait])
      return (60, 20, [.reserved, queue, .name(.consumerTag), flags, .arguments])
    case .cancel: return (60, 30, [.name(.consumerTag), noWait])
    case .publish: return (60, 40, [.reserved, exchange, key, .flags([.mandatory, .immediate])])
    case .get: return (60, 70, [.reserved, queue, .flags([.noAck])])
    case .ack: return (60, 80, [.deliveryTag, .flags([.multiple])])
    case .reject: return (60, 90, [.deliveryTag, .flags([.requeue])])
    case .recover: return (60, 110, [.flags([.requeue])])
    case .nack: return (60, 120, [.deliveryTag, .flags([.multiple, .requeue])])
    case .confirmSelect: return (85, 10, [noWait])
    case .txSelect: return (90, 10, [])
    case .txCommit: return (90, 20, [])
    case .txRollback: return (90, 30, [])
    }
  }
}
