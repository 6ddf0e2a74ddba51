import AMQPWire
import Cluster
import Core
import QueueEngine
import RemoteClient

/// The engine with its wire protocol and its support for the shared modules.
public let queueFamily: Family =
  queueEngineFamily
  .adding { amqpWire }
  .adding { ReplicationSupport.rabbitMQ }
