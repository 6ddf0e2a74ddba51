import AMQPWire
import BoltWire
import CQLWire
import Core
import DocumentEngine
import GraphEngine
import HTTPWire
import KafkaWire
import KeyValueEngine
import MongoWire
import PostgresWire
import QueueEngine
import RESPWire
import RemoteClient
import SQLEngine
import SearchEngine
import Server
import StreamEngine
import WideColumnEngine

/// Every family that this program hosts, with its wire protocol, in the order in which ports are
/// listed. There is no other list.
private let hosted: [(family: Family, wire: WireProtocol)] = [
  (sqlFamily, postgresWire),
  (documentFamily, mongoWire),
  (keyValueFamily, respWire),
  (wideColumnFamily, cqlWire),
  (graphFamily, boltWire),
  (searchFamily, httpWire),
  (streamFamily, kafkaWire),
  (queueFamily, amqpWire),
]

/// The families, beginning with the one that a session starts in.
let families = hosted.map(\.family).sorted { $0.name == "kv" && $1.name != "kv" }
let wireProtocols = hosted.map(\.wire)
let services = wireProtocols.map(\.service)
