import EngineAPI
import QueueEngine
import RemoteClient
import Server

/// AMQP 0-9-1 with RabbitMQ's extensions, for the queue family.
public let amqpWire: WireProtocol = {
  let service = Service(
    family: "queue", protocolName: "AMQP", port: 5672, makeHandler: { AMQPHandler($0) },
    variables: { host, port in
      [
        ("AMQP_URL", "amqp://guest:guest@\(Service.address(host, port))/%2F"),
        ("RABBITMQ_URL", "amqp://guest:guest@\(Service.address(host, port))/%2F"),
        ("RABBITMQ_HOST", host),
        ("RABBITMQ_PORT", "\(port)"),
      ]
    })
  var wire = WireProtocol(
    service: service, schemes: queueNames.schemes, makeClient: AMQPClient.init,
    readOptions: AMQPSettings.read)
  wire.schemePorts = ["amqps": 5671]
  wire.harmlessOptions = ["heartbeat", "locale", "retry_delay", "connection_attempts"]
  wire.tlsSchemes = ["amqps"]
  wire.ending = AMQPClient.ending
  wire.rollbackCommand = "tx.rollback"
  wire.unrestoredState = "consumers and unacknowledged deliveries"
  wire.comparable = { $0.map(AMQPClient.withoutRoute) }
  return wire
}()
