import BoltWire
import Core
import GraphEngine
import RemoteClient
import Topologies

/// The engine with its wire protocol and its support for the shared modules.
public let graphFamily: Family =
  graphEngineFamily
  .adding { boltWire }
  .adding { ReplicationSupport.neo4j }
