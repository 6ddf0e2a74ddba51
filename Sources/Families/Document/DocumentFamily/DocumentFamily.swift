import Cluster
import Core
import DocumentEngine
import MongoWire
import RemoteClient

/// The engine with its wire protocol and its support for the shared modules.
public let documentFamily: Family =
  documentEngineFamily
  .adding { mongoWire }
  .adding { ShardingSupport { DocumentRouter(by: $0) } }
