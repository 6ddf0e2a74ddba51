import Core
import DocumentEngine
import MongoWire
import RemoteClient
import Topologies

/// The engine with its wire protocol and its support for the shared modules.
public let documentFamily: Family =
  documentEngineFamily
  .adding { mongoWire }
  .adding { ReplicationSupport.mongoDB }
  .adding { ShardingSupport { DocumentRouter(by: $0) } }
