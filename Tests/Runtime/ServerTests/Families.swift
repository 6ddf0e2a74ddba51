import AMQPWire
import BoltWire
import CQLWire
import DocumentFamily
import EngineAPI
import GraphFamily
import HTTPWire
import KafkaWire
import KeyValueFamily
import MongoWire
import PostgresWire
import QueueFamily
import RESPWire
import RemoteClient
import SQLFamily
import SearchFamily
import StreamFamily
import WideColumnFamily

/// Every wire protocol, in the order in which the program lists them.
let wireProtocols = [
  postgresWire, mongoWire, respWire, cqlWire, boltWire, httpWire, kafkaWire, amqpWire,
]

let allFamilies = [
  keyValueFamily, sqlFamily, documentFamily, wideColumnFamily, graphFamily, searchFamily,
  streamFamily, queueFamily,
]
