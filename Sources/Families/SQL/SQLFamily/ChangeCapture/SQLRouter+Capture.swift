import EngineAPI
import Topologies

extension SQLRouter {
  func isCopied(_ table: String, on cluster: ShardedCluster) throws(EngineError) -> Bool {
    let names = try cluster.maintenanceSession(at: try cluster.homeShard()).rows(
      "SELECT nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace"
        + " WHERE c.oid = \(SQLTable.literal(table))::regclass;")
    return try !tables(of: cluster).shardedTables.contains { names == [[$0.schema, $0.name]] }
  }
}
