import Cluster
import Core
import PostgresWire
import RemoteClient
import SQLEngine

/// The engine with its wire protocol and its support for the shared modules.
public let sqlFamily: Family =
  sqlEngineFamily
  .adding { postgresWire }
  .adding { ShardingSupport { SQLRouter(by: $0) } }
