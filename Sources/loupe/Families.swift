import Core
import RemoteClient
import Server

#if !WITHOUT_SQL
  import PostgresWire
  import SQLFamily
#endif
#if !WITHOUT_DOC
  import DocumentFamily
  import MongoWire
#endif
#if !WITHOUT_KV
  import KeyValueFamily
  import RESPWire
#endif
#if !WITHOUT_CQL
  import CQLWire
  import WideColumnFamily
#endif
#if !WITHOUT_CYPHER
  import BoltWire
  import GraphFamily
#endif
#if !WITHOUT_SEARCH
  import HTTPWire
  import SearchFamily
#endif
#if !WITHOUT_STREAM
  import KafkaWire
  import StreamFamily
#endif
#if !WITHOUT_QUEUE
  import AMQPWire
  import QueueFamily
#endif

private struct HostedFamily {
  let family: Family
  /// Only `serve` and `\connect` need this. Building all of them would slow startup by a tenth.
  let wire: @Sendable () -> WireProtocol
}

/// Every family that this program hosts, with its wire protocol, in the order in which ports are
/// listed. Package.swift defines `WITHOUT_…` for the families that `make run FAMILIES=…` omits.
private let hosted: [HostedFamily] = {
  var list: [HostedFamily] = []
  #if !WITHOUT_SQL
    list.append(HostedFamily(family: sqlFamily) { postgresWire })
  #endif
  #if !WITHOUT_DOC
    list.append(HostedFamily(family: documentFamily) { mongoWire })
  #endif
  #if !WITHOUT_KV
    list.append(HostedFamily(family: keyValueFamily) { respWire })
  #endif
  #if !WITHOUT_CQL
    list.append(HostedFamily(family: wideColumnFamily) { cqlWire })
  #endif
  #if !WITHOUT_CYPHER
    list.append(HostedFamily(family: graphFamily) { boltWire })
  #endif
  #if !WITHOUT_SEARCH
    list.append(HostedFamily(family: searchFamily) { httpWire })
  #endif
  #if !WITHOUT_STREAM
    list.append(HostedFamily(family: streamFamily) { kafkaWire })
  #endif
  #if !WITHOUT_QUEUE
    list.append(HostedFamily(family: queueFamily) { amqpWire })
  #endif
  return list
}()

/// The families in this build, beginning with the one that a session starts in.
let builtFamilies = hosted.map(\.family).sorted { $0.name == "kv" && $1.name != "kv" }
/// The families that this build omits. It is empty in a full build.
let omittedFamilies = FamilyNames.all.filter { builtFamilies.index(named: $0.name) == nil }
let families = builtFamilies + omittedFamilies.map(\.placeholder)
let wireProtocols = hosted.map { $0.wire() }
let services = wireProtocols.map(\.service)
