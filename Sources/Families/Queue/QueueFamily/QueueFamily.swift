import AMQPWire
import Core
import QueueEngine
import RemoteClient
import Topologies

/// The engine with its wire protocol and its support for the shared modules.
public let queueFamily: Family =
  queueEngineFamily
  .adding { amqpWire }
  .adding { ReplicationSupport.rabbitMQ }
