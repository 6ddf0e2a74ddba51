import Cluster
import Core
import KafkaWire
import RemoteClient
import StreamEngine

/// The engine with its wire protocol and its support for the shared modules.
public let streamFamily: Family =
  streamEngineFamily
  .adding { kafkaWire }
  .adding { ShardingSupport(assignsPartitions: true) { _ in StreamRouter() } }
