import CQLWire
import Core
import RemoteClient
import Topologies
import WideColumnEngine

/// The engine with its wire protocol and its support for the shared modules.
public let wideColumnFamily: Family =
  wideColumnEngineFamily
  .adding { cqlWire }
  .adding { ReplicationSupport.cassandra }
  .adding { LeaderlessSupport.cassandra }
