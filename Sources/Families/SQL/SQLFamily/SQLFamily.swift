import Core
import PostgresWire
import RemoteClient
import SQLEngine
import Topologies

/// The engine with its wire protocol and its support for the shared modules.
public let sqlFamily: Family =
  sqlEngineFamily
  .adding { postgresWire }
  .adding { ReplicationSupport.postgres }
  .adding { ShardingSupport { SQLRouter(by: $0) } }
