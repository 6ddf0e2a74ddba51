import Cluster
import Core
import KeyValueEngine
import RESPWire
import RemoteClient

/// The engine with its wire protocol and its support for the shared modules.
public let keyValueFamily: Family =
  keyValueEngineFamily
  .adding { respWire }
  .adding { ShardingSupport { _ in KeyValueRouter() } }
