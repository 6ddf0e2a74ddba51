import DocumentEngine
import EngineAPI
import Topologies

extension DocumentRouter {
  /// The keys that no document has; empty while there are no documents.
  func unmatchedKeys(of cluster: ShardedCluster) throws(EngineError) -> [Sharding.Column] {
    var (unmatched, hasDocuments) = (cluster.configuredKeys, false)
    for node in cluster.serving {
      let shard = try cluster.documentShard(node)
      for namespace in shard.namespaces {
        func has(_ path: Substring) throws(EngineError) -> Bool {
          let filter = BSONDocument().setting(String(path), ["$exists": true])
          let find: BSONDocument = [
            "find": .string(namespace.collection), "filter": .document(filter), "limit": 1,
          ]
          return try !shard.fetch(find, in: namespace.database).isEmpty
        }
        guard !unmatched.isEmpty, try has("_id") else { continue }
        hasDocuments = true
        let prefix = namespace.collection + "."
        for key in unmatched where key.table == nil || key.text.hasPrefix(prefix) {
          let path = key.text.trimmingPrefix(prefix)
          if try has(path) { unmatched.removeAll { $0 == key } }
        }
      }
    }
    return hasDocuments ? unmatched : []
  }
}
