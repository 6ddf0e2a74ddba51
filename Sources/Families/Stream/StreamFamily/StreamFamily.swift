import Core
import KafkaWire
import RemoteClient
import StreamEngine
import Topologies

/// The engine with its wire protocol and its support for the shared modules.
public let streamFamily: Family =
  streamEngineFamily
  .adding { kafkaWire }
  .adding { ReplicationSupport.kafka }
  .adding { ShardingSupport(assignsPartitions: true) { _ in StreamRouter() } }
