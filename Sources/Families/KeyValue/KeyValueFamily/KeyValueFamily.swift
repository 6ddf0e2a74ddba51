import Core
import KeyValueEngine
import RESPWire
import RemoteClient
import Topologies

/// The engine with its wire protocol and its support for the shared modules.
public let keyValueFamily: Family =
  keyValueEngineFamily
  .adding { respWire }
  .adding { ReplicationSupport.redis }
  .adding { LeaderlessSupport.redis }
  .adding { ShardingSupport { _ in KeyValueRouter() } }
