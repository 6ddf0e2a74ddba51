import AMQPWire
import BoltWire
import CQLWire
import HTTPWire
import KafkaWire
import MongoWire
import PostgresWire
import RESPWire
import RemoteClient
import Server

/// Every wire protocol, in the program's order.
let wireProtocols = [
  postgresWire, mongoWire, respWire, cqlWire, boltWire, httpWire, kafkaWire, amqpWire,
]
let services = wireProtocols.map(\.service)
